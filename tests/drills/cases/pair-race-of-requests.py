"""The node with the higher priority survives a split in which both sides request a fencing.

Situation: web gives n2 the higher priority. The network between the nodes fails, and each asks to fence the other, as
DLM does. The cluster is in maintenance, so the scheduler doesn't come first.
Right result: n2 stays on.
Rules: STON-48.
"""

NODES = 2
NOT_UNDER_PACEMAKER = "it is about the delay that pengined adds to requests"
CONFIG = """
node 1: n1
node 2: n2
primitive power-n1 stonith:fence_drill params pcmk_host_list=n1
primitive power-n2 stonith:fence_drill params pcmk_host_list=n2
primitive web ocf:drill:Trace op monitor interval=5s meta priority=1
location home web 100: n2
property priority-fencing-delay=15s
"""


def steps(c):
    c.start(web="n2")
    c.admin("n1", "property maintenance-mode=true")
    c.settle()
    c.may_fence("n1")
    c.cut_link("n2")
    c.watch(15)
    # Without a delay, n1 would win with this head start.
    for node, target in (("n1", "n2"), ("n2", "n1")):
        c.run(node, f"setsid stonith_admin --fence {target} >/dev/null 2>&1 &")
        c.watch(3)
    c.wait(lambda: not c.is_on("n1"), "n1 is not fenced")
    c.expect(c.is_on("n2"), "n2 has not survived")
