"""Of two equal replicas, the one with room for a whole group succeeds a lost primary.

Situation: the group site follows the primary on n1, which loses power. Each of its members would fit on n2, but only n3
has room for both.
Right result: n3 is promoted, and gets the whole group. Nothing on n2 is disturbed.
Rules: NODE-70, NODE-94.
"""

CONFIG = """
node 1: n1 attributes master-db=100 utilization cpu=8
node 2: n2 attributes master-db=10 utilization cpu=8
node 3: n3 attributes master-db=10 utilization cpu=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
rsc_defaults resource-stickiness=100
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive batch ocf:drill:Trace op monitor interval=2s utilization cpu=4
location batch-home batch 50: n2
primitive files ocf:drill:Trace op monitor interval=2s utilization cpu=2
primitive server ocf:drill:Trace op monitor interval=2s utilization cpu=2
group site files server
colocation with-primary inf: site dbs:Promoted
order after-primary Mandatory: dbs:promote site:start
"""


def steps(c):
    c.start(db="n1 n2 n3", batch="n2", server="n1")
    c.may_fence("n1")
    c.forbid("n2 (db promote|db stop|batch stop) begins", "n2 is disturbed")
    c.power_off("n1")
    c.wait("n3 db promote done", "n3 is not promoted")
    c.wait_running("server", "n3", within=30)
    c.settle()
