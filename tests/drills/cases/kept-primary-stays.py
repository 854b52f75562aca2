"""A primary that is kept in place stays through routine events.

Situation: the primary of db is kept in place to end a loop. Then an unrelated option changes, mail fails and is cleaned
up, a maintenance comes and goes, and the daemons of the coordinator and of the primary's node crash.
Right result: db and web are left alone, and the status still says why.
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


def kept_primary(c):
    """Begin the loop, wait until it has ended, and return the nodes of the primary and of the replica."""
    c.admin("n1", "node standby n2")
    c.wait(lambda: "db is kept promoted" in c.ask("n1", "pengine status").output, "the loop does not end")
    c.settle()
    primary = c.seen("(?P<part>n.) db promote done")[-1]
    (replica,) = set(c.where("db")) - {primary}
    c.mark()
    return primary, replica


def steps(c):
    c.start()
    primary, _ = kept_primary(c)
    c.forbid("n. (db|web) (stop|demote) begins", "a healthy service is disturbed")
    c.admin("n1", "configure property batch-limit=20")
    c.crash(c.where("mail")[0], "mail")
    c.wait("n. mail start done", "mail does not recover")
    c.admin("n1", "resource cleanup mail")
    c.admin("n1", "configure property maintenance-mode=true")
    c.admin("n1", "configure property maintenance-mode=false")
    c.settle()
    for node in dict.fromkeys([c.coordinator_first()[0], primary]):
        c.crash_daemon(node)
        c.settle()
    status = c.ask("n1", "pengine status").output
    c.expect(f"db is kept promoted on {primary}" in status, f"the status is: {status}")
