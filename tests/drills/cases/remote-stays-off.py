"""A remote node leaves gracefully, and stays off.

Situation: the daemon of r1 gets SIGTERM, and doesn't start again. Each node fails to connect to it.
Right result: nobody is fenced. The cluster has planned its next attempt for five minutes later, and doesn't wait for
the periodic recheck.
Rules: REMOTE-42 (coming back).
"""

import json
import time

NODES = 2
REMOTES = 1
REMOTE_WAITS = True
NOT_UNDER_PACEMAKER = "it doesn't try again by itself"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s op start interval=0 timeout=10s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""


def steps(c):
    def status():
        return json.loads(c.attempt("n1", "pengine status --output-as json").output)

    def is_given_up():
        now = status()
        return len(now["failures"]) == NODES and now["transition"]["state"] == "idle"

    c.start(web="r1")
    c.signal("r1", "TERM")
    c.wait("r1 daemon ends 0", "the daemon does not end in order")
    c.wait(is_given_up, "not all nodes try to connect", within=90)
    delay = status()["transition"]["next_check"] - time.time()
    c.expect(0 < delay <= 5 * 60, f"the next attempt is in {delay:.0f} s")
