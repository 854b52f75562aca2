"""While the cluster tries to connect to a remote node that is off, it promises nothing that needs the node.

Situation: r1 has lost power, and its service web runs on a cluster node. The cluster keeps trying to connect.
Right result: a change that doesn't concern web is not blamed for its later return, and --no-interruption lets it
pass. A change that would move web is still refused.
Rules: REMOTE-24 (the record of a fencing ends).
"""

NODES = 2
REMOTES = 1
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=3s timeout=10s op start timeout=120s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
location web-second web 50: n2
primitive mail ocf:drill:Trace op monitor interval=3s
location mail-home mail 100: n1
location power-home power 100: n1
location r1-home r1 100: n1
"""


def steps(c):
    c.start(web="r1", mail="n1")
    c.may_fence("r1")
    c.power_off("r1")
    c.wait_running("web", "n2", within=120)
    c.wait(lambda: "affects web" in c.attempt("n1", "pengine resource stop mail --dry-run").output, "no condition")

    refusal = c.attempt("n1", "pengine node standby n2 --no-interruption")
    c.expect(refusal.status == 1 and "web" in refusal.output, f"web is not protected: {refusal}")
    result = c.attempt("n1", "pengine resource stop mail --no-interruption")
    c.expect(result.status == 0 and "mail stops on n1" in result.output, f"the change is refused: {result}")
    c.expect("web moves" not in result.output, f"the change is blamed for a move: {result}")
    c.wait("n1 mail stop done", "the change waits for the connection")
    result = c.attempt("n1", "pengine resource create news ocf:drill:Trace meta resource-stickiness=10")
    c.wait("n. news start done", "the new service waits for the connection")
    node = c.seen("(?P<part>n.) news start done")[0]
    c.expect(f"news starts on {node}" in result.output, f"it has started on {node}: {result}")

    c.run("n1", "pengine resource stop r1")
    c.run("n1", "pengine resource start mail --no-interruption")
    c.run("n1", "pengine resource start r1")

    c.boot_remote("r1")
    c.wait_running("web", "r1", within=90)
    c.settle()
