"""A primary on a remote node loses its claim when that node is fenced.

Situation: the remote node with the primary loses power, and another instance is promoted. The node returns with its
former primary, which has the better score.
Right result: the former primary is demoted first, and only then do the scores count. Pacemaker may choose either.
Rules: NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote params reconnect_interval=20s op monitor interval=3s timeout=10s
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
location first-on-r1 dbs role=Promoted 500: r1
"""
REMOTES = 1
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
    states = {node: c.file(node, f"db-{node}.state") for node in c.nodes + c.remotes if c.is_on(node)}
    return [node for node, state in states.items() if state.exists() and state.read_text() == "promoted\n"]


def promote_by_hand(c, node):
    c.file(node, "score").write_text("1000\n")
    c.file(node, f"db-{node}.state").write_text("promoted\n")


def steps(c):
    c.start()
    c.wait(lambda: primaries(c) == ["r1"], "r1 doesn't get the primary")
    c.watch(3)
    c.may_fence("r1")
    c.power_off("r1")
    c.wait(lambda: primaries(c), "no other instance is promoted", within=120)
    c.mark()
    c.boot_remote("r1")
    promote_by_hand(c, "r1")
    if c.under_pacemaker:  # It may wait for its next recheck before it connects again.
        c.attempt("n1", "crm_resource --cleanup --resource r1")
    c.wait("r1 db-r1 probe done", "the returning node is not probed", within=120)
    c.wait(lambda: len(primaries(c)) == 1, "two primaries stay")
    c.watch(5)
    first = c.seen("(?P<part>..) db-.. demote begins")[:1]
    c.expect(c.under_pacemaker or first == ["r1"], f"the first demotion is on {first}")
