"""The status reports a quorum device that gives no vote, and only then.

Situation: two nodes with a quorum device. The daemon of n2 is restarted. Then its corosync-qdevice stops, and is
started again.
Right result: no alarm at first, then one about n2, which ends after the repair. web stays where it is.
Rules: NODE-99.
"""

NOT_UNDER_PACEMAKER = "its status says nothing about votes"
QUORUM_DEVICE = True
SECONDS = 75
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
"""
ALARM = "the vote of the quorum device is missing"


def status(c):
    return " ".join(c.ask("n1", "pengine status").output.split())


def steps(c):
    c.start(web="n1")
    c.forbid("n. web (start|stop) begins", "web moves")
    c.expect(ALARM not in status(c), "a false alarm after the start")
    c.stop_daemon("n2")
    c.start_daemon("n2")
    c.expect(not c.happens(lambda: ALARM in status(c), within=15), "a false alarm after the restart")

    c.signal("n2", "TERM", "qdevice")
    c.wait(lambda: ALARM in status(c), "no alarm without corosync-qdevice", within=40)
    c.attempt("n1", "pengine status")
    c.expect(":stopped:" in c.visible("n2", "corosync-votes"), "n2 doesn't record that its corosync-qdevice is stopped")
    c.expect(":voting:" in c.visible("n1", "corosync-votes"), "n1 doesn't record its vote")

    c.launch("n2", "qdevice", "corosync-qdevice -f")
    c.wait(lambda: ALARM not in status(c), "the alarm outlasts the repair", within=25)
