"""In a split of two nodes, a change is acknowledged only on the side that has fenced the other.

Situation: the link between two nodes is cut. Both keep quorum, and both get a change. n2 loses the race to fence.
Right result: the change of n1 is acknowledged, and lasts. That of n2 is not acknowledged.
Rules: NODE-20, NODE-26.
"""

NODES = 2
SECONDS = 70
NOT_UNDER_PACEMAKER = "it acknowledges changes on both sides"
CONFIG = """
node 1: n1
node 2: n2
primitive slow stonith:fence_drill params pcmk_host_list=n1 label=slow pcmk_delay_base=50s
primitive fast stonith:fence_drill params pcmk_host_list=n2 label=fast pcmk_delay_base=10s
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start()
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait(lambda: c.online("n2") == {"n2"}, "n2 does not notice the split")
    c.launch("n2", "change", "pengine node attribute set n2 rack 2")
    c.run("n1", "pengine node attribute set n1 room 1")
    c.expect(not c.is_on("n2"), "n1 acknowledges a change before it has fenced n2")
    c.expect(not c.seen("n2 change ends 0"), "n2 has acknowledged a change that is lost")

    c.boot("n2")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.expect(c.cib("n2").find(".//nvpair[@name='room']") is not None, "the acknowledged change is lost")
