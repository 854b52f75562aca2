"""A service that the scheduler places keeps its room between its stop and its start.

Situation: web has an optional colocation, and fits only on n1. job waits for the same room. web restarts because base
does, whose start is slow. Meanwhile the coordinator's daemon crashes.
Right result: web starts on n1 again, and job never does.
Rules: NODE-70, NODE-90.
"""

NOT_UNDER_PACEMAKER = "Pacemaker stores no assignments"
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=1
node 3: n3 utilization cpu=1
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive base ocf:drill:Trace op monitor interval=2s op start timeout=90s utilization cpu=1
primitive job ocf:drill:Trace op monitor interval=2s utilization cpu=4 meta target-role=Stopped
primitive web ocf:drill:Trace op monitor interval=2s utilization cpu=4
location base-home base 100: n2
colocation near-base 10: web base
order after-base Mandatory: base web
"""


def steps(c):
    c.start(web="n1", base="n2")
    c.forbid("n. job start begins", "job takes the room of web")
    c.admin("n1", "resource start job")
    c.settle()
    c.hold("n2", "base", "start")
    c.crash("n2", "base")
    c.wait("n2 base start begins", "base is not recovered")
    c.wait_running("web")
    c.crash_daemon(c.coordinator_first()[0])
    c.release("n2", "base", "start")
    c.wait_running("web", "n1", within=30)
    c.settle()
