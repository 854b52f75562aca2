"""After a power cut, two of three nodes with watchdogs start the services.

Situation: watchdogs are the only fencing, and all three nodes have used theirs. All lose power. n3 stays off.
Right result: web starts, but not before a watchdog would have reset n3.
Rules: STON-9 (the cluster relies on the watchdog of an unseen node), STON-5 (but only after the wait).
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the watchdog to sbd, which needs a real device"
WATCHDOG = 25
SECONDS = 115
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
    c.power_off(*c.nodes)
    c.boot("n1", "n2")
    c.start_daemon("n1", "n2")
    c.expect(not c.happens("n. web start begins", within=WATCHDOG), "web starts without a wait for the watchdog of n3")
    c.wait_running("web", "n2", within=140)
