"""A dry run names the primary that will be demoted, and leaves the cluster as it is.

Situation: db is unmanaged, and a node returns with a former primary that has the better score. The administrator tries
a refresh and 'manage' as dry runs, and then manages db with --wait.
Right result: the dry runs change neither the CIB nor a role. The forecast has the demotion that really follows.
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
NOT_UNDER_PACEMAKER = "it has no such forecasts"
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
    c.stop_daemon(away)
    c.run(serving, "pengine resource unmanage dbs --wait")
    return_as_primary(c, away)
    c.watch(6)
    c.mark()
    mark = c.visible(serving, "#serving-primary-db")
    c.run(serving, "pengine resource refresh db --dry-run")
    forecast = c.attempt(serving, "pengine resource manage dbs --dry-run").output
    c.expect(not c.seen("n. db (probe|demote) begins"), "a dry run calls an agent")
    c.expect(c.visible(serving, "#serving-primary-db") == mark, "a dry run changes an attribute")
    demotions = [line for line in forecast.splitlines() if "demote" in line.lower()]
    c.expect(any(away in line for line in demotions), f"the forecast lacks the demotion on {away}: {forecast}")
    c.run(serving, "pengine resource manage dbs --wait")
    demoted = c.seen("(?P<part>n.) db demote done")
    c.expect(demoted == [away], f"when --wait returns, the demotions are {demoted}")
