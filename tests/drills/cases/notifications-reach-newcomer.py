"""A replica that starts during a slow start hears of the slow replica in the end.

Situation: a fourth replica starts and is promoted while the third one is still starting.
Right result: when the slow start ends, the new primary is notified of it, like the other replicas.
Rules: NODE-31, NODE-96.
"""

from rig import listener
from rig.listener import expect_idle, story, switch_over

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
NODES = 4
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
node 4: n4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 n4"
primitive db ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true min-available=1
op_defaults timeout=300s
"""
AGENTS = listener.AGENTS


def steps(c):
    c.start(db="n1 n2 n3 n4")
    old, other, slow, newcomer = c.coordinator_first()
    switch_over(c, old, 100)
    for node in (slow, newcomer):
        c.admin(old, f"node standby {node}")
    c.wait_running("db", old, other)
    c.settle()
    c.mark()
    c.hold(slow, "db", "start")
    c.admin(old, f"node online {slow}")
    c.wait(f"{slow} db start begins", "the third replica does not start")
    c.admin(old, f"node online {newcomer}")
    c.wait(f"{newcomer} db post-start done", "the fourth replica waits for the third", within=30)
    switch_over(c, newcomer, 200)
    c.release(slow, "db", "start")
    c.wait(f"{slow} db post-promote done", "the slow replica hears of no promotion", within=30)
    expect_idle(c)
    for node in (old, other, newcomer):
        c.expect(f"post-start {slow}" in story(c, node), f"{node} never hears of {slow}, only {story(c, node)}")
