"""A node that leaves after a failed probe first stops what it may run.

Situation: web runs on n1. n3 joins, and its daemon is told to end while it probes web. The probe fails, and the stop
that follows takes long. Meanwhile web crashes on n1.
Right result: the daemon of n3 ends only after that stop, web starts again only after it, and nobody is fenced.
Rules: NODE-81 (a failed probe counts only for its node).
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
location home web 100: n1
op_defaults timeout=90s
"""


def steps(c):
    c.start(web="n1")
    c.stop_daemon("n3")
    c.hold("n3", "web", "probe")
    c.hold("n3", "web", "stop")
    c.make_fail("n3", "web", "probe")
    c.start_daemon("n3")
    c.wait("n3 web probe begins", "n3 does not probe web")
    c.signal("n3", "TERM")
    c.watch(3)

    c.mark()
    c.forbid("n. web start begins", "web starts although n3 may run it")
    c.release("n3", "web", "probe")
    c.wait("n3 web stop begins", "web is not stopped on n3")
    c.watch(5)
    if not c.under_pacemaker:  # it takes the failed probe for a second copy, and stops both
        c.expect(c.where("web") == ["n1"], "the healthy copy is stopped")
        c.crash("n1", "web")
    c.watch(8)
    c.expect(c.runs("n3"), "the daemon of n3 ends during the stop")

    c.mark()
    c.release("n3", "web", "stop")
    c.wait_ended("n3")
    c.wait_running("web", "n1")
    c.settle()
