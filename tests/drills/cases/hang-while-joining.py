"""A coordinator that hangs while a node joins is fenced.

Situation: a node joins. Before the nodes have agreed, the daemon of the coordinator hangs for good.
(The third daemon pauses for 3 s, only to make that moment long enough.)
Right result: the hanging node is fenced, and web runs on one of the others.
Rules: NODE-5 (the cluster notices a daemon that hangs, also while nodes join).
"""

NOT_UNDER_PACEMAKER = "without sbd, Pacemaker does not fence a node whose daemons all stand still"
SECONDS = 80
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
    coordinator, slow, joiner = c.coordinator_first()
    c.stop_daemon(joiner)
    c.settle()
    c.may_fence(coordinator)
    c.signal(slow, "STOP")
    c.start_daemon(joiner)
    c.watch(3)
    c.signal(coordinator, "STOP")
    c.signal(slow, "CONT")
    c.wait(f"{coordinator} machine off by-device", f"{coordinator} hangs, and is not fenced", within=100)
    c.wait_online(slow, joiner)
    c.wait(lambda: c.where("web"), "web does not run")
