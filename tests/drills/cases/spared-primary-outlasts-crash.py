"""A spared switchover does not happen later, when a follower crashes.

Situation: site prefers the primary, and is moved to n3, which has no room for mail as well. So the primary stays. Then
mail crashes.
Right result: mail restarts on its node, and the primary stays.
Rules: NODE-94.
"""

NOT_UNDER_PACEMAKER = "it moves the primary for a follower that has no room there"
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=5
node 2: n2 attributes master-db=10 utilization cpu=8
node 3: n3 attributes master-db=10 utilization cpu=6
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced cluster-recheck-interval=2s
rsc_defaults resource-stickiness=1
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s utilization cpu=1
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=2s utilization cpu=4
primitive site ocf:drill:Trace op monitor interval=2s utilization cpu=3
colocation with-site 50: site dbs:Promoted
colocation with-mail inf: mail dbs:Promoted
"""


def primaries(c):
    return [node for node in c.where("db") if c.file(node, "db.state").read_text() == "promoted\n"]


def serves(c, *nodes):
    """Whether mail runs beside the primary, on one of these nodes."""
    return any(primaries(c) == c.where("mail") == [node] for node in nodes)


def steps(c):
    c.start(db="n1 n2 n3", mail="n2", site="n2")
    c.forbid("n. db demote begins", "a healthy primary is demoted")
    c.admin("n1", "resource move site n3")
    c.wait_running("site", "n3", within=20)
    c.settle()
    c.crash("n2", "mail")
    c.wait("n. mail start done", "mail does not come back", 20)
    c.settle()
    c.expect(serves(c, "n2"), "mail does not run beside the primary")
