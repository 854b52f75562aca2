"""The loser of a race for the storage doesn't take a slow or failed status for its own access.

Situation: two nodes are fenced by a SAN switch, which a fenced node can still reach. It needs twelve seconds for a
status, and fails the first two. The nodes' link is cut. n1 wins, and n2 stays on.
Right result: n1 keeps its storage, and runs web.
Rules: STON-48.
"""

NOT_UNDER_PACEMAKER = "Pacemaker's nodes fence each other"
NODES = 2
TOKEN = 3
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive disk stonith:fence_slow params pcmk_host_list="n1 n2" cuts=storage pcmk_status_action=status \\
    meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-action=off
"""
AGENTS = {
    "fence_slow": """#!/bin/sh
[ "$1" != -o ] || exec fence_drill "$@"
input=$(cat)
if [ -e /srv/inquiries ] && echo "$input" | grep -qx action=status; then
    echo asked >>/srv/inquiries
    sleep 12
    [ "$(grep -c asked /srv/inquiries)" -gt 2 ] || exit 1
fi
echo "$input" | fence_drill
"""
}


def steps(c):
    c.start(web="n2")
    c.write("inquiries", "")
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait("n1 web start done", "n1 does not take over")
    c.watch(30)
    c.expect(c.read("inquiries").count("asked") > 2, "n2 has not asked the switch again")
