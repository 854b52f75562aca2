"""Work on the network of a node in standby does not take the service down.

Situation: two nodes have a fence device each, and nobody has set a delay. n1 is put in standby, so n2 runs web. Then
the administrator pulls the cluster's cable of n1. Each device takes two seconds to switch.
Right result: web runs afterwards.
Rules: STON-48.
"""

NODES = 2
TOKEN = 3
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive power-n1 stonith:fence_drill params pcmk_host_list=n1 before=2
primitive power-n2 stonith:fence_drill params pcmk_host_list=n2 before=2
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n1
"""


def steps(c):
    c.start(web="n1")
    c.admin("n2", "node standby n1")
    c.wait_running("web", "n2")
    c.settle()
    c.may_fence("n1", "n2")
    c.cut_link("n1")
    c.wait("n. machine off by-device", "nobody is fenced")
    c.watch(15)
    alive = " and ".join(filter(c.is_on, c.nodes)) or "no node"
    c.wait(lambda: c.where("web"), f"web is down, and {alive} is on", within=20)
