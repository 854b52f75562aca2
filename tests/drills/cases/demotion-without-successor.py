"""With capacities, a database whose primary was demoted without a successor gets one when a replica is fit.

Situation: only n1 has a promotion score, and loses it. Later n2 gets one.
Right result: n1 is demoted, no daemon ends, and n2 is promoted.
Rules: NODE-94.
"""

CONFIG = """
node 1: n1 utilization memory=8
node 2: n2 utilization memory=8
node 3: n3 utilization memory=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=5s op monitor interval=4s role=Promoted utilization memory=1
clone dbs db meta promotable=true
"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.forbid("n. daemon ends .*", "a daemon ends")
    c.run("n1", "attrd_updater --name master-db --update 10")
    c.wait("n1 db promote done", "n1 is not promoted")
    c.watch(1)
    c.run("n1", "attrd_updater --name master-db --update=-INFINITY")
    c.wait("n1 db demote begins", "n1 is not demoted")
    c.watch(2)
    c.run("n3", "attrd_updater --name master-db --update=-INFINITY")
    c.watch(2)
    c.run("n2", "attrd_updater --name master-db --update 10")
    c.wait("n2 db promote done", "the fit replica is not promoted")
