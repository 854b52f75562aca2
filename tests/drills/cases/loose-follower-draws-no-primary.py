"""A service that prefers the primary, and has room only elsewhere, doesn't draw it there.

Situation: report prefers to run with the primary, but fits only on n3, whose replica is the worst. Then n1 loses power.
Right result: n1 stays the primary until then, n2 succeeds it, and report never leaves n3.
Rules: NODE-70.
"""

CONFIG = """
node 1: n1 utilization cpu=3
node 2: n2 utilization cpu=3
node 3: n3 utilization cpu=6
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive report ocf:drill:Trace op monitor interval=2s utilization cpu=3
colocation near-primary 500: report dbs:Promoted
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(db="n1 n2 n3", report="n3")
    c.forbid("n. db (demote|stop) begins", "a replica is demoted or stopped")
    c.forbid("n3 (db promote|report stop) begins", "report draws the primary, or stops")
    for node, score in (("n1", 100), ("n2", 50), ("n3", 10)):
        c.run(node, f"attrd_updater --name master-db --update {score}")
    c.wait("n1 db promote done", "n1 is not promoted", within=20)
    c.settle()
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n2 db promote done", "the best replica is not promoted", within=40)
    c.settle()
