"""A node that is cut off from its storage gives up its address, and all else that it can stop.

Situation: n2 has the address, and is fenced by such a device, because the stop of web hangs. It keeps hanging.
Right result: only the new node has the address, long before that stop times out again. n2 also stops mail, and its
daemon then ends for good.
Rules: STON-3, STON-50.
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the resources of a fenced node running"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 op monitor interval=10s
primitive web ocf:drill:Trace op monitor interval=5s op stop timeout=10s
primitive mail ocf:drill:Trace op monitor interval=5s
group site address web
location home site 100: n2
location mail-home mail 100: n2
property fencing-action=off
"""


def holders(c):
    return [node for node in c.nodes if "192.0.2.8/" in c.run(node, "ip -brief -4 address")]


def steps(c):
    c.start(web="n2", mail="n2")
    c.may_fence("n2")
    c.hold("n2", "web", "stop")
    c.admin("n1", "resource move site n1")
    c.wait("n1 web start done", "web does not start on n1")
    c.wait(lambda: holders(c) == ["n1"], "the address is not on n1 alone", within=7)
    c.wait("n2 mail stop done", "mail is left running on n2")
    c.wait("n2 daemon ends 100", "the daemon of n2 does not end")
