"""A stop gets the time that its agent advises, even if the agent could not tell that when the node started.

Situation: three databases have an agent that loads a library from their shared file system. Until that is mounted, it
finds nothing running, and can't print its meta-data. It advises 120 seconds for a stop, and needs 25. No timeout is
configured. After the cluster has started, one database is stopped.
Right result: it stops, and nobody is fenced.
Rules: EXEC-14a.
"""

SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive files ocf:drill:Trace op monitor interval=10s
primitive sales ocf:drill:Vendor op monitor interval=10s
primitive stock ocf:drill:Vendor op monitor interval=10s
primitive staff ocf:drill:Vendor op monitor interval=10s
group databases files sales stock staff
location home databases 100: n2
"""
AGENTS = {
    "Vendor": """#!/bin/sh
if [ -d /run/drill ] && [ ! -e /run/drill/files.state ]; then
    case $1 in monitor) exit 7 ;; stop) exit 0 ;; *) echo "the library is missing" >&2; exit 5 ;; esac
fi
[ "$1" != stop ] || sleep 25
[ "$1" != meta-data ] || { /usr/lib/ocf/resource.d/drill/Trace "$1" | sed 's/"20s"/"120s"/'; exit; }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(staff="n2")
    if c.under_pacemaker:  # it takes no advice from agents
        c.run("n2", "crm_attribute --type op_defaults --name timeout --update 120s")
        c.settle()
    c.run("n2", "crm_resource --resource staff --meta --set-parameter target-role --parameter-value Stopped")
    c.wait("n2 staff stop done", "staff is not stopped")
    c.settle()
