"""A cluster has fencing unless somebody has switched it off.

Situation: n1 first ran alone, as in docs/daemon.md, and then becomes a node of a cluster, as in the tutorial. Nobody
ever sets fencing-enabled. Then the network splits.
Right result: web runs on the standalone node. The cluster asks for a fence device, and web never runs twice.
Rules: STON-49.
"""

NODES = 2
NOT_UNDER_PACEMAKER = "Pacemaker has no standalone mode"
CONFIG = """
node 1: n1
node 2: n2
"""


def steps(c):
    c.boot(*c.nodes)
    c.launch("n1", "daemon", "/srv/bin/pengined --standalone")
    c.wait(lambda: c.attempt("n1", "pengine status").status == 0, "the daemon does not start")
    c.admin("n1", "configure primitive web ocf:drill:Trace op monitor interval=5s --wait")
    c.wait("n1 web start done", "web does not start on the standalone node")
    c.stop_daemon("n1")
    for node in c.nodes:
        c.launch(node, "daemon", "/srv/bin/pengined")
    c.wait_online(*c.nodes)
    c.settle()
    options = c.run("n2", "pengine property")
    c.expect("fencing-enabled" not in options and "standalone" not in options, f"the cluster has inherited: {options}")
    c.expect(
        c.attempt("n2", "pengine status --nagios").status != 0, "a cluster without a fence device counts as healthy"
    )
    c.cut_link("n2")
    c.watch(18)
