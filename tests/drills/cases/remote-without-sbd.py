"""A fence device for sbd doesn't count for a remote node that runs no sbd.

Situation: fence_sbd is the device of r1, where sbd was never enabled. The agent succeeds anyway, because it only writes
to the disk. r1 runs web, and is cut off.
Right result: the status names the missing sbd beforehand, and web doesn't start a second time.
Rules: STON-52.
"""

NOT_UNDER_PACEMAKER = "Pacemaker believes the agent"
NODES = 2
REMOTES = 1
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive disk stonith:fence_sbd params label=disk pcmk_host_list=r1
primitive r1 ocf:pacemaker:remote op monitor interval=2s timeout=4s op start timeout=4s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""
AGENTS = {"fence_sbd": '#!/bin/sh\n[ "$1" != -o ] || exec fence_drill "$@"\n'}


def steps(c):
    c.start(web="r1")
    status = c.attempt("n2", "pengine status").output
    c.expect("no sbd with disks runs on r1" in status, f"the status doesn't name the missing sbd: {status}")
    c.forbid("n. web start begins", "web runs twice")
    c.cut_link("r1")
    history = "stonith_admin --history r1 --verbose"
    c.wait(lambda: "nobody would read" in c.attempt("n2", history).output, "nobody tries to fence r1")
    c.watch(15)
