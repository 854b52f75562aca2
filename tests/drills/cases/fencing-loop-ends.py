"""A node whose stop fails after each reboot is switched off by the third fencing.

Situation: db is broken on n2, so that its probe and its stop fail. The fence device reboots the node.
Right result: n2 is rebooted twice, and then switched off. The status names the loop, and db runs on n1. When
n2 is repaired and db works there, the status no longer names the loop.
Rules: STON-47.
"""

SECONDS = 60
NOT_UNDER_PACEMAKER = "Pacemaker reboots such a node without end"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=2s
location db-home db 100: n2
location db-spare db 50: n1
"""


def break_service(c):
    for action in ["stop", "probe", "monitor"]:
        c.make_fail("n2", "db", action)


def steps(c):
    c.start(db="n2")
    c.may_fence("n2")
    break_service(c)
    for _ in range(2):
        c.wait("n. fence power reboot n2 done", "n2 is not rebooted")
        c.wait_running("db", "n1")
        c.settle()
        c.mark()
        c.boot("n2")
        break_service(c)
        c.start_daemon("n2")
    c.wait("n. fence power off n2 done", "n2 is not switched off")
    c.wait_running("db", "n1")
    c.wait(lambda: "fencing loop" in c.admin("n1", "status"), "the status doesn't name the loop")
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_running("db", "n2")
    c.wait(lambda: "fencing loop" not in c.admin("n1", "status"), "the status names the loop after the repair")
