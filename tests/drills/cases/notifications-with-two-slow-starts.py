"""A replica hears of events in order, although another one is still starting.

Situation: two replicas start slowly, and the primary moves. The second of them finishes, and the primary moves back.
Then the first finishes.
Right result: the replica that finishes early hears of the primary at once. The last promotion that each hears of is
the real one.
Rules: NODE-31, NODE-96.
"""

from rig import listener
from rig.listener import begin_slow_start, expect_idle, story, switch_over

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
    first, second, slowest, slow = c.coordinator_first()
    begin_slow_start(c, first, slowest, slow)
    switch_over(c, second, 200)
    c.release(slow, "db", "start")
    is_prompt = c.happens(f"{slow} db post-promote done", within=15)
    switch_over(c, first, 300)
    c.release(slowest, "db", "start")
    c.wait(f"{slowest} db post-promote done", "the slowest replica hears of no promotion", within=30)
    expect_idle(c)
    for node in (slow, slowest):
        promotions = [event for event in story(c, node) if "promote" in event]
        right = [f"post-promote {second}", f"post-promote {first}"]
        c.expect(promotions == right, f"the primary is {first}, but {node} hears {story(c, node)}")
    c.expect(is_prompt, "a started replica hears of the promotion only after the start of another one")
