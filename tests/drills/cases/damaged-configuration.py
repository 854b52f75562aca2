"""A damaged saved configuration starts nothing that was stopped, and holds up no cluster that has the whole one.

Situation: batch is stopped. The newest configuration of n1 is damaged while its daemon is down. Later web is stopped,
all daemons end, and the newest configuration is damaged on all nodes.
Right result: the first time, n1 gets the configuration of the others. The second time, the cluster starts in
maintenance.
Rules: NODE-77 (a damaged configuration), NODE-26 (which of two configurations wins).
"""

NOT_UNDER_PACEMAKER = "it has no such files"
SECONDS = 45
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
primitive batch ocf:drill:Trace op monitor interval=5s
"""
# A node saves its configuration again when it is confirmed, so several files can have the same change.
DAMAGE = "grep -l '{0}.*target-role' /var/lib/pengine/configuration/generation-*.xml | xargs truncate -s 100"


def steps(c):
    c.start()
    c.admin("n1", "resource stop batch --wait")
    c.mark()
    c.forbid("n. batch start begins", "batch is started again")
    c.stop_daemon("n1")
    c.run("n1", DAMAGE.format("batch"))
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    c.settle()
    c.expect(
        "maintenance" not in c.admin("n1", "configure show"), "one damaged file puts a running cluster into maintenance"
    )

    c.admin("n1", "resource stop web --wait")
    c.mark()
    c.forbid("n. (web|batch) start begins", "a stopped resource is started again")
    for node in c.nodes:
        c.stop_daemon(node)
        c.run(node, DAMAGE.format("web"))
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.settle()
    c.expect("was damaged" in c.attempt("n2", "pengine status").output, "the status does not name the damage")
