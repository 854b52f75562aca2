"""A follower without room does not choose the target of a switchover.

Situation: site prefers the primary and n2, but has no room on n2. So the primary stays on n1. Then n3, where all fit,
gets a slightly better score.
Right result: the primary and mail move to n3, and n2 is not promoted.
Rules: NODE-94.
"""

NOT_UNDER_PACEMAKER = "it moves the primary for a follower that has no room there"
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=6
node 2: n2 attributes master-db=10 utilization cpu=4
node 3: n3 attributes master-db=10 utilization cpu=7
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced cluster-recheck-interval=2s
rsc_defaults resource-stickiness=1
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s utilization cpu=1
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=2s utilization cpu=2
primitive site ocf:drill:Trace op monitor interval=2s utilization cpu=4 meta target-role=Stopped
colocation with-mail inf: mail dbs:Promoted
location primary-on-n1 dbs role=Promoted 5: n1
location site-not-on-n1 site -inf: n1
"""


def primaries(c):
    return [node for node in c.where("db") if c.file(node, "db.state").read_text() == "promoted\n"]


def serves(c, *nodes):
    """Whether mail runs beside the primary, on one of these nodes."""
    return any(primaries(c) == c.where("mail") == [node] for node in nodes)


def begin(c):
    """Let site prefer n2, while the primary and mail stay on n1."""
    c.start(db="n1 n2 n3", mail="n1")
    c.admin("n1", "configure location site-on-n2 site inf: n2")
    c.admin("n1", "resource start site")
    c.wait(lambda: c.where("site"), "site does not start", 20)
    c.admin("n1", "configure colocation with-site 50: site dbs:Promoted")
    c.settle()
    c.expect(primaries(c) == c.where("mail") == ["n1"], f"the primary is on {primaries(c)}, mail on {c.where('mail')}")
    c.mark()


def steps(c):
    begin(c)
    c.forbid("n2 db promote begins", "the worse replica is promoted for a follower that has no room there")
    c.run("n1", "crm_attribute --node n3 --name master-db --update 30")
    c.wait(lambda: serves(c, "n3"), "the better replica is not promoted", 15)
    c.settle()
