"""A node that has missed a change does not end the maintenance of a node that has lost the same change.

Situation: batch is stopped while n1 is off. Then the others lose power, and that change is damaged on n2. n1 and n2
boot, and n3 stays off.
Right result: batch is not started, because n2 knows that a newer configuration is lost.
Rules: NODE-77 (a damaged configuration), NODE-26 (which of two configurations wins).
"""

NOT_UNDER_PACEMAKER = "it has no such files"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive batch ocf:drill:Trace op monitor interval=5s
location batch-home batch 100: n2
"""
DAMAGE = "grep -l 'batch.*target-role' /var/lib/pengine/configuration/generation-*.xml | xargs truncate -s 100"


def steps(c):
    c.start(batch="n2")
    c.stop_daemon("n1")
    c.power_off("n1")
    c.watch(12)
    c.admin("n2", "resource stop batch --wait")
    c.power_off("n2", "n3")

    c.mark()
    c.may_fence("n3")
    c.forbid("n. batch start begins", "batch is started again")
    c.boot("n1", "n2")
    c.run("n2", DAMAGE)
    c.start_daemon("n1", "n2")
    c.wait_online("n1", "n2")
    c.watch(25)
    c.expect("was damaged" in c.attempt("n1", "pengine status").output, "the status does not name the damage")
