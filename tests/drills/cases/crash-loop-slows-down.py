"""A service that dies a second after each start is restarted less and less often.

Situation: after a bad update, db starts, answers its first monitor, and dies. app needs db. There is no
migration-threshold, and the monitor runs every ten seconds.
Right result: the pauses between the restarts grow, so that db and app restart at most ten times in 45 seconds.
Rules: EXEC-34.
"""

from rig import server

NODES = 2
SECONDS = 70
AGENTS = server.AGENTS | {
    "Dying": """#!/bin/sh
[ ! -e /srv/broken ] || export OCF_RESKEY_through="timeout -s KILL 1"
exec /usr/lib/ocf/resource.d/drill/Server "$@"
"""
}
CANNOT_BEAR = {"crash": "a new term begins the delays between restarts anew"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Dying op monitor interval=10s
primitive app ocf:drill:Trace op monitor interval=5s
group site db app
location site-home site 100: n1
"""


def steps(c):
    c.start(app="n1")
    c.write("broken", "")
    c.run("n1", "kill -KILL $(cat /run/db.pid)")
    c.watch(45)
    starts = len(c.seen("n. db serves"))
    c.expect(starts, "db is not restarted")
    c.expect(starts <= 10, f"db is restarted {starts} times in 45 s, and app {len(c.seen('n. app stop done'))} times")
