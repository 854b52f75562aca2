"""A healthy node keeps its clients while two other nodes have trouble.

Situation: the site switches fenced nodes off. n1 runs web behind a load balancer. The daemon of n2 comes back from an
update just when that of n3 stands still for 25 seconds, because its machine swaps. Corosync works on all nodes.
Right result: n1 answers each health check with 200.
Rules: NODE-85.
"""

import time

NOT_UNDER_PACEMAKER = "Pacemaker has no health checks"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
property stonith-action=off
"""


def answer(c):
    request = "exec 3<>/dev/tcp/127.0.0.1/9664; printf 'GET /active/web HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
    return c.attempt("n1", f'timeout 10 bash -c "{request}"').output


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, options="--metrics 9664")
    c.wait_online(*c.nodes)
    c.wait(lambda: " 200 " in answer(c), "n1 does not serve")
    c.stop_daemon("n2")
    c.settle()
    c.expect(" 200 " in answer(c), "n1 does not serve after n2 has left")
    c.may_fence("n3")
    c.signal("n3", "STOP")
    c.start_daemon("n2")
    began = time.monotonic()
    while (seconds := time.monotonic() - began) < 25:
        text = answer(c)
        c.expect(" 200 " in text, f"n1 turns clients away after {seconds:.0f} s: {text.splitlines()[-1:]}")
        c.watch(1)
    if c.is_on("n3"):
        c.signal("n3", "CONT")
    c.wait_online("n1", "n2")
    for _ in range(18):  # longer than a lease
        c.expect(" 200 " in answer(c), "n1 stops serving after the join")
        c.watch(1)
