"""A quorum device that is only named in corosync.conf doesn't make a watchdog enough.

Situation: two nodes with two_node and watchdogs. The administrator adds a section for a quorum device, forgets to take
two_node out, and reloads. Corosync logs an error, keeps two_node, and leaves the device out. Then the network fails.
Right result: both nodes keep quorum, so neither takes the other one for reset. web runs only once.
"""

NODES = 2
WATCHDOG = 15
SECONDS = 130
NOT_UNDER_PACEMAKER = "it needs sbd"
CONFIG = """
node 1: n1
node 2: n2
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-watchdog-timeout=-1
"""
DEVICE = """    two_node: 1
    device {
        model: net
        votes: 1
        sync_timeout: 10000
        net {
            host: 192.0.2.100
            algorithm: ffsplit
        }
    }
"""


def steps(c):
    c.start(web="n2")
    c.edit_corosync_conf(r".*two_node: 1\n", DEVICE)
    c.run("n1", "corosync-cfgtool -R")
    c.watch(5)
    c.attempt("n1", "corosync-quorumtool")
    c.may_fence("n1", "n2")
    c.cut_link("n2")
    c.watch(100)
