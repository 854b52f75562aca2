"""A remote node stays connected while the nodes run different versions.

Situation: n2 and r1 run the last release, and n1 the new version. The connection moves between the two kinds of nodes,
n2 is upgraded, and then r1 in maintenance.
Right result: web stays on r1 all the time, and is recovered there afterwards.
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


def connect_from(c, node):
    c.admin("n1", f"resource move r1 {node}")
    c.wait(lambda: c.host_of("r1") == node, f"the connection does not move to {node}")
    c.settle()
    c.run("r1", f"attrd_updater --name host --update by-{node[1]}")
    c.wait(lambda: c.attribute("r1", "host", asked_on="n1") == f"by-{node[1]}", f"{node} drops an attribute of r1")


def steps(c):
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
