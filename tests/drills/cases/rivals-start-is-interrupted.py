"""The room beside a primary is kept through a slow promotion and a crash of the coordinator.

Situation: mail must run beside the primary, site prefers to, and a node has room for only one of them. At the cold
start the promotion is slow, and the coordinator's daemon crashes.
Right result: mail runs beside the primary, site runs elsewhere, and nothing is stopped.
Rules: NODE-24, NODE-70.
"""

CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=7
node 2: n2 attributes master-db=10 utilization cpu=7
node 3: n3 attributes master-db=10 utilization cpu=7
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=minimal cluster-recheck-interval=2s
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s utilization cpu=1
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=2s utilization cpu=2
primitive address ocf:drill:Trace op monitor interval=2s utilization cpu=3
primitive server ocf:drill:Trace op monitor interval=2s utilization cpu=3
group site address server meta priority=5
colocation with-site 500: site dbs:Promoted
colocation with-mail inf: mail dbs:Promoted
order after-mail Mandatory: dbs:promote mail:start
location primary-on-n1 dbs role=Promoted 5: n1
"""


def primaries(c):
    return [node for node in c.where("db") if c.file(node, "db.state").read_text() == "promoted\n"]


def serves(c, *nodes):
    """Whether mail runs beside the primary, on one of these nodes."""
    return any(primaries(c) == c.where("mail") == [node] for node in nodes)


def steps(c):
    c.boot(*c.nodes)
    for node in c.nodes:
        c.hold(node, "db", "promote")
    c.forbid(r"n. \w+ (stop|demote) begins", "a healthy service is disturbed")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait("n. db promote begins", "no replica is promoted")
    if not c.under_pacemaker:  # it would fence the node
        c.crash_daemon(c.coordinator_first()[0])
    for node in c.nodes:
        c.release(node, "db", "promote")
    c.wait(lambda: serves(c, *c.nodes) and c.where("server"), "mail or site stays down", 20)
    c.settle()
