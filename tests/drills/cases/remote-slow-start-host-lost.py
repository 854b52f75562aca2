"""A long start on a remote node keeps the time that its agent advises when its host loses power.

Situation: the agent advises 180 s for a start and 20 s for a monitor, and no timeout is configured. db has been
starting on r1 for 55 s when n2, which runs the connection, fails. The start ends after about two minutes.
Right result: another node connects, db starts without a failure, and only n2 is fenced.
Rules: EXEC-14a (the agent's advice), REMOTE-30, NODE-54 (operations whose results were lost with the connection).
"""

NOT_UNDER_PACEMAKER = "Pacemaker ignores the advice"
REMOTES = 1
SECONDS = 150
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive db ocf:drill:Slow op monitor interval=5s meta target-role=Stopped
location r1-host r1 100: n2
location db-home db 100: r1
property cluster-delay=8s
"""
AGENTS = {
    "Slow": """#!/bin/sh
[ "$1" != meta-data ] || { /usr/lib/ocf/resource.d/drill/Trace "$1" | sed '/"start"/s/20s/180s/'; exit; }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start()
    c.forbid(".. db stop begins", "db is interrupted")
    c.hold("r1", "db", "start")
    c.admin("n1", "resource start db")
    c.wait("r1 db start begins", "db does not start")
    c.watch(55)
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.watch(45)
    c.release("r1", "db", "start")
    c.wait("r1 db monitor done", "db is not monitored")
