"""The loss of one node does not make the watchdogs reset the others.

Situation: corosync's token and the watchdogs both have 15 s. n3, which runs nothing, loses power.
Corosync needs more than twice that time for a new membership.
Right result: n1 and n2 stay on. The daemon may instead refuse these times at its start, with an exit status
other than 0; then the drill goes on with watchdogs of 90 s.
Rules: STON-8 (no node is reset during corosync's pause).
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the watchdog to sbd, which needs a real device"
TOKEN = 15
WATCHDOG = 15
SECONDS = 110
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive watchdog stonith:fence_watchdog
property stonith-watchdog-timeout=-1 have-watchdog=true
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
primitive db ocf:drill:Trace op monitor interval=5s
location db-home db 100: n1
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait("n. (web start done|daemon ends .*)", "web does not start")
    if c.seen("n. daemon ends [^0].*"):
        c.watch(WATCHDOG + 5)  # a refusal must not leave the watchdog running
        c.set_watchdog_timeout(90)
        c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
    c.wait_running("db", "n1")
    c.settle()

    c.mark()
    c.forbid("n. (web|db) stop begins", "a service on a healthy node is stopped")
    c.power_off("n3")
    c.watch(4 * TOKEN)
