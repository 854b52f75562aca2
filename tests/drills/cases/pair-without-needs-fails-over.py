"""In a cluster with capacities, a pair of replicas that needs no room fails over to the healthy replica.

Situation: two replicas run on three nodes. The primary's node loses power, and comes back.
Right result: the replica that has run is promoted, and not the new one. No replica moves when the node is back.
Rules: NODE-70, NODE-94.
"""

NOT_UNDER_PACEMAKER = "it promotes the new replica"
SECONDS = 50
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=2
node 2: n2 attributes master-db=10 utilization cpu=4
node 3: n3 attributes master-db=10 utilization cpu=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive vm ocf:drill:Trace op monitor interval=2s utilization cpu=2
location vm-home vm 100: n2
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=2s role=Promoted
clone dbs db meta promotable=true clone-max=2 notify=true
"""


def steps(c):
    c.start(vm="n2")
    c.wait(lambda: len(c.where("db")) == 2, "the pair does not run")
    replica, primary = sorted(c.where("db"), key=lambda node: "promoted" in c.file(node, "db.state").read_text())
    others = [node for node in c.nodes if node != primary]
    c.forbid(f"{replica} db (stop|demote) begins", "the replica is disturbed")
    c.may_fence(primary)
    c.power_off(primary)
    c.wait("n. db promote done", "no replica is promoted")
    c.expect(c.seen(f"{replica} db promote done"), "a new replica is promoted")
    c.wait_running("db", *others)
    c.forbid("n. db (stop|demote) begins", "a replica moves")
    c.boot(primary)
    c.start_daemon(primary)
    c.wait_online(*c.nodes)
    c.settle()
