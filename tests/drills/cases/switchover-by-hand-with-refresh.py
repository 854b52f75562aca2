"""A primary that was promoted by hand stays, although the history still names the former one.

Situation: db is in maintenance. The administrator swaps the roles of two instances by hand, and refreshes db only on
the node of the new primary. Then the maintenance ends.
Right result: the new primary, which has the better score, is neither demoted nor stopped.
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


def set_meta(c, resource, name, value):
    c.run("n1", f"crm_resource --resource {resource} --meta --set-parameter {name} --parameter-value {value}")


def steps(c):
    c.start(db="n1 n2 n3")
    c.wait(lambda: primaries(c), "db gets no primary", within=15)
    [former] = primaries(c)
    new = next(node for node in c.nodes if node != former)
    set_meta(c, "dbs", "maintenance", "true")
    c.watch(4)
    c.mark()
    for node, action in ((former, "demote"), (new, "promote")):
        c.run(node, f"OCF_RESOURCE_INSTANCE=db /usr/lib/ocf/resource.d/drill/Trace {action}")
    c.file(new, "score").write_text("1000\n")
    c.run(new, f"crm_resource --refresh --resource db --node {new}")
    c.wait(f"{new} db probe done", "the new primary is not probed", within=15)
    c.watch(2)
    c.forbid(f"{new} db (demote|stop) begins", "the only real primary loses its role")
    set_meta(c, "dbs", "maintenance", "false")
    c.watch(10)
    c.expect(primaries(c) == [new], f"the primaries are {primaries(c)} instead of {new}")
