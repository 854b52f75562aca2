"""Fencing comes before the recovery of each service, and a shutdown after each stop.

Situation: n2 runs two unrelated services and a primary, and loses power while the device hangs. Later n3 leaves while
one of its stops is slow.
Right result: nothing is started or promoted before the fencing is done. The daemon of n3 ends only after all stops.
"""

NODES = 4
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=4
node 4: n4 utilization cpu=4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 n4"
primitive a ocf:drill:Trace op monitor interval=3s utilization cpu=1
primitive b ocf:drill:Trace op monitor interval=3s utilization cpu=1 meta priority=5
primitive db ocf:drill:Trace op monitor interval=3s op monitor interval=4s role=Promoted utilization cpu=1
clone dbs db meta promotable=true clone-max=2 notify=true
location a-home a 100: n2
location b-home b 100: n2
location a-next a 50: n3
location b-next b 50: n3
location db-home dbs 100: n2
location db-next dbs 50: n3
property placement-strategy=balanced
op_defaults timeout=300s
"""


def steps(c):
    c.start(a="n2", b="n2", db="n2 n3")
    for node, score in (("n2", 1000), ("n3", 10)):
        c.run(node, f"crm_attribute --node {node} --name master-db --update {score}")
    c.wait("n2 db promote done", "no primary")
    c.settle()
    c.mark()
    c.set_device("power", "hangs")
    c.may_fence("n2")
    c.forbid("n. (a|b|db) (start|promote) begins", "a recovery comes before the fencing")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 begins", "n2 is not fenced")
    c.run("n1", "attrd_updater --name noise --update 1")
    c.watch(6)
    c.mark()
    c.set_device("power", "works")
    c.wait("n3 db promote done", "no new primary")
    c.wait_running("a", "n3")
    c.wait_running("b", "n3")
    c.settle()
    c.mark()
    c.hold("n3", "b", "stop")
    c.signal("n3", "TERM")
    c.wait("n3 b stop begins", "b does not stop")
    c.run("n1", "attrd_updater --name noise --update 2")
    c.watch(10)
    c.expect(c.runs("n3"), "the daemon ends before a stop")
    c.release("n3", "b", "stop")
    c.wait_ended("n3")
    c.wait(lambda: all(c.where(name) and "n3" not in c.where(name) for name in ("a", "b", "db")), "not all have moved")
