"""Nodes keep the names that an earlier release has given them through a rolling upgrade.

Situation: version 0.1.0 can't read the long names in corosync's list, so it founds the cluster with the host
names, and the configuration uses those. Later releases use the listed names.
Each node in turn shuts down gracefully, and boots with the new daemon.
Then the whole cluster restarts. In the end the node with web loses power.
Right result: the cluster always has the same three nodes. A service only moves when its node leaves or returns.
Nobody is fenced before the power loss, and then the device still knows the node.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
DRESS = "pcs"
SECONDS = 120
CONFIG = """
primitive power stonith:fence_drill params pcmk_host_map="{0}:n1;{1}:n2;{2}:n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: {1}
primitive cache ocf:drill:Trace op monitor interval=5s
clone caches cache
"""


def wait_whole(c, names):
    c.wait_running("cache", *c.nodes, within=120)
    c.wait_running("web", "n2")
    c.settle()
    for node in c.nodes:
        known = sorted(entry.get("uname") for entry in c.cib(node).findall("configuration/nodes/node"))
        c.expect(known == names == sorted(c.online(node)), f"{node} knows {known}, and sees {c.online(node)} online")


def shut_down(c, node):
    c.stop_daemon(node)
    c.run(node, "corosync-cfgtool -H")
    c.wait(lambda: not c.runs(node, "corosync"), f"corosync does not exit on {node}")
    c.power_off(node)


def steps(c):
    names = [c.dress.host_name(node) if c.released_version() == "0.1.0" else node for node in c.nodes]
    c.write("config.crm", CONFIG.format(*names))
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, released=True)
    wait_whole(c, names)

    for node in c.nodes:
        c.mark()
        c.forbid(f"(?!{node})n. cache (start|stop) begins", f"the upgrade of {node} disturbs another node")
        shut_down(c, node)
        c.wait(lambda: c.where("web"), f"web does not run while {node} is away")
        c.settle()
        c.boot(node)
        c.start_daemon(node)
        wait_whole(c, names)
        starts = c.seen("n. web start begins")
        c.expect(len(starts) == (2 if node == "n2" else 0), f"the upgrade of {node} leads to {starts}")

    c.mark()
    for node in c.nodes:
        c.stop_daemon(node)
    c.start_daemon(*c.nodes)
    wait_whole(c, names)

    c.mark()
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait("n[13] web start done", "web does not start elsewhere")
