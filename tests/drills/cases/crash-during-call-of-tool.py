"""A stop whose tool is talking to the daemon when that crashes still succeeds.

Situation: the stop of db deletes an attribute, and passes the tool's status on. The daemon crashes after the tool has
connected, and is back a second later.
Right result: nobody is fenced, and db moves.
Rules: NODE-54 (the tools of agents wait for the next daemon).
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Tidy op monitor interval=5s op stop interval=0 timeout=90s
location db-home db 100: n2
"""
AGENTS = {
    "Tidy": """#!/bin/sh
/usr/lib/ocf/resource.d/drill/Trace "$@" || exit
[ "$1" != stop ] || attrd_updater --name position --delete
""",
}


def steps(c):
    c.start(db="n2")
    c.hold("n2", "db", "stop")
    c.run("n1", "crm_resource --resource db --move --node n1")
    c.wait("n2 db stop begins", "db does not stop")
    c.signal("n2", "STOP")  # This only makes the moment of the crash certain.
    c.release("n2", "db", "stop")
    c.wait("n2 db stop done", "the stop does not go on")
    c.watch(1)
    c.crash_daemon("n2")
    c.wait_running("db", "n1")
