"""A new coordinator sends the late notifications that the lost one owed.

Situation: the primary moves during the slow start of a replica. Then the coordinator, which had the primary, loses
power.
Right result: after its start, the slow replica hears once of each event, in order, and is told of the present
primary.
Rules: NODE-31, NODE-96.
"""

from rig import listener
from rig.listener import begin_slow_start, expect_idle, heard, story, switch_over

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true min-available=1
op_defaults timeout=300s
"""
AGENTS = listener.AGENTS


def steps(c):
    c.start(db="n1 n2 n3")
    old, new, slow = c.coordinator_first()
    begin_slow_start(c, old, slow)
    switch_over(c, new, 200)
    c.may_fence(old)
    c.power_off(old)
    c.wait(f"{new} db post-stop done", "the primary does not hear of the lost replica")
    c.settle()
    c.expect(not story(c, slow), "the replica is notified during its start")
    c.release(slow, "db", "start")
    c.wait(f"{slow} db post-start done", "the slow replica gets no post-start", within=30)
    expect_idle(c)
    right = [f"post-start {slow}", f"post-demote {old}", f"post-promote {new}", f"post-stop {old}"]
    c.expect(story(c, slow) == right, f"the slow replica hears {story(c, slow)} instead of {right}")
    c.expect(heard(c, slow)[0][1]["promoted"] == new, "post-start names the wrong primary")
    c.expect(story(c, new).count(f"post-start {slow}") == 1, f"the primary hears {story(c, new)}")
