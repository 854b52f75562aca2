"""A daemon that has paused for a few seconds catches up, although another node has left and returned meanwhile.

Situation: the daemon of n2 is paused. Corosync on n3 is killed, and starts again before the others have missed it.
Right result: n2 goes on after the pause, and is not fenced.
Rules: NODE-43, NODE-44.
"""

NOT_UNDER_PACEMAKER = "its daemons have other limits for a pause"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n3")
    c.signal("n2", "STOP")
    c.signal("n3", "KILL", "corosync")
    c.wait_ended("n3")
    c.launch("n3", "corosync", "corosync -f")
    c.watch(1)
    c.start_daemon("n3")
    c.watch(12)
    c.signal("n2", "CONT")
    c.wait_online(*c.nodes)
    c.settle()
    c.expect(c.where("web") == ["n2"], "web has left the node that only paused")
