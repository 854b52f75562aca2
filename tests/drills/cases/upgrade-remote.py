"""A remote node is connected only when all nodes know remote nodes.

Situation: n2 runs the last release, and n1 the new version. The configuration has r1. Then n2 is upgraded.
Right result: before the upgrade nobody connects to r1 or fences it, and web runs on a cluster node. After it, web moves
to r1.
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


def steps(c):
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
