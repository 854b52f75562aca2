"""A member of corosync whose daemon starts late is not fenced.

Situation: corosync runs on all nodes, but the daemon of n3 starts 45 s after the others have met.
node-pending-timeout is not set.
Right result: nobody is fenced, n3 joins, and web runs.
Rules: NODE-6 (a pending node is not fenced).
"""

SECONDS = 65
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
    c.start_daemon("n1", "n2")
    c.wait_online("n1", "n2")
    c.watch(45)
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
