"""sbd learns at once that its node has lost quorum.

Situation: sbd has a watchdog timeout of 30 seconds, and a msgwait of only 35. The daemons start one after the other, so
that their sbds ask at different moments. Then all nodes lose the disk and the network.
Right result: the status names the short msgwait. Each sbd resets its node within 36 seconds after the loss of quorum.
Rules: IPC-20, IPC-21, STON-14.
"""

import time

from rig import sbd

NEEDS = ["sbd", "cc"]
SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property no-quorum-policy=freeze stonith-timeout=120s
primitive pill stonith:fence_pill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
"""
AGENTS = sbd.AGENTS


def steps(c):
    c.boot(*c.nodes)
    sbd.start(c, 30, 35, *c.nodes)
    for node in c.nodes:
        c.start_daemon(node, variables="" if c.under_pacemaker else "LD_PRELOAD=/srv/disk.so")
        c.watch(5.3)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n3")
    if not c.under_pacemaker:
        c.expect("msgwait (35 s)" in c.attempt("n1", "pengine status").output, "the status is silent on msgwait")
    c.watch(10)
    c.expect(not c.seen("n. sbd ends.*"), "sbd gives up a healthy node")
    for node in c.nodes:
        sbd.lose_disk(c, node)
        c.launch(node, "quorum", "sh -c 'while corosync-quorumtool -s | grep -q \"Quorate: *Yes\"; do sleep 0.2; done'")
    c.watch(6)
    for node in c.nodes:
        c.cut_link(node)
    for node in c.nodes:
        c.wait(f"{node} quorum ends.*", f"{node} keeps its quorum")
    lost = time.monotonic()
    for node in c.nodes:
        c.wait(f"{node} sbd ends.*", f"sbd keeps {node}", within=90)
    seconds = time.monotonic() - lost
    c.expect(seconds < 36, f"the last reset comes {seconds:.0f} s after the loss of quorum")
