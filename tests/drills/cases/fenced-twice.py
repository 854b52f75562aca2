"""One crash of a daemon costs at most one reboot.

Situation: the daemon of n2 is killed, and restarted as a service manager would. The fence device is slow,
so the new daemon is running when the power goes.
Right result: n2 is rebooted at most once, and web runs.
Rules: STON-2 (one reason leads to one fencing).
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" before=4 after=8
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.signal("n2", "KILL")
    c.watch(1)
    c.start_daemon("n2")
    twice = c.happens(lambda: len(c.seen("n. fence power reboot n2 begins")) > 1, within=45)
    c.expect(not twice, "n2 is rebooted a second time")
    c.wait(lambda: c.online("n1") & set(c.where("web")), "web runs on no node that is online")
