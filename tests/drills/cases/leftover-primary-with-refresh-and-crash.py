"""The cluster remembers the serving primary through two refreshes and a crash of the daemon on its node.

Situation: db is in a promotable group with notifications, which is unmanaged. A node returns with a former primary
that has the better score. The administrator refreshes everything twice, and the daemon beside the serving primary
crashes. Pacemaker gets only the refreshes.
Right result: once the group is managed again, the former primary is demoted. Pacemaker may choose either.
Rules: NODE-101.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
primitive log ocf:drill:Trace op monitor interval=4s role=Promoted op monitor interval=5s role=Unpromoted
group store db log
clone dbs store meta promotable=true notify=true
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


def return_as_primary(c, node):
    c.file(node, "score").write_text("1000\n")
    c.file(node, "db.state").write_text("promoted\n")
    c.start_daemon(node)
    c.wait(f"{node} db probe done", "the returning node is not probed", within=30)


def steps(c):
    c.start(db="n1 n2 n3")
    c.wait(lambda: primaries(c), "db gets no primary", within=15)
    [serving] = primaries(c)
    away = [node for node in c.coordinator_first() if node != serving][-1]
    manage = "crm_resource --resource dbs --meta --set-parameter is-managed --parameter-value"
    c.stop_daemon(away)
    c.mark()
    c.run(serving, f"{manage} false")
    c.file(away, "log.state").write_text("promoted\n")
    return_as_primary(c, away)
    for _ in range(2):
        c.mark()
        c.run(serving, "crm_resource --refresh")
        c.wait(f"{serving} db probe done", "the refresh leads to no probe", within=15)
        c.watch(3)
    if not c.under_pacemaker:
        c.crash_daemon(serving)
        c.forbid(f"{serving} (db|log) (demote|stop) begins", "the serving primary gives way to the leftover one")
    c.run(serving, f"{manage} true")
    c.wait(lambda: len(primaries(c)) == 1, "two primaries stay", within=15)
    c.watch(4)
