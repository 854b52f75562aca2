"""A removal whose stop fails leaves the service running elsewhere, not stopped.

Situation: an administrator deletes the group site. The stop of web fails, so its node is fenced. That happens
once to the coordinator, and once to another node.
Right result: the command fails, and the group is still configured and starts on another node.
"""

NOT_UNDER_PACEMAKER = "it uses a command of pengine"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disk ocf:drill:Trace op monitor interval=10s
primitive web ocf:drill:Trace op monitor interval=10s
group site disk web
"""


def steps(c):
    c.start()
    for place in (0, 1):
        nodes = c.coordinator_first()
        victim, other = nodes[place], nodes[2]
        c.admin(other, f"resource move site {victim} --wait")
        c.make_fail(victim, "web", "stop")
        c.may_fence(victim)
        c.mark()
        result = c.attempt(other, "pengine resource delete site")
        c.expect(result.status != 0, "the removal is said to have worked")
        c.wait("n. web start done", "web stays stopped")
        c.boot(victim)
        c.start_daemon(victim)
        c.wait_online(*c.nodes)
        c.settle()
