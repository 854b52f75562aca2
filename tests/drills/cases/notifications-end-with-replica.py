"""Late notifications end with the replica that they are for.

Situation: the primary moves during a slow start, and the slow node is fenced. It returns, the primary moves back
during its next start, and that start fails.
Right result: the returned replica hears nothing from before the fencing, and the failed one hears of no change of
roles.
Rules: NODE-31, NODE-96.
"""

from rig import listener
from rig.listener import begin_slow_start, expect_idle, story, switch_over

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
    first, second, slow = c.coordinator_first()
    begin_slow_start(c, first, slow)
    switch_over(c, second, 200)
    c.may_fence(slow)
    c.power_off(slow)
    c.wait(f"{second} db post-stop done", "the primary does not hear of the lost replica")
    expect_idle(c)
    c.expect(f"post-start {slow}" not in story(c, second), "the primary hears of a start that never ended")

    c.mark()
    c.may_fence()
    c.boot(slow)
    c.hold(slow, "db", "start")
    c.start_daemon(slow)
    c.wait(f"{slow} db start begins", "the replica does not start again")
    switch_over(c, first, 300)
    c.make_fail(slow, "db", "start")
    c.release(slow, "db", "start")
    c.wait(f"{slow} db stop done", "the failed replica is not stopped")
    expect_idle(c)
    roles = [event for event in story(c, slow) if "mote" in event]
    c.expect(not roles, f"a replica whose start has failed hears {roles}")
