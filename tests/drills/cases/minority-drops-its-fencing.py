"""A coordinator that loses quorum during a fencing doesn't shoot a node of the majority.

Situation: a daemon is killed, and its node is to be fenced after a delay. Meanwhile the daemon returns, and the
coordinator is cut off. The other two nodes have quorum.
Right result: the former coordinator fences nobody, and the majority goes on with the fencing.
Rules: STON-2.
"""

SECONDS = 80
NOT_UNDER_PACEMAKER = "its fencer goes on without quorum"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" pcmk_delay_base=25s
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start()
    coordinator, target, other = c.coordinator_first()
    c.may_fence(coordinator, target)
    c.forbid(f"{coordinator} fence power reboot n. begins", "a node without quorum fences")
    c.signal(target, "KILL")
    c.wait_ended(target)
    c.watch(2)
    c.cut_link(coordinator)
    c.start_daemon(target)
    c.watch(35)
    c.wait(f"({target}|{other}) fence power reboot n. begins", "the majority fences nobody")
