"""A crash of the only daemon interrupts no service on a remote node.

Situation: web needs a transient attribute of r1, and inner runs in the guest g1. The daemon of n1, which is the only
cluster node, crashes and is restarted.
Right result: r1 has its attribute, and all services go on.
Rules: REMOTE-32, NODE-51.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
NODES, REMOTES, GUESTS = 1, 1, 1
CONFIG = """
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=3s
primitive vm ocf:drill:Guest params name=g1 meta remote-node=g1 op monitor interval=5s
primitive inner ocf:drill:Trace op monitor interval=3s
location vm-home vm inf: n1
location inner-home inner 100: g1
location web-ready web rule -inf: not_defined ready
"""


def steps(c):
    c.start(inner="g1")
    c.run("r1", "attrd_updater --name ready --update 1")
    c.wait_running("web", "r1")
    c.settle()

    c.mark()
    c.forbid(r"\w+ (web|inner|vm) (start|stop) begins", "a healthy service is interrupted")
    c.signal("n1", "KILL")
    c.wait_ended("n1")
    c.start_daemon("n1")
    c.wait_online("n1", "r1", "g1")
    c.settle()
    c.expect(c.visible("r1", "ready", asked_on="n1") == "1", "r1 has lost its attribute")
