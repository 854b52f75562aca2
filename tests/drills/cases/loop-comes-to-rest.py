"""Services that their preferences would move back and forth come to rest, and stay so.

Situation: the scheduler wants site on n1, where it has no room, and without stickiness it would take n2 and n3 in
turn. Somebody changes something else, the coordinator's daemon crashes, and the node of site goes into standby.
Right result: site moves only for the standby.
Rules: NODE-70.
"""

NOT_UNDER_PACEMAKER = "it has no placer, and ends no loop"
SECONDS = 40
CANNOT_BEAR = {"busy-site": "the loop depends on how many services each node has"}
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=4
node 2: n2 attributes master-db=10 utilization cpu=4
node 3: n3 attributes master-db=10 utilization cpu=5
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
location power-home power inf: n1
property placement-strategy=minimal
rsc_defaults resource-stickiness=0
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=5s utilization cpu=2
primitive web ocf:drill:Trace op monitor interval=5s utilization cpu=2
primitive address ocf:drill:Trace op monitor interval=5s utilization cpu=1
primitive server ocf:drill:Trace op monitor interval=5s utilization cpu=2
group site address server
order after-site Mandatory: dbs:promote site:start
colocation with-mail 500: mail site
colocation with-web inf: web dbs:Promoted
"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.admin("n1", "node attribute set n3 rack=7 --wait")
    c.crash_daemon(c.coordinator_first()[0])
    c.settle()
    c.expect(not c.seen("n. .* stop begins"), "a service moves again")

    (home,) = c.where("server")
    c.admin("n1", f"node standby {home} --wait")
    c.settle()
    c.expect(c.where("server") not in ([], [home]), "server does not leave a node in standby")
