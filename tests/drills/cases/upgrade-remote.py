"""A remote node is connected when all nodes know remote nodes, whichever versions they run.

Situation: n2 runs the last release, and n1 the new version. The configuration has r1. Then n2 is upgraded.
Right result: with version 0.1.0, nobody connects to r1 or fences it before the upgrade, and web runs on a cluster node.
After it, web moves to r1. With a later release, r1 runs the released daemon, too. Its connection moves between the two
kinds of nodes, n2 is upgraded, and then r1 in maintenance. Meanwhile web stays on r1.
"""

RELEASED = True
NOT_UNDER_PACEMAKER = "it is about versions of pengined"
NODES = 2
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""


def from_before_remote_nodes(c):
    c.boot_remote("r1")
    c.boot(*c.nodes)
    c.start_daemon("n2", released=True)
    c.wait(lambda: c.attempt("n2", "crm_node --name").status == 0, "the old daemon does not start")
    c.forbid("r1 web .*", "r1 is used although n2 doesn't know remote nodes")
    c.start_daemon("n1")
    c.wait("n. web start done", "web does not start on a cluster node")
    c.settle()
    status = c.attempt("n1", "pengine status").output
    c.expect("r1 is left alone" in status, f"the status doesn't say why r1 is not used: {status}")
    history = c.attempt("n1", "pengine history").output
    c.expect("older version" in history, f"the history doesn't say what it lacks: {history}")

    c.mark()
    c.stop_daemon("n2")
    c.start_daemon("n2")
    c.wait_online("n1", "n2", "r1")
    c.wait_running("web", "r1")


def connect_from(c, node):
    c.admin("n1", f"resource move r1 {node}")
    c.wait(lambda: c.host_of("r1") == node, f"the connection does not move to {node}")
    c.settle()
    c.run("r1", f"attrd_updater --name host --update by-{node[1]}")
    c.wait(lambda: c.attribute("r1", "host", asked_on="n1") == f"by-{node[1]}", f"{node} drops an attribute of r1")


def with_remote_nodes(c):
    c.boot_remote("r1", released=True)
    c.boot(*c.nodes)
    c.start_daemon("n2", released=True)
    c.wait(lambda: c.attempt("n2", "crm_node --name").status == 0, "the old daemon does not start")
    c.start_daemon("n1")
    c.wait_online("n1", "n2", "r1")
    c.wait_running("web", "r1")
    c.settle()

    c.mark()
    c.forbid(".. web (start|stop) begins", "the upgrade disturbs web")
    for node in ("n1", "n2"):
        connect_from(c, node)
    c.stop_daemon("n2")
    c.start_daemon("n2")
    c.wait_online("n1", "n2", "r1")
    connect_from(c, "n1")

    c.run("n1", "crm_attribute --node r1 --name maintenance --update true && crm_resource --wait")
    c.stop_daemon("r1")
    c.start_daemon("r1")
    c.run("n1", "crm_attribute --node r1 --name maintenance --delete")
    c.wait_online("r1")
    c.settle()

    c.mark()
    c.crash("r1", "web")
    c.wait("r1 web start done", "web is not recovered after the upgrade")


def steps(c):
    if c.released_version() == "0.1.0":
        from_before_remote_nodes(c)
    else:
        with_remote_nodes(c)
