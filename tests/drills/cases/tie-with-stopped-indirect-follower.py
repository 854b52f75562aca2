"""Of two equal replicas, the one with room for a stopped indirect follower is promoted.

Situation: there is no primary yet. app follows address, which follows the primary. Only n3 has room for app.
Right result: n3 is promoted, and all followers start there. batch stays on n2.
Rules: NODE-94.
"""

CONFIG = """
node 1: n1 utilization cpu=8
node 2: n2 attributes master-db=10 utilization cpu=8
node 3: n3 attributes master-db=10 utilization cpu=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
rsc_defaults resource-stickiness=100
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true target-role=Unpromoted
primitive batch ocf:drill:Trace op monitor interval=2s utilization cpu=4
location batch-home batch 50: n2
primitive address ocf:drill:Trace op monitor interval=2s
primitive app ocf:drill:Trace op monitor interval=2s utilization cpu=3
colocation with-primary inf: address dbs:Promoted
colocation with-address inf: app address
order after-primary Mandatory: dbs:promote address:start
order after-address Mandatory: address app
"""


def steps(c):
    c.start(db="n1 n2 n3", batch="n2")
    c.forbid("n2 batch stop begins", "batch is disturbed")
    c.run("n1", "crm_resource --resource dbs --meta --delete-parameter target-role")
    c.wait("n. db promote done", "no replica is promoted", within=20)
    c.settle()
    c.expect(c.where("app") == ["n3"], f"app runs on {c.where('app')} after {c.seen('n. db promote done')}")
