"""A watchdog fences a lost node, also if corosync.conf repeats the number of votes.

Situation: three nodes with one vote each, and watchdogs. corosync.conf has "expected_votes: 3", which changes nothing.
Right result: web moves after the wait.
"""

WATCHDOG = 15
SECONDS = 130
NOT_UNDER_PACEMAKER = "it needs sbd"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
property stonith-watchdog-timeout=-1
"""


def steps(c):
    if "expected_votes: 3" not in c.read("corosync/corosync.conf"):
        c.edit_corosync_conf(r"provider: .*\n", r"\g<0>    expected_votes: 3\n")
    c.start(web="n3")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait(lambda: c.where("web"), "web stays down, because the watchdog of n3 isn't trusted", within=100)
