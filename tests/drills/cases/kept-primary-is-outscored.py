"""A primary that is kept in place gives way if its agent prefers a replica.

Situation: n2 goes into standby, and the primary of db is kept in place to end a loop. Then the replica gets a much
higher promotion score.
Right result: the replica is promoted, and stays so. All services run.
Rules: NODE-103.
"""

NOT_UNDER_PACEMAKER = "it has no placer, and ends no loop"
SECONDS = 60
CANNOT_BEAR = {"busy-site": "the loop depends on how many services each node has"}
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=5
node 2: n2 attributes master-db=10 utilization cpu=4
node 3: n3 attributes master-db=10 utilization cpu=5
property placement-strategy=balanced make-room=true cluster-recheck-interval=2s
rsc_defaults resource-stickiness=1
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=3s utilization cpu=1 meta priority=6
primitive web ocf:drill:Trace op monitor interval=3s utilization cpu=3
primitive address ocf:drill:Trace op monitor interval=3s utilization cpu=2 meta priority=7
primitive server ocf:drill:Trace op monitor interval=3s utilization cpu=3
group site address server
colocation with-mail -500: mail dbs:Promoted
colocation with-web 500: web dbs:Promoted
order after-web Mandatory: dbs:promote web:start
location place-mail mail -inf: n2
"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.admin("n1", "node standby n2")
    c.wait(lambda: "db is kept promoted" in c.ask("n1", "pengine status").output, "the loop does not end")
    c.settle()
    primary = c.seen("(?P<part>n.) db promote done")[-1]
    (replica,) = set(c.where("db")) - {primary}

    c.mark()
    c.forbid(f"{primary} db promote begins", "the primary returns to the node with the lower score")
    c.run(replica, "attrd_updater --name master-db --update 10000")
    c.wait(f"{replica} db promote done", "the replica with the higher score is not promoted", 20)
    c.settle()
    for service in ("mail", "web", "server"):
        c.expect(c.where(service), f"{service} is down")
