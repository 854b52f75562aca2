"""Slow monitors of other services don't delay a recovery.

Situation: n2 runs 50 services whose monitors look up a name. The first name server fails, so each monitor takes five
seconds, which is well within its timeout. Then web crashes on n2. Its own agent is as fast as ever.
Right result: web is back within 25 seconds, and the other services are left alone.
Rules: EXEC-38.
"""

import time

SECONDS = 110
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location home /web|site.*/ 100: n2
""" + "".join(f"primitive site{number} ocf:drill:Resolving op monitor interval=10s\n" for number in range(50))
AGENTS = {
    "Resolving": """#!/bin/sh
if [ "$1" = monitor ] && [ -e /run/drill/name-server-is-down ]; then sleep 5; fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(web="n2", site49="n2")
    c.forbid("n. site.* stop begins", "a healthy service is stopped")
    c.file("n2", "name-server-is-down").touch()
    c.watch(20)
    began = time.monotonic()
    c.crash("n2", "web")
    c.wait("n. web start done", "web stays down", within=150)
    seconds = time.monotonic() - began
    c.expect(seconds < 25, f"web is down for {seconds:.0f} s")
