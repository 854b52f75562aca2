"""With node-pending-timeout, a member of corosync without a daemon is fenced.

Situation: the timeout is 30 s. The daemon of n3 never starts. That of n2 leaves in order, and its corosync goes on.
Right result: n3 is fenced, but not at once. n2 is never fenced.
Rules: NODE-6 (a pending node is fenced when the time is over, unless it left in order).
"""

NOT_UNDER_PACEMAKER = "Pacemaker 2.1.5, which Debian 12 has, lacks node-pending-timeout"
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property node-pending-timeout=30s
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n1", "n2")
    c.watch(15)
    c.may_fence("n3")
    c.wait("n3 machine off by-device", "n3 is not fenced")
    c.wait_running("web", "n2")
    c.stop_daemon("n2")
    c.wait_running("web", "n1")
    c.watch(40)
