"""A crashed process is restarted without waiting for the next monitor.

Situation: three servers have a monitor with an interval of an hour. `web` clears its environment, and `quiet` has
monitor-on-exit=false. Their processes are killed. Then the daemon restarts, and `mail` is killed again.
Right result: `web` and `mail` return each time, and `quiet` waits for its monitor.
Rules: EXEC-32.
"""

from rig import server

NOT_UNDER_PACEMAKER = "Pacemaker waits for the next monitor"
NODES = 1
AGENTS = server.AGENTS
CANNOT_BEAR = {"crash": "the next daemon runs each monitor at once"}
CONFIG = """
node 1: n1
property stonith-enabled=false
primitive mail ocf:drill:Server op monitor interval=1h
primitive web ocf:drill:Server params through="env -i" op monitor interval=1h
primitive quiet ocf:drill:Server op monitor interval=1h op_meta monitor-on-exit=false
"""


def crash(c, *names):
    c.settle()
    c.watch(3)
    c.mark()
    c.run("n1", "; ".join(f"kill -KILL $(cat /run/{name}.pid)" for name in names))


def steps(c):
    c.start()
    crash(c, "quiet", "web", "mail")
    for name in ("web", "mail"):
        c.wait(f"n1 {name} serves", f"the crash of {name} is not noticed")
    c.settle()
    c.expect(not c.seen("n1 quiet serves"), "quiet is restarted although monitor-on-exit is false")

    c.signal("n1", "KILL")
    c.wait_ended("n1")
    c.start_daemon("n1")
    c.wait_online("n1")
    crash(c, "mail")
    c.wait("n1 mail serves", "the crash of a service that was found running is not noticed")
