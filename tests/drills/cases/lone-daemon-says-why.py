"""If resources wait for a node without a daemon, the status says so.

Situation: both daemons of a pair are stopped, and corosync keeps running. Only n2 starts its daemon again.
Right result: the status names n1 as the reason why web is down, and its advice works.
Rules: NODE-6.
"""

NODES = 2
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
property dc-deadtime=5s
"""


def steps(c):
    c.start()
    c.stop_daemon("n2")
    c.stop_daemon("n1")
    c.start_daemon("n2")
    c.wait(lambda: "it may be running on n1" in c.attempt("n2", "pengine status").output, "no reason is given")
    c.start_daemon("n1")
    c.wait(lambda: c.where("web"), "web does not start")
