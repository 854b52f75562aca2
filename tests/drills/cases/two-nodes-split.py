"""When two nodes lose each other, the one without a delay is fenced, and does not strike back.

Situation: the network between the nodes fails. Fencing of n1 has a delay. n2 boots again, still without network.
Right result: n1 fences n2 and starts web. n2 fences nobody and starts nothing until it has met n1.
Rules: NODE-48 (both halves keep quorum, but not a rebooted node), STON-30 (a delay for each target decides the race).
"""

SECONDS = 70
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2" pcmk_delay_base="n1:15s;n2:0s"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property dc-deadtime=5s
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait_running("web", "n1")

    c.mark()
    c.forbid("n2 web start begins", "n2 starts web alone")
    c.boot("n2", corosync=False)
    c.cut_link("n2")
    c.launch("n2", "corosync", "corosync -f")
    c.wait(lambda: "Nodes:" in c.attempt("n2", "corosync-quorumtool").output, "corosync does not start")
    c.start_daemon("n2")
    c.watch(30)
    c.mark()
    c.may_fence()
    c.mend_link("n2")
    c.wait_running("web", "n2")
