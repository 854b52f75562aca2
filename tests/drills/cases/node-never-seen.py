"""A node that only corosync's list names is fenced before anything starts.

Situation: the first start of a cluster whose configuration names no nodes. n3 is on, does not answer,
and still runs web from the time of another cluster manager.
Right result: n3 is fenced, and then web starts on n2.
Rules: NODE-2 (the cluster knows each node of corosync's list), NODE-3 (an unseen node is fenced first).
"""

CONFIG = """
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.boot("n3", corosync=False)
    c.plant("n3", "web")
    c.may_fence("n3")
    c.boot("n1", "n2")
    c.start_daemon("n1", "n2")
    c.wait_running("web", "n2", within=120)
