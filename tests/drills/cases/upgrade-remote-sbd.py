"""A fence device for sbd doesn't count for a remote daemon that doesn't tell whether sbd runs.

Situation: fence_sbd is the device of r1, which has the remote daemon of 0.1.3. Like pacemaker-remoted, that says
nothing about sbd. r1 runs web, and is cut off. Then a person vouches for its sbd.
Right result: the status names the doubt beforehand. web starts elsewhere only after the person's word.
Rules: STON-52.
"""

RELEASED = True
NOT_UNDER_PACEMAKER = "Pacemaker believes the agent"
NODES = 2
REMOTES = 1
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive disk stonith:fence_sbd params label=disk pcmk_host_list=r1
primitive r1 ocf:pacemaker:remote op monitor interval=2s timeout=4s op start timeout=4s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""
AGENTS = {"fence_sbd": '#!/bin/sh\nexec /usr/sbin/fence_drill "$@"\n'}


def steps(c):
    c.boot_remote("r1", released=True)
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes, "r1")
    c.wait_running("web", "r1")
    c.settle()
    status = c.attempt("n2", "pengine status").output
    c.expect("r1 has not said that it runs sbd" in status, f"the status doesn't name the doubt: {status}")

    c.mark()
    c.cut_link("r1")
    history = "stonith_admin --history r1 --verbose"
    c.wait(lambda: "nobody would read" in c.attempt("n2", history).output, "nobody tries to fence r1")
    c.watch(5)

    c.may_fence("r1")
    c.run("n2", "pengine node attribute set r1 runs-sbd=true")
    c.wait("n. fence disk reboot r1 done", "r1 is not fenced", within=60)
    c.wait("n. web start done", "web stays down")
