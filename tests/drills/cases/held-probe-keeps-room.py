"""No start takes the room of a service whose probe has yet to find it.

Situation: at a cold start, a service runs on each node already: a plain one, a disabled one, and the second member of a
group. Their probes are slow. Each node has a new service that fits only if the old one is not there. Meanwhile an
attribute changes, and the coordinator's daemon crashes.
Right result: no new service starts beside an old one.
Rules: NODE-68.
"""

TOKEN = 15
NOT_UNDER_PACEMAKER = "Pacemaker starts services in room that is not probed yet"
SECONDS = 70
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive old1 ocf:drill:Trace op monitor interval=5s utilization memory=6
primitive old2 ocf:drill:Trace op monitor interval=5s utilization memory=6 meta target-role=Stopped
primitive disk ocf:drill:Trace op monitor interval=5s
primitive old3 ocf:drill:Trace op monitor interval=5s utilization memory=6
group site disk old3
primitive new1 ocf:drill:Trace op monitor interval=5s utilization memory=6 meta priority=10
primitive new2 ocf:drill:Trace op monitor interval=5s utilization memory=6 meta priority=10
primitive new3 ocf:drill:Trace op monitor interval=5s utilization memory=6 meta priority=10
primitive free ocf:drill:Trace op monitor interval=3s
location home1 new1 inf: n1
location home2 new2 inf: n2
location home3 new3 inf: n3
op_defaults timeout=300s
"""


def steps(c):
    def crowded():
        return [node for node in c.nodes if node in c.where(f"old{node[1]}") and node in c.where(f"new{node[1]}")]

    def stays_apart(seconds, when):
        c.expect(not c.happens(crowded, seconds), f"{when}, {crowded()} is overcommitted")

    c.boot(*c.nodes)
    c.plant("n3", "disk")
    for node in c.nodes:
        c.plant(node, f"old{node[1]}")
        c.hold(node, f"old{node[1]}", "probe")
        c.hold(node, f"old{node[1]}", "stop")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait("n1 old1 probe begins", "old1 is not probed")
    stays_apart(10, "during the probes")
    c.run("n2", "crm_attribute --node n2 --name rack --update 7")
    stays_apart(6, "after another decision")
    if not c.under_pacemaker:  # Pacemaker would fence the node
        c.crash_daemon(c.coordinator_first()[0])
        stays_apart(8, "after the coordinator's crash")
    for node in c.nodes:
        c.release(node, f"old{node[1]}", "probe")
    stays_apart(8, "after the probes")
    for node in c.nodes:
        c.release(node, f"old{node[1]}", "stop")
    for node in c.nodes:
        c.wait_running(f"new{node[1]}", node)
