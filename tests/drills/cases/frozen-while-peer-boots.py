"""A machine that is paused while its peer boots may fence that peer, but no service runs twice.

Situation: n2 is fenced, and the daemon of n1 restarts, so it has never seen n2. n1 is paused while n2 boots.
Right result: web runs only on n1 all the time.
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
property dc-deadtime=10s
"""
NOT_UNDER_PACEMAKER = "it pauses a single daemon"


def steps(c):
    c.start(web="n1")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n1 fence power reboot n2 done", "n2 is not fenced")
    c.signal("n1", "KILL")
    c.wait_ended("n1")
    c.start_daemon("n1")
    c.watch(3)
    for program in ("daemon", "corosync"):
        c.signal("n1", "STOP", program)
    c.boot("n2", corosync=False)
    c.launch("n2", "corosync", "corosync -f")
    c.watch(3)
    c.start_daemon("n2")
    c.watch(15)
    for program in ("daemon", "corosync"):
        c.signal("n1", "CONT", program)
    c.watch(15)
    c.expect(c.where("web") == ["n1"] and not c.seen("n2 web start.*"), "web has not stayed on n1")
