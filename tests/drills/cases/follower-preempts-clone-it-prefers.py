"""An important service takes the room of a clone that it merely prefers to run with.

Situation: shop outranks the clone cache, which fills the other nodes, and prefers a node with it. The node of shop
loses power.
Right result: shop takes the room of one instance of cache.
Rules: NODE-92.
"""

NOT_UNDER_PACEMAKER = "it does not preempt here"
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=2
node 3: n3 utilization cpu=2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive cache ocf:drill:Trace op monitor interval=2s utilization cpu=2
clone caches cache
primitive shop ocf:drill:Trace op monitor interval=2s utilization cpu=2 meta priority=5
colocation near-cache 50: shop caches
location shop-home shop 100: n1
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(cache="n1 n2 n3", shop="n1")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n. fence power reboot n1 done", "n1 is not fenced", within=40)
    c.wait("n[23] shop start done", "shop does not fail over", within=15)
    c.settle()
