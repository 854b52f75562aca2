"""Measure the time from the monitor that finds a crashed service to the end of its start.

Run it with and without --nuisance. The times are in recoveries.log.
"""

import re

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s
location web-home web 100: n2
"""
CANNOT_BEAR = dict.fromkeys(["crash", "sighup", "slow-sync"], "only the busy site is measured")


def last_moment(c, line):
    return float(re.findall(rf"^(\S+) {line}$", c.read("trace"), re.MULTILINE)[-1])


def steps(c):
    c.start(web="n2")
    lines = []
    for _ in range(8):
        c.watch(11)  # a service that fails sooner after its start is restarted after a pause
        c.mark()
        c.crash("n2", "web")
        c.wait("n2 web start done", "web is not restarted")
        crashed, found, back = (
            last_moment(c, f"n2 web {what}") for what in ("crashes", "monitor finds-nothing", "start done")
        )
        lines.append(f"found after {found - crashed:.2f} s, back {back - found:.2f} s later\n")
    c.write("recoveries.log", "".join(lines))
