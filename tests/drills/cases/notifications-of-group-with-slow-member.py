"""All members of a cloned group are told of the present primary after a slow start.

Situation: the last member of a promotable group starts slowly on one node, and the primary moves meanwhile.
Right result: the last notification that each member gets, on each node, names the new primary.
Rules: NODE-31, NODE-96.
"""

from rig import listener
from rig.listener import begin_slow_start, expect_idle, heard, switch_over

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disk ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
primitive db ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
primitive proxy ocf:drill:Listener op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
group stack disk proxy db
clone stacks stack meta promotable=true notify=true min-available=1
op_defaults timeout=300s
"""
AGENTS = listener.AGENTS


def steps(c):
    c.start(db="n1 n2 n3")
    old, new, slow = c.coordinator_first()
    begin_slow_start(c, old, slow)
    switch_over(c, new, 200)
    c.release(slow, "db", "start")
    c.wait_running("db", *c.nodes)
    expect_idle(c)
    wrong = []
    for node in c.nodes:
        for service in ("disk", "db", "proxy"):
            name, lists = heard(c, node, service)[-1]
            if (primary := lists["promote" if name == "post-promote" else "promoted"]) != new:
                wrong.append(f"{service} on {node} ({name} names '{primary}')")
    c.expect(not wrong, f"the primary is {new}, but these are last told otherwise: {', '.join(wrong)}")
