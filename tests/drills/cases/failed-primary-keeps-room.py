"""A crashed primary restarts in its room, although another service is waiting for it.

Situation: all nodes are full, and extra has no room. The primary crashes, and then a member of the group beside it.
Right result: each is restarted, the group runs with the primary, and extra never starts.
Rules: NODE-70.
"""

CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=2
node 3: n3 utilization cpu=2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted utilization cpu=2
clone dbs db meta promotable=true
primitive address ocf:drill:Trace op monitor interval=2s utilization cpu=0
primitive server ocf:drill:Trace op monitor interval=2s utilization cpu=2
primitive extra ocf:drill:Trace op monitor interval=2s utilization cpu=2 meta target-role=Stopped
group site address server
colocation with-primary inf: site dbs:Promoted
order after-primary Mandatory: dbs:promote site:start
rsc_defaults resource-stickiness=10
"""


def steps(c):
    c.start(db="n1 n2 n3")
    for node, score in (("n1", 100), ("n2", 50), ("n3", 10)):
        c.run(node, f"attrd_updater --name master-db --update {score}")
    c.wait("n1 db promote done", "n1 is not promoted", within=20)
    c.wait_running("server", "n1")
    c.run("n1", "crm_resource --resource extra --meta --delete-parameter target-role")
    c.settle()
    c.mark()
    c.forbid("n. extra start begins", "extra takes the room")
    c.forbid("n[23] db stop begins", "a healthy replica stops")
    c.crash("n1", "db")
    c.wait("n1 db promote done", "the primary does not return", within=20)
    c.wait("n1 server start done", "site does not return", within=20)
    c.mark()
    c.forbid("n. (extra start|db stop|db demote) begins", "the crash of server disturbs others")
    c.crash("n1", "server")
    c.wait("n1 server start done", "server is not restarted", within=20)
    c.settle()
