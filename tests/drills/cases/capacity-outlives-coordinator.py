"""A capacity that a node reports as a transient attribute stays a capacity when others join and coordinate.

Situation: n1 and n2 report their memory with `attrd_updater --utilization`; only n2 has enough for vm. The daemons of
n3 and n1 are restarted, and n1 reports again.
Right result: vm runs on n2 throughout.
Rules: ATTR-16.
"""

NOT_UNDER_PACEMAKER = "attrd_updater has --utilization only since 2.1.6"
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive vm ocf:drill:Trace op monitor interval=5s utilization memory=4096
property placement-strategy=utilization
"""


def steps(c):
    c.start()
    c.run("n1", "attrd_updater --utilization --name memory --update 2048")
    c.run("n2", "attrd_updater --utilization --name memory --update 8192")
    c.wait_running("vm", "n2")
    c.expect(c.attempt("n2", "attrd_updater --name memory --update lots").status, "a capacity is no number")
    c.admin("n1", "configure primitive job ocf:drill:Trace utilization memory=1024")
    c.wait(lambda: c.where("job"), "job doesn't start")
    c.mark()
    c.forbid("n2 vm stop begins", "vm loses its place")
    for node in ("n3", "n1"):
        c.stop_daemon(node)
        c.settle()
        c.start_daemon(node)
        c.wait_online(*c.nodes)
    c.run("n1", "attrd_updater --utilization --name memory --update 2048")
    c.settle()
    c.wait_running("vm", "n2")
