"""A fence device for sbd doesn't count while no sbd runs.

Situation: fence_sbd is configured, but sbd was never enabled. The agent succeeds anyway, because it only writes to the
disk. n1 runs web, and is cut off while web can't stop.
Right result: the status and a forecast know of the missing sbd beforehand, and web doesn't start a second time.
Rules: STON-52.
"""

NOT_UNDER_PACEMAKER = "Pacemaker believes the agent"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disks stonith:fence_sbd params label=disks pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s op stop timeout=120s
location web-home web 100: n1
"""
AGENTS = {"fence_sbd": '#!/bin/sh\n[ "$1" != -o ] || exec fence_drill "$@"\n'}


def steps(c):
    c.start(web="n1")
    status = c.attempt("n2", "pengine status").output
    c.expect("no sbd with disks runs on n1" in status, f"the status doesn't name the missing sbd: {status}")
    forecast = c.attempt("n2", "pengine explain -L --node-fail n1").output
    c.expect("n1 is fenced" not in forecast and "web" in forecast, f"the forecast counts on the fencing: {forecast}")
    c.hold("n1", "web", "stop")
    c.cut_link("n1")
    c.watch(25)
    c.expect(c.where("web") == ["n1"], "web has left n1")
