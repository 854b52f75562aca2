"""After a split that leaves nobody a majority, the side that gains one first fences the other.

Situation: n2 is down. n3 runs web, and is cut off from n1. Then n2 boots, and joins n1.
Right result: nobody is fenced before n2 is back. Then n3 is fenced, and web starts elsewhere.
Rules: NODE-3, STON-1.
"""

SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
"""


def steps(c):
    c.start(web="n3")
    c.stop_daemon("n2")
    c.power_off("n2")
    c.watch(15)
    c.cut_link("n3")
    c.wait("n3 web stop done", "web does not stop without quorum")

    c.may_fence("n3")
    c.boot("n2", corosync=False)
    c.launch("n2", "corosync", "corosync -f")
    c.wait(lambda: c.attempt("n2", "corosync-quorumtool").status == 0, "n2 brings no quorum")
    c.start_daemon("n2")
    c.wait("n3 machine off by-device", "n3 is not fenced")
    c.wait("n[12] web start done", "web does not start elsewhere")
