"""With a short node-pending-timeout, a node without a daemon is fenced before its service starts elsewhere.

Situation: the daemons of all nodes are killed at once, and those of n1 and n2 start again.
Corosync and web keep running on n3.
Right result: n3 is fenced, and only then web starts elsewhere.
Rules: NODE-6 (a pending node is fenced after its timeout), NODE-7 (new daemons wait dc-deadtime).
"""

NOT_UNDER_PACEMAKER = "Pacemaker 2.1.5 has no node-pending-timeout"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=10s
location web-home web 100: n3
property dc-deadtime=10s node-pending-timeout=5s
"""


def steps(c):
    c.start(web="n3")
    c.may_fence("n3")
    for node in c.nodes:
        c.signal(node, "KILL")
    for node in c.nodes:
        c.wait_ended(node)
    c.start_daemon("n1")
    c.start_daemon("n2")
    c.wait("n[12] fence power reboot n3 done", "n3 is not fenced")
    c.wait("n[12] web start done", "web does not start elsewhere")
