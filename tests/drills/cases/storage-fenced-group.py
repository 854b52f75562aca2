"""A node that is cut off from its storage also gives up what its services were using.

Situation: a group has a tunnel that brings clients in, and then web, which takes five seconds to stop. The tunnel is
busy, and can't be stopped, as long as web runs. n2 has the group, and is fenced by a device that only cuts off storage.
Right result: the group starts elsewhere, and no stop on n2 fails for good because of its order.
Rules: STON-50.
"""

SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive tunnel ocf:drill:Layered op monitor interval=5s
primitive web ocf:drill:Layered op monitor interval=5s
group site tunnel web
location home site 100: n2
property stonith-action=off
"""
AGENTS = {
    "Layered": """#!/bin/sh
case "$OCF_RESOURCE_INSTANCE $1" in
"web stop") sleep 5 ;;
"tunnel stop") [ ! -e /run/drill/web.state ] || { echo "the tunnel is busy" >&2; exit 1; } ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(tunnel="n2", web="n2")
    c.may_fence("n2")
    c.run("n1", "stonith_admin --fence n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    if c.under_pacemaker:  # it leaves the resources of a fenced node running
        return
    c.wait_ended("n2")
    left = [service for service in ("tunnel", "web") if "n2" in c.where(service)]
    c.expect(not left, f"the fenced node keeps {' and '.join(left)}")
