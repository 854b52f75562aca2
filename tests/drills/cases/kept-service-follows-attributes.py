"""A service that is kept in place leaves a node with a bad link or bad health.

Situation: site is kept in place to end a loop. Then an attribute gives its node a finite penalty. When that has passed,
the health of its node turns red.
Right result: site leaves its node both times.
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
property placement-strategy=balanced make-room=true cluster-recheck-interval=2s node-health-strategy=migrate-on-red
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
location connected site rule -1000: defined link and link eq down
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
    c.run(home, "attrd_updater --name link --update down")
    c.wait(lambda: c.where("server") not in ([], [home]), "server does not leave the node with the bad link", 20)
    c.run(home, "attrd_updater --name link --update up")
    home = kept_node(c)
    c.run(home, "attrd_updater --name '#health-disk' --update red")
    c.wait(lambda: c.where("server") not in ([], [home]), "server does not leave the unhealthy node", 20)
