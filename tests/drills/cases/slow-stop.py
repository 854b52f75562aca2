"""A stop within the time that the agent advises gets nobody fenced.

Situation: the agent advises 120 s for a stop, and needs 25 s. No timeout is configured, and the coordinator would give
an operation up 2 s after its timeout. One resource is added with only a monitor, as in the manual. Two others come
from the first configuration, and one of these runs on a remote node. All are stopped.
Right result: they stop, and nobody is fenced.
Rules: EXEC-14a (the agent's advice).
"""

SECONDS = 50
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property cluster-delay=2s
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=10s timeout=20s
primitive near ocf:drill:Slow op monitor interval=10s
primitive far ocf:drill:Slow op monitor interval=10s
location near-home near 200: n2
location far-home far 200: r1
"""
AGENTS = {
    "Slow": """#!/bin/sh
[ "$1" != stop ] || sleep 25
[ "$1" != meta-data ] || { /usr/lib/ocf/resource.d/drill/Trace "$1" | sed 's/"20s"/"120s"/'; exit; }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start()
    c.wait_running("near", "n2")
    c.wait_running("far", "r1", within=120)
    c.admin("n1", "configure primitive db ocf:drill:Slow op monitor interval=10s --wait")
    c.mark()
    c.admin("n1", "resource stop db near far")
    for service in ("db", "near", "far"):
        c.wait(f".. {service} stop done", f"{service} is not stopped")
    c.settle()
    c.admin("n1", "status --nagios")
