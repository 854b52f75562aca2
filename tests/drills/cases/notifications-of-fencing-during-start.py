"""A notified clone without a minimum loses its primary during a slow start.

Situation: the node of the primary, which is not the coordinator, loses power during a slow start. The replica there
is not replaced.
Right result: no replica is promoted until the start ends. Both survivors hear once of the start, of the loss and of
the promotion.
Rules: NODE-30, NODE-31.
"""

from rig import listener
from rig.listener import begin_slow_start, expect_idle, set_score, story

SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true
op_defaults timeout=300s
"""
AGENTS = listener.AGENTS


def steps(c):
    c.start(db="n1 n2 n3")
    new, old, slow = c.coordinator_first()
    begin_slow_start(c, old, slow)
    set_score(c, new, 50)
    c.may_fence(old)
    c.power_off(old)
    c.watch(20)
    c.expect(not c.seen("n. db promote begins"), "the failover does not wait for the start")
    c.release(slow, "db", "start")
    c.wait(f"{slow} db post-promote done", "there is no failover")
    expect_idle(c)
    for node in (new, slow):
        events = [event for event in story(c, node) if "demote" not in event]
        right = [f"post-start {slow}", f"post-stop {old}", f"post-promote {new}"]
        # The fencing may end before the start does, or after it.
        is_right = sorted(events) == sorted(right) and events[-1] == right[-1]
        c.expect(is_right, f"{node} hears {events} instead of {right}")
