"""Two nodes with default settings survive a network split.

Situation: each node has a fence device, and nobody has set a delay. The network between the nodes fails.
Right result: n1 stays on, and runs web.
Rules: STON-48.
"""

NODES = 2
TOKEN = 3
NOT_UNDER_PACEMAKER = "Pacemaker adds no delay, so both nodes go down"
CONFIG = """
node 1: n1
node 2: n2
primitive power-n1 stonith:fence_drill params pcmk_host_list=n1
primitive power-n2 stonith:fence_drill params pcmk_host_list=n2
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n2
op_defaults timeout=60s
"""


def steps(c):
    c.start(web="n2")
    c.expect("mutual-fencing" not in c.attempt("n1", "pengine check -L").output, "check warns of a race")
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait("n1 web start done", "web does not start on n1")
    c.expect(c.is_on("n1") and not c.is_on("n2"), "n1 is not the only survivor")
