"""sbd resets a node that has lost its disk and its quorum, also with no-quorum-policy=ignore.

Situation: n3 runs web, and loses its network together with its disk, as with iSCSI.
Right result: sbd resets n3 before the others have waited for msgwait and start web.
Rules: IPC-21, STON-14.
"""

from rig import sbd

NEEDS = ["sbd", "cc"]
SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property no-quorum-policy=ignore stonith-timeout=120s
primitive pill stonith:fence_pill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
location web-next web 50: n1
"""
AGENTS = sbd.AGENTS


def steps(c):
    c.boot(*c.nodes)
    sbd.start(c, 15, 30, *c.nodes)
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n3")
    c.watch(10)
    c.expect(not c.seen("n. sbd ends.*"), "sbd gives up a healthy node")
    sbd.lose_disk(c, "n3")
    c.cut_link("n3")
    c.wait("n3 sbd ends.*", "sbd keeps a node that has neither its disk nor quorum", within=90)
    c.power_off("n3")
    c.wait_running("web", "n1")
