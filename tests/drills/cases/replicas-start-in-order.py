"""The instances of an ordered clone start one after the other, even if one is slow.

Situation: the third replica of a clone with ordered=true and min-available is slow to start, and the first one
crashes.
Right result: no second start begins while the slow one is under way.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s
clone dbs db meta ordered=true min-available=1
op_defaults timeout=300s
"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.admin("n1", "node standby n3")
    c.wait_running("db", "n1", "n2")
    c.settle()
    c.mark()
    c.hold("n3", "db", "start")
    c.admin("n1", "node online n3")
    c.wait("n3 db start begins", "the third replica does not start")
    c.watch(3)
    c.forbid("n[12] db start begins", "two instances of an ordered clone start at once")
    c.crash("n1", "db")
    c.watch(20)
    c.mark()
    c.release("n3", "db", "start")
    c.wait_running("db", "n1", "n2", "n3")
