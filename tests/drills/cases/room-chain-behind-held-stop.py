"""Unrelated services wait for each other's room, across decisions and coordinators.

Situation: a, b and d fill three nodes. a is to stop, which is slow; b is to take its node, and d that of b. An
unrelated service crashes, and the coordinator's daemon too.
Right result: no service starts on a node before the one there has stopped.
"""

CONFIG = """
node 1: n1 utilization cpu=2
node 2: n2 utilization cpu=2
node 3: n3 utilization cpu=2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive a ocf:drill:Trace op monitor interval=3s utilization cpu=2 meta priority=3
primitive b ocf:drill:Trace op monitor interval=3s utilization cpu=2 meta priority=2
primitive d ocf:drill:Trace op monitor interval=3s utilization cpu=2 meta priority=1
primitive free ocf:drill:Trace op monitor interval=3s
location a-home a 100: n1
location b-best b 200: n1
location b-home b 100: n2
location d-best d 200: n2
location d-home d 100: n3
location a-not-n2 a -inf: n2
location a-not-n3 a -inf: n3
location free-home free 100: n3
rsc_defaults resource-stickiness=0
property placement-strategy=balanced
op_defaults timeout=300s
"""


def steps(c):
    c.start(a="n1", b="n2", d="n3", free="n3")
    c.hold("n1", "a", "stop")
    c.hold("n2", "b", "stop")
    c.forbid("n1 b start begins|n2 d start begins", "a service starts in room that is taken")
    c.run("n3", "crm_resource --resource a --meta --set-parameter target-role --parameter-value Stopped")
    c.wait("n1 a stop begins", "a does not stop")
    c.crash("n3", "free")
    c.watch(8)
    if not c.under_pacemaker:  # Pacemaker would fence the node
        c.crash_daemon(c.coordinator_first()[0])
        c.watch(8)
    c.mark()
    c.forbid("n1 b start begins|n2 d start begins", "a service starts in room that is taken")
    c.release("n1", "a", "stop")
    c.watch(8)
    c.mark()
    c.release("n2", "b", "stop")
    c.wait_running("b", "n1")
    c.wait_running("d", "n2")
