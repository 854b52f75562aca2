"""A storage switch that is slow to tell the state of its ports delays no recovery for long.

Situation: the fence device cuts storage. It switches promptly, but takes 50 seconds to answer the action status, so the
site has given that action a timeout of a minute. The daemon of n3 is restarted for an update. As soon as n3 is back,
n2 loses power.
Right result: web runs elsewhere within 35 seconds. mail on n1 is left alone.
Rules: EXEC-38, STON-36.
"""

import time

SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disk stonith:fence_sluggish params pcmk_host_list="n1 n2 n3" label=disk cuts=storage \\
  pcmk_status_action=status pcmk_status_timeout=60s meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
primitive mail ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location mail-home mail 100: n1
property stonith-action=off
"""
AGENTS = {
    "fence_sluggish": """#!/bin/sh
[ $# = 0 ] || exec /usr/sbin/fence_drill "$@"
options=$(cat)
if [ -e /srv/sluggish ] && echo "$options" | grep -qx action=status; then sleep 50; fi
echo "$options" | /usr/sbin/fence_drill
""",
}


def steps(c):
    c.start(web="n2", mail="n1")
    c.write("sluggish", "")
    c.forbid("n. mail stop begins", "a healthy service is stopped")
    c.stop_daemon("n3")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.watch(3)
    c.may_fence("n2")
    began = time.monotonic()
    c.power_off("n2")
    c.wait("n[13] web start done", "web stays down", within=180)
    seconds = time.monotonic() - began
    c.expect(seconds < 35, f"web is down for {seconds:.0f} s")
