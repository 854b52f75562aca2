"""A group that has no room anywhere doesn't keep the primary from the replica that its agent prefers.

Situation: site must run with the primary, and fits nowhere. Then the replica gets a much higher promotion score.
Right result: the replica is promoted, and stays so.
Rules: NODE-70.
"""

NODES = 4
SECONDS = 40
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=2
node 2: n2 attributes master-db=10 utilization cpu=5
node 3: n3 attributes master-db=10 utilization cpu=4
node 4: n4 attributes master-db=10 utilization cpu=5
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 n4"
property placement-strategy=minimal
rsc_defaults resource-stickiness=1
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted \
    utilization cpu=2
clone dbs db meta promotable=true clone-max=2
primitive mail ocf:drill:Trace op monitor interval=3s utilization cpu=1
primitive web ocf:drill:Trace op monitor interval=3s utilization cpu=1 meta priority=4
primitive address ocf:drill:Trace op monitor interval=3s utilization cpu=3
primitive server ocf:drill:Trace op monitor interval=3s utilization cpu=3 meta priority=3
group site address server
colocation with-site inf: site dbs:Promoted
colocation with-web 500: web dbs:Promoted
order after-web Mandatory: dbs:promote web:start
colocation with-mail -500: mail dbs:Promoted
location place-site site 50: n3
location place-mail mail -inf: n4
location place-web web 200: n2
"""


def steps(c):
    c.start()
    c.run("n1", "crm_attribute --node n3 --name standby --update on && crm_resource --wait")
    c.settle()
    located = c.run("n1", "crm_resource --locate --resource dbs | grep -w Promoted")
    (primary,) = [node for node in c.where("db") if node in located]
    (replica,) = set(c.where("db")) - {primary}
    c.mark()
    c.forbid(f"{primary} db promote begins", "the primary returns to the node with the lower score")
    c.run(replica, "attrd_updater --name master-db --update 10000")
    c.wait(f"{replica} db promote done", "the replica with the higher score is not promoted", 20)
    c.settle()
    c.expect(c.where("web"), "web is down")
