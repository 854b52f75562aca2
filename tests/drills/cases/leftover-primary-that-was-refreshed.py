"""A primary that served during a refresh has no better claim after its node was fenced.

Situation: db is refreshed. Then the node of the primary loses power, and another instance is promoted. The node returns
with its former primary, which has the better score, just after a second refresh.
Right result: the former primary is demoted, and the new one is left alone. Pacemaker may choose either.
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
# A primary has the score in /run/drill/score, or else 100. A replica has 10.
AGENTS = {
    "Scored": """#!/bin/sh
/usr/lib/ocf/resource.d/drill/Trace "$@"
status=$?
case $1 in start | promote | demote | monitor)
    case $(cat /run/drill/db.state 2>/dev/null) in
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
    return [node for node in c.where("db") if c.file(node, "db.state").read_text() == "promoted\n"]


def steps(c):
    c.start(db="n1 n2 n3")
    c.wait(lambda: primaries(c), "db gets no primary", within=15)
    [former] = primaries(c)
    c.run(former, "crm_resource --refresh --resource db")
    c.watch(4)
    c.may_fence(former)
    c.power_off(former)
    c.wait(lambda: primaries(c), "no other instance is promoted")
    [serving] = primaries(c)
    c.boot(former)
    c.may_fence()
    c.mark()
    if not c.under_pacemaker:
        c.forbid(f"{serving} db (demote|stop) begins", "the serving primary gives way to the leftover one")
        c.hold(serving, "db", "probe")
    # Without a node, Pacemaker's tool waits for the absent one.
    c.run(serving, f"crm_resource --refresh --resource db --node {serving}")
    c.file(former, "score").write_text("1000\n")
    c.file(former, "db.state").write_text("promoted\n")
    c.start_daemon(former)
    if not c.under_pacemaker:
        c.happens(f"{former} db probe done", within=8)
        c.release(serving, "db", "probe")
    c.wait(lambda: len(primaries(c)) == 1, "two primaries stay", within=30)
    c.watch(4)
