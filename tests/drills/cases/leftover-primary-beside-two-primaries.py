"""A refresh remembers both serving primaries, although an earlier cleanup has seen only one of them.

Situation: db has two primaries. After a cleanup, one of their nodes leaves, and the third instance is promoted. Then
db is unmanaged and refreshed, and the node returns with a former primary that has the best score.
Right result: once db is managed again, the former primary is demoted. Pacemaker may choose any.
Rules: NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true promoted-max=2
"""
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
    states = {node: c.file(node, f"db-{node}.state") for node in c.nodes}
    return [node for node, state in states.items() if state.exists() and state.read_text() == "promoted\n"]


def return_as_primary(c, node):
    c.file(node, "score").write_text("1000\n")
    c.file(node, f"db-{node}.state").write_text("promoted\n")
    c.start_daemon(node)
    c.wait(f"{node} db-{node} probe done", "the returning node is not probed", within=30)


def steps(c):
    c.start()
    c.wait(lambda: len(primaries(c)) == 2, "db doesn't get two primaries", within=15)
    away = [node for node in c.coordinator_first() if node in primaries(c)][-1]
    serving = [node for node in c.nodes if node != away]
    manage = "crm_resource --resource dbs --meta --set-parameter is-managed --parameter-value"
    c.run(away, "crm_resource --cleanup --resource db")
    c.stop_daemon(away)
    c.wait(lambda: primaries(c) == serving, "the third instance is not promoted", within=20)
    c.watch(3)
    c.mark()
    c.run(serving[0], f"{manage} false")
    # Without a node, Pacemaker's tool waits for the absent one.
    for node in serving:
        c.run(node, f"crm_resource --refresh --resource db --node {node}")
    return_as_primary(c, away)
    c.watch(6)
    if not c.under_pacemaker:
        c.forbid(f"({'|'.join(serving)}) db-n. (demote|stop) begins", "a serving primary gives way to the leftover one")
    c.run(serving[0], f"{manage} true")
    c.wait(lambda: len(primaries(c)) == 2, "three primaries stay", within=15)
