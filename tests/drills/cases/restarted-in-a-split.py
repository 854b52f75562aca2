"""One node of two that has missed its peer's changes promises nothing, although it has fenced the peer.

Situation: the daemon of n2 is stopped, and n1 makes a change. The link is cut. The daemon of n2 starts again,
and fences n1.
Right result: n2 refuses a change, because one of the two changes would be lost. That of n1 lasts.
Rules: NODE-20, NODE-26.
"""

NODES = 2
SECONDS = 80
NOT_UNDER_PACEMAKER = "it acknowledges changes on both sides"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
property dc-deadtime=5s
"""


def steps(c):
    c.start()
    c.run("n1", "pengine node attribute set n1 row 1")
    c.stop_daemon("n2")
    c.run("n1", "pengine node attribute set n1 room 1")
    c.may_fence("n1")
    c.cut_link("n2")
    c.watch(12)
    c.start_daemon("n2")
    c.wait(lambda: not c.is_on("n1"), "n2 does not fence the node that it has never seen")
    c.wait_running("web", "n2")
    status, _ = c.attempt("n2", "pengine node attribute set n2 rack 2")
    c.expect(status != 0, "n2 acknowledges a change that competes with an acknowledged one")

    c.mend_link("n2")
    c.boot("n1")
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    c.expect(c.cib("n2").find(".//nvpair[@name='room']") is not None, "the acknowledged change is lost")
