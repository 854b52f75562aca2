"""A stop that fails is not forgotten because the daemon has crashed while it ran.

Situation: db is moving from n2 to n1. Its stop removes the pid file, and then waits for processes that never end. The
daemon of n2 crashes, and is restarted. Then the stop fails. The agent's monitor goes by the pid file.
Right result: as without the crash, n2 is fenced before db starts on n1.
Rules: NODE-54, NODE-1, EXEC-6.
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=5s op stop interval=0 timeout=90s
location db-home db 100: n2
"""


def steps(c):
    c.start(db="n2")
    c.may_fence("n2")
    c.hold("n2", "db", "stop")
    c.make_fail("n2", "db", "stop")
    c.run("n1", "crm_resource --resource db --move --node n1")
    c.wait("n2 db stop begins", "db does not stop")
    c.file("n2", "db.state").unlink()
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    if not c.under_pacemaker:  # which fences at once
        c.watch(1)
        c.start_daemon("n2")
        c.wait_online(*c.nodes)
        c.release("n2", "db", "stop")
    c.wait_running("db", "n1", within=90)
