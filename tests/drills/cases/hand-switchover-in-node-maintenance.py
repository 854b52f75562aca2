"""The maintenance of nodes ends the claim of a primary, as that of the cluster does.

Situation: two nodes are in maintenance. The administrator switches the primary between them by hand, and refreshes only
its new node. Then both nodes leave maintenance at once.
Right result: the new primary, which has the best score and is the only one, is left alone.
Rules: NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
"""
SECONDS = 50
# The rig expects one primary of each service, so each instance has its own name in the trace, such as db-n1.
# A primary has the score in /run/drill/score, or else 100. A replica has 10.
AGENTS = {
    "Scored": """#!/bin/sh
service=db-$(cat /run/drill/name)
OCF_RESOURCE_INSTANCE=$service /usr/lib/ocf/resource.d/drill/Trace "$@"
status=$?
case $1 in start | promote | demote | monitor)
    case $(cat "/run/drill/$service.state" 2>/dev/null) in
    promoted) score=$(cat /run/drill/score 2>/dev/null || echo 100) ;;
    started) score=10 ;;
    *) exit $status ;;
    esac
    crm_attribute --lifetime reboot --name master-db --update "$score" ;;
esac
exit $status
"""
}


def primaries(c):
    states = {node: c.file(node, f"db-{node}.state") for node in c.nodes + c.remotes if c.is_on(node)}
    return [node for node, state in states.items() if state.exists() and state.read_text() == "promoted\n"]


def promote_by_hand(c, node):
    c.file(node, "score").write_text("1000\n")
    c.file(node, f"db-{node}.state").write_text("promoted\n")


def steps(c):
    c.start()
    c.wait(lambda: primaries(c), "db gets no primary")
    [former] = primaries(c)
    serving, third = (node for node in c.nodes if node != former)
    for node in (former, serving):
        c.run(third, f"crm_attribute --node {node} --name maintenance --update true")
    c.watch(6)
    c.expect(not c.visible(former, "#serving-primary-db"), "the mark outlasts the monitor")
    c.file(former, f"db-{former}.state").write_text("started\n")
    promote_by_hand(c, serving)
    c.mark()
    c.forbid(f"{serving} db-n. (demote|stop) begins", "the only primary is demoted")
    c.run(third, f"crm_resource --refresh --resource db --node {serving}")
    c.wait(f"{serving} db-n. probe done", "the refresh leads to no probe")
    c.watch(5)
    c.run(third, "cibadmin --query --scope nodes | sed '/maintenance/s/true/false/' >/srv/nodes.xml")
    c.run(third, "cibadmin --replace --scope nodes --xml-file /srv/nodes.xml")
    c.wait(f"{serving} db-n. monitor done", "the monitors don't return")
    c.watch(10)
    c.expect(primaries(c) == [serving], f"the primaries are {primaries(c)}")
