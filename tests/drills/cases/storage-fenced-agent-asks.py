"""An agent that asks the cluster about itself can stop on a fenced node.

Situation: the agent of db reads one of its meta-attributes with crm_resource before each action, as pgsqlms does.
Its node n2 is cut off from its storage.
Right result: n2 stops db.
Rules: STON-50.
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the resources of a fenced node running"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive db ocf:drill:Asking op monitor interval=5s meta priority=7
location home db 100: n2
property fencing-action=off
"""
AGENTS = {
    "Asking": """#!/bin/sh
[ "$1" = meta-data ] || [ "$(crm_resource --resource db --meta --get-parameter priority)" = 7 ] || exit 5
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def steps(c):
    c.start(db="n2")
    c.may_fence("n2")
    c.admin("n1", "node fence n2")
    c.wait("n2 daemon ends 100", "the daemon of n2 does not end")
    c.expect(c.seen("n2 db stop done"), "db is left running on n2")
