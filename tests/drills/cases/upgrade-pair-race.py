"""One of two nodes survives a split during an upgrade.

Situation: n2 runs an older version, which never waits before it fences. The network between the nodes fails.
Right result: n1 waits, although its name comes first, and n2 survives.
Rules: STON-48.
"""

NODES = 2
RELEASED = True
NOT_UNDER_PACEMAKER = "it needs two versions of pengined"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n1
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n1")
    c.start_daemon("n2", released=True)
    c.wait_running("web", "n1")
    c.settle()
    c.may_fence("n1")
    c.cut_link("n2")
    c.wait("n2 web start done", "web does not start on n2")
    c.expect(c.is_on("n2") and not c.is_on("n1"), "n2 is not the only survivor")
