"""A node that the quorum depends on is not left switched off.

Situation: n3 is away for a repair. The storage of db is unreachable from n2 for a while, so the probe and the stop of
db fail there, and n2 is fenced three times. By its third boot the storage is back. Machines that are rebooted start
the cluster by themselves; nobody is there to switch one on.
Right result: in the end the cluster has quorum again, and web, which has nothing to do with db, runs.
Rules: STON-47.
"""

SECONDS = 130
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=2s
primitive web ocf:drill:Trace op monitor interval=5s
location db-home db 100: n2
location web-home web 100: n1
"""


def break_storage(c):
    for action in ("stop", "probe", "monitor"):
        c.make_fail("n2", "db", action)


def steps(c):
    c.start(db="n2", web="n1")
    c.stop_daemon("n3")
    c.signal("n3", "TERM", "corosync")
    c.wait(lambda: not c.runs("n3", "corosync"), "corosync does not end")
    c.power_off("n3")
    c.wait_online("n1", "n2")
    c.may_fence("n2")
    c.mark()
    break_storage(c)
    for is_still_broken in (True, True, False):
        c.wait("n. fence power (reboot|off) n2 done", "n2 is not fenced", within=90)
        is_rebooted = c.seen("n. fence power reboot n2 done")
        c.wait(lambda: not c.where("web"), "n1 keeps web without quorum")
        c.mark()
        if not is_rebooted:
            break
        c.boot("n2")
        if is_still_broken:
            break_storage(c)
        c.start_daemon("n2")
    state = "is on" if c.is_on("n2") else "was switched off"
    c.wait(lambda: c.where("web"), f"web stays down; n2 {state}", within=45)
