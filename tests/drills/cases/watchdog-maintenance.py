"""Ending a daemon in maintenance mode does not reset its machine.

Situation: the nodes have watchdogs, the cluster is in maintenance mode, and the daemon of n2 is told to end.
Right result: n2 stays on, and web goes on there. The daemon may refuse to end.
Rules: STON-8 (no node is reset after a leave in order), NODE-36 (a leave in maintenance stops nothing).
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the watchdog to sbd, which needs a real device"
WATCHDOG = 25
SECONDS = 65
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
    c.forbid("n. web stop begins", "web is stopped in maintenance mode")
    c.admin("n1", "configure property maintenance-mode=true")
    c.settle()
    c.signal("n2", "TERM")
    c.watch(WATCHDOG + 20)
