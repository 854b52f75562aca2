"""A remote node with sbd is fenced by it, although the cluster's own nodes have none.

Situation: n1 and n2 have power switches. r1 has none, so it runs sbd on a shared disk, and fence_sbd is its device.
r1 runs web, and loses power.
Right result: r1 is fenced, and web starts elsewhere.
Rules: STON-52.
"""

from rig import sbd

NEEDS = ["sbd", "cc"]
NODES = 2
REMOTES = 1
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive disk stonith:fence_sbd params label=disk pcmk_host_list=r1
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s op start timeout=15s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""
AGENTS = {"fence_sbd": '#!/bin/sh\nexec /usr/sbin/fence_drill "$@"\n'}


def steps(c):
    c.boot_remote("r1")
    sbd.start(c, 30, 60, "r1")
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes, "r1")
    c.wait_running("web", "r1")
    c.settle()
    c.expect(c.runs("r1", "sbd"), "sbd has ended on r1")
    c.mark()
    c.may_fence("r1")
    c.power_off("r1")
    c.wait("n. fence disk reboot r1 done", "r1 is not fenced", within=75)
    c.wait("n. web start done", "web stays down", within=90)
