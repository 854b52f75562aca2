"""The scores decide between two serving primaries, also after maintenance.

Situation: db has one primary, goes through maintenance, and later gets a second one. The first one has the better score
when promoted-max is lowered again.
Right result: only the second one is demoted.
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


def steps(c):
    c.start()
    c.wait(lambda: primaries(c), "db gets no primary")
    [first] = primaries(c)
    c.file(first, "score").write_text("1000\n")
    c.watch(3)
    c.run(first, "crm_attribute --name maintenance-mode --update true")
    c.watch(3)
    c.run(first, "crm_attribute --name maintenance-mode --update false")
    c.watch(5)
    set_most = "crm_resource --resource dbs --meta --set-parameter promoted-max --parameter-value"
    c.run(first, f"{set_most} 2")
    c.wait(lambda: len(primaries(c)) == 2, "db doesn't get two primaries")
    c.watch(3)
    c.mark()
    c.forbid(f"{first} db-n. (demote|stop) begins", "the primary with the better score gives way")
    c.run(first, f"{set_most} 1")
    c.wait(lambda: primaries(c) == [first], "two primaries stay")
    c.watch(5)
