"""An important follower of the primary does not keep a replica from being preempted.

Situation: address runs with the primary on n2, and outranks shop, which outranks db. The node of shop loses power.
Right result: shop takes the room of the replica on n3. The primary and address go on.
Rules: NODE-92.
"""

NOT_UNDER_PACEMAKER = "it does not preempt here"
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=2
node 3: n3 utilization cpu=2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive address ocf:drill:Trace op monitor interval=2s utilization cpu=0 meta priority=9
primitive shop ocf:drill:Trace op monitor interval=2s utilization cpu=2 meta priority=5
colocation with-primary inf: address dbs:Promoted
location shop-home shop 100: n1
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(db="n1 n2 n3", shop="n1")
    for node, score in (("n2", 100), ("n1", 50), ("n3", 10)):
        c.run(node, f"attrd_updater --name master-db --update {score}")
    c.wait("n2 db promote done", "n2 is not promoted", within=20)
    c.wait_running("address", "n2")
    c.mark()
    c.forbid("n2 (db|address) (demote|stop) begins", "the primary gives way")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n. fence power reboot n1 done", "n1 is not fenced", within=40)
    c.wait_running("shop", "n3", within=15)
    c.settle()
