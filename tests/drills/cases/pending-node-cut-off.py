"""A node that no daemon knows is fenced before anything starts, also if corosync has seen it for a while.

Situation: node-never-seen.py, but the corosync of n3 runs at first. web runs there, and no daemon does.
n1 and n2 start. Then the cable of n3 is cut.
Right result: n3 is fenced, and only then web starts on n2.
Rules: NODE-3 (an unseen node is fenced). A node is down only if it has shut down gracefully, or was fenced.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.boot(*c.nodes)
    c.plant("n3", "web")
    c.may_fence("n3")
    c.start_daemon("n1", "n2")
    c.wait_online("n1", "n2")
    c.settle()
    c.cut_link("n3")
    c.wait_running("web", "n2", within=120)
