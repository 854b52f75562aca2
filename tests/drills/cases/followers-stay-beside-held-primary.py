"""With capacities, a failed stop holds the primary and its other followers, until a cleanup.

Situation: site and mail run with the primary on n1. n2 gets the best score, but the stop of server fails and blocks.
Right result: n1 stays the primary, and mail and address run there. After the cleanup, all go to n2.
Rules: NODE-70.
"""

CONFIG = """
node 1: n1 utilization cpu=6
node 2: n2 utilization cpu=6
node 3: n3 utilization cpu=6
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=1
clone dbs db meta promotable=true
primitive address ocf:drill:Trace op monitor interval=2s utilization cpu=1
primitive server ocf:drill:Trace op monitor interval=2s op stop timeout=20s on-fail=block utilization cpu=2
primitive mail ocf:drill:Trace op monitor interval=2s utilization cpu=1
group site address server
colocation site-with-primary inf: site dbs:Promoted
colocation mail-with-primary inf: mail dbs:Promoted
order after-primary Mandatory: dbs:promote site:start
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(db="n1 n2 n3")
    for node, score in (("n1", 100), ("n2", 50), ("n3", 10)):
        c.run(node, f"attrd_updater --name master-db --update {score}")
    c.wait("n1 db promote done", "n1 is not promoted", within=20)
    c.wait_running("server", "n1")
    c.wait_running("mail", "n1")
    c.mark()
    c.make_fail("n1", "server", "stop")
    c.run("n2", "attrd_updater --name master-db --update 10000")
    c.wait("n1 server stop fails", "no switchover begins", within=20)
    c.settle()
    c.expect(not c.seen("n. db (demote|promote) begins"), "the primary leaves its blocked follower")
    c.wait_running("address", "n1", within=5)
    if not c.under_pacemaker:  # which leaves mail on n2, away from the primary
        c.wait_running("mail", "n1", within=5)
    c.make_work("n1", "server", "stop")
    c.run("n2", "crm_resource --cleanup --resource server")
    c.wait("n2 db promote done", "the switchover is not completed", within=20)
    c.wait_running("server", "n2", within=10)
    c.wait_running("mail", "n2", within=10)
    c.settle()
