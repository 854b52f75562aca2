"""The replica that was chosen for the sake of a follower stays chosen when the coordinator crashes.

Situation: the replicas on n2 and n3 have equal scores, and only n3 has room for app, which follows the primary. n1 goes
into standby. The coordinator's daemon crashes while n1 is being demoted, when app has stopped already.
Right result: n3 is promoted and gets app. Nothing on n2 is disturbed.
Rules: NODE-90, NODE-94.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose daemon crashes"
CONFIG = """
node 1: n1 attributes master-db=100 utilization cpu=8
node 2: n2 attributes master-db=10 utilization cpu=8
node 3: n3 attributes master-db=10 utilization cpu=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
rsc_defaults resource-stickiness=100
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive batch ocf:drill:Trace op monitor interval=2s utilization cpu=4
location batch-home batch 50: n2
primitive app ocf:drill:Trace op monitor interval=2s utilization cpu=3
colocation with-primary inf: app dbs:Promoted
order after-primary Mandatory: dbs:promote app:start
"""


def steps(c):
    c.start(db="n1 n2 n3", batch="n2", app="n1")
    c.forbid("n2 (db promote|db stop|batch stop) begins", "n2 is disturbed")
    c.hold("n1", "db", "demote")
    c.admin("n2", "node standby n1")
    c.wait("n1 db demote begins", "n1 is not demoted")
    c.crash_daemon(c.coordinator_first()[0])
    c.release("n1", "db", "demote")
    c.wait_running("app", "n3", within=30)
    c.settle()
    c.expect(c.seen("(?P<part>n.) db promote done") == ["n3"], "n3 is not promoted exactly once")
