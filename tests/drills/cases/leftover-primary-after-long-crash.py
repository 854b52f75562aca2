"""A primary whose daemon was dead during a failover has no claim when that daemon returns.

Situation: the cluster has no fencing. The daemon beside the primary is killed, and another instance is promoted. More
than a minute later, the daemon is started again. Its former primary still runs, and has the better score.
Right result: the former primary is demoted, and the new one is left alone. Pacemaker may choose either.
Rules: NODE-51, NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property stonith-enabled=false
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
"""
SECONDS = 120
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
    c.watch(4)
    c.signal(former, "KILL")
    c.wait_ended(former)
    c.wait(lambda: len(primaries(c)) == 2, "no other instance is promoted", within=120)
    [serving] = [node for node in primaries(c) if node != former]
    c.watch(65)
    c.mark()
    if not c.under_pacemaker:
        c.forbid(f"{serving} db-n. (demote|stop) begins", "the serving primary gives way to the leftover one")
    promote_by_hand(c, former)
    c.start_daemon(former)
    c.wait(lambda: len(primaries(c)) == 1, "two primaries stay")
    c.watch(5)
