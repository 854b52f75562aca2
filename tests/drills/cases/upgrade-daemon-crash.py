"""A cluster with a released node doesn't wait for a crashed daemon (NODE-53).

Situation: n1 runs the released daemon, and the others the new one. The daemon of n3 is killed. The cluster would wait
for it for ten minutes, if all nodes could.
Right result: n3 is fenced at once, and its service starts elsewhere.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=10s
location web-home web 100: n3
property daemon-restart-timeout=10min
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n2", "n3")
    c.wait_online("n2", "n3")
    c.start_daemon("n1", released=True)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n3")
    c.settle()
    c.mark()
    c.may_fence("n3")
    c.signal("n3", "KILL")
    c.wait("n[12] web start done", "web does not start elsewhere")
