"""Starts that wait for a probe come after it has failed, timed out or lost its node, and others don't wait.

Situation: at a cold start the probe of archive, which is disabled, fails on n1, times out on n2, and hangs on n3 until
n3 loses power. Meanwhile a service on n1 crashes.
Right result: a and b start, and a is recovered while the probe on n3 hangs. d starts elsewhere after the fencing.
Rules: NODE-68.
"""

NOT_UNDER_PACEMAKER = "Pacemaker's recovery waits for a probe on another node"
SECONDS = 80
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive archive ocf:drill:Trace op monitor interval=0 timeout=15s utilization memory=7 meta target-role=Stopped
primitive tape ocf:drill:Trace op monitor interval=0 timeout=400s utilization memory=7 meta target-role=Stopped
primitive a ocf:drill:Trace op monitor interval=2s utilization memory=4
primitive b ocf:drill:Trace op monitor interval=2s utilization memory=4
primitive d ocf:drill:Trace op monitor interval=2s utilization memory=4
location a-home a 100: n1
location b-home b 100: n2
location d-home d 100: n3
"""


def steps(c):
    c.boot(*c.nodes)
    c.hold("n1", "archive", "probe")
    c.make_fail("n1", "archive", "probe")
    c.hold("n2", "archive", "probe")
    c.hold("n3", "tape", "probe")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait("n1 archive probe begins", "archive is not probed")
    c.watch(2)
    c.release("n1", "archive", "probe")
    c.wait_running("a", "n1", within=40)
    c.wait_running("b", "n2", within=40)
    c.mark()
    c.crash("n1", "a")
    c.wait("n1 a start done", "the recovery of a waits for a probe on n3", within=20)
    c.may_fence("n3")
    c.power_off("n3")
    c.wait(lambda: c.where("d"), "d never starts")
