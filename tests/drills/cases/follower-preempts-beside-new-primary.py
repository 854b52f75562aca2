"""After a failover, the followers of a primary take the room of a batch job, and not that of the replica.

Situation: the group site must run with the primary on n1, which loses power. The best replica shares its full node with
batch.
Right result: batch gives way, n2 is promoted, and site starts there. No replica stops.
Rules: NODE-70, NODE-92.
"""

CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive address ocf:drill:Trace op monitor interval=2s utilization cpu=0
primitive server ocf:drill:Trace op monitor interval=2s utilization cpu=2
primitive batch ocf:drill:Trace op monitor interval=2s utilization cpu=2 meta priority=-1
group site address server meta priority=9
colocation with-primary inf: site dbs:Promoted
order after-primary Mandatory: dbs:promote site:start
location batch-home batch 100: n2
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(db="n1 n2 n3", batch="n2")
    for node, score in (("n1", 100), ("n2", 50), ("n3", 10)):
        c.run(node, f"attrd_updater --name master-db --update {score}")
    c.wait("n1 db promote done", "n1 is not promoted", within=20)
    c.wait_running("server", "n1")
    c.mark()
    c.forbid("n[23] db (stop|demote) begins", "a replica gives way")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n2 db promote done", "the best replica is not promoted", within=40)
    c.wait_running("server", "n2", within=15)
    c.wait_running("batch", "n3", within=15)
    c.settle()
