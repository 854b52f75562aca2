"""A delay on a spare fence device does not cost a pair both its nodes.

Situation: each node has a board as its first fencing level, without a delay. The second level is a power strip that
both share, with a random delay. The boards work. The network between the nodes fails.
Right result: one node stays on, and runs web.
Rules: STON-48.
"""

NODES = 2
TOKEN = 3
NOT_UNDER_PACEMAKER = "Pacemaker adds no delay, so both nodes go down"
CONFIG = """
node 1: n1
node 2: n2
primitive board-n1 stonith:fence_drill params pcmk_host_list=n1 label=board
primitive board-n2 stonith:fence_drill params pcmk_host_list=n2 label=board
primitive strip stonith:fence_drill params pcmk_host_list="n1 n2" label=strip pcmk_delay_max=15s
fencing_topology n1: board-n1 strip n2: board-n2 strip
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.attempt("n1", "pengine check -L")
    c.may_fence("n1", "n2")
    c.cut_link("n2")
    c.wait("n. machine off by-device", "nobody is fenced")
    c.watch(5)
    survivors = list(filter(c.is_on, c.nodes))
    c.expect(survivors, "the nodes have switched each other off")
    c.expect(len(c.seen("n. fence board reboot n. begins")) == 1, "both nodes have begun to fence")
    c.wait_running("web", *survivors)
