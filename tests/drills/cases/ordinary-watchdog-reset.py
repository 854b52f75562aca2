"""A node whose daemon hangs is reset by its watchdog before its service starts elsewhere.

Situation: watchdogs are the only fencing. The daemon of n2, which runs web, hangs for good.
Right result: n2 is reset, the others stay on, and one of them starts web.
Rules: STON-5 (a lost node counts as fenced after the wait), STON-6 (a node whose daemon hangs resets in time).
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the watchdog to sbd, which needs a real device"
WATCHDOG = 25
SECONDS = 100
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive watchdog stonith:fence_watchdog
property stonith-watchdog-timeout=-1 have-watchdog=true
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.signal("n2", "STOP")
    c.wait("n2 machine off by-watchdog", "n2 is not reset")
    c.wait("n[13] web start done", "web does not start elsewhere", within=150)
