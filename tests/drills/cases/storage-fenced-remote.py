"""A remote node gives up its resources when it is cut off from its storage.

Situation: r1 has the address and web, and is fenced by such a device.
Right result: both have stopped before r1 gets its storage back, so that neither ever runs twice.
Rules: STON-50.
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the resources of a fenced node running"
NODES = 2
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 r1" cuts=storage meta provides=unfencing
primitive r1 ocf:pacemaker:remote params reconnect_interval=60s op monitor interval=5s timeout=15s
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 op monitor interval=10s
primitive web ocf:drill:Trace op monitor interval=5s
group site address web
location home site 100: r1
rsc_defaults resource-stickiness=200
property fencing-action=off
"""


def holders(c):
    return [node for node in ("n1", "n2", "r1") if "192.0.2.8/" in c.run(node, "ip -brief -4 address")]


def steps(c):
    c.start(web="r1")
    c.may_fence("r1")
    c.mark()
    c.admin("n1", "node fence r1")
    c.wait("r1 storage on", "r1 is not unfenced")
    c.settle()
    c.expect(
        c.seen("r1 (?P<part>web stop done|storage off)") == ["web stop done", "storage off"], "web is not stopped first"
    )
    c.expect(len(holders(c)) == 1, f"the address is on {holders(c)}")
