"""A crash of the daemon during a long and healthy check does not stop the service.

Situation: db has a quick monitor, and a thorough one that may take five minutes. The daemon crashes during the thorough
one, which needs 60 s more. A short cluster-delay only shortens the drill.
Right result: db is not stopped, and nobody is fenced.
Rules: NODE-51.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Thorough op monitor interval=5s timeout=15s op monitor interval=11s timeout=300s \\
    op stop interval=0 timeout=15s
location db-home db 100: n2
property cluster-delay=10s
"""
AGENTS = {
    "Thorough": """#!/bin/sh
if [ "$OCF_RESKEY_CRM_meta_interval" = 11000 ] && rm /run/drill/due 2>/dev/null; then sleep 60; fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(db="n2")
    c.forbid("n. db (stop|start) begins", "db is touched")
    c.file("n2", "due").touch()
    c.wait(lambda: not c.file("n2", "due").exists(), "the thorough monitor does not run")
    c.crash_daemon("n2")
    c.watch(68)
