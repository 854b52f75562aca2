"""A service that is kept in place survives the loss of its node.

Situation: site is kept in place to end a loop. Then its node loses power.
Right result: the node is fenced, and site starts on another one. The status no longer says that it is kept on the lost
node.
Rules: NODE-103.
"""

NOT_UNDER_PACEMAKER = "it has no placer, and ends no loop"
SECONDS = 60
CANNOT_BEAR = {"busy-site": "the loop depends on how many services each node has"}
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=6
node 2: n2 attributes master-db=10 utilization cpu=4
node 3: n3 attributes master-db=10 utilization cpu=5
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced make-room=true cluster-recheck-interval=2s
rsc_defaults resource-stickiness=1
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s utilization cpu=1
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=5s utilization cpu=3
primitive address ocf:drill:Trace op monitor interval=5s utilization cpu=3
primitive server ocf:drill:Trace op monitor interval=5s utilization cpu=1
group site address server meta priority=5
colocation with-site inf: site dbs:Promoted
colocation with-mail 500: mail dbs:Promoted
order after-mail Mandatory: dbs:promote mail:start
location place-site site 50: n2
"""


def kept_node(c):
    """Wait until the loop has ended, and return the node of site."""
    c.wait(lambda: "address is kept on" in c.ask("n1", "pengine status").output, "the loop does not end")
    c.settle()
    c.mark()
    (home,) = c.where("server")
    return home


def steps(c):
    c.start(db="n1 n2 n3")
    home = kept_node(c)
    c.may_fence(home)
    c.power_off(home)
    c.wait(lambda: c.where("server"), "server does not fail over", 40)
    c.settle()
    c.expect(c.where("address") == c.where("server"), "the group is split")
    status = c.ask(c.where("server")[0], "pengine status").output
    c.expect(f"is kept on {home}" not in status, f"the status is: {status}")
