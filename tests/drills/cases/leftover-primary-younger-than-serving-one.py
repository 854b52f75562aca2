"""A primary that was away gives way even to a serving one that was promoted before it.

Situation: the cluster has no fencing. db has one primary, and gets a second one some seconds later. The daemon beside
the second one is killed, and the third instance is promoted. Then that daemon returns, and its primary has the best
score.
Right result: the returning primary is demoted. Pacemaker may choose any.
Rules: NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property stonith-enabled=false
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
"""
SECONDS = 60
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
    c.watch(3)
    c.run(first, "crm_resource --resource dbs --meta --set-parameter promoted-max --parameter-value 2")
    c.wait(lambda: len(primaries(c)) == 2, "db doesn't get two primaries")
    [away] = [node for node in primaries(c) if node != first]
    c.watch(4)
    c.signal(away, "KILL")
    c.wait_ended(away)
    c.wait(lambda: len(primaries(c)) == 3, "the third instance is not promoted", within=120)
    c.watch(4)
    c.mark()
    if not c.under_pacemaker:
        serving = "|".join(node for node in c.nodes if node != away)
        c.forbid(f"({serving}) db-n. (demote|stop) begins", "a serving primary gives way to the leftover one")
    c.file(away, "score").write_text("1000\n")
    c.start_daemon(away)
    c.wait(lambda: len(primaries(c)) == 2, "three primaries stay")
    c.watch(5)
