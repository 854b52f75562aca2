"""A node that leaves while the cluster is busy still stops its service.

Situation: db takes long to start on n1, and web on n2 is ordered after it. A third service keeps failing on n3,
so there are many decisions. Meanwhile n2 is told to leave.
Right result: n2 stops web before its daemon ends, and is not fenced.
Rules: NODE-9 (slow or failing actions elsewhere never let a node go early).
"""

SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
primitive db ocf:drill:Trace op start interval=0 timeout=120s meta target-role=Stopped
location db-home db 100: n1
order db-then-web Optional: db web
primitive flaky ocf:drill:Trace op monitor interval=5s
location flaky-home flaky 100: n3
"""


def steps(c):
    c.start(web="n2", flaky="n3")
    c.hold("n1", "db", "start")
    c.admin("n1", "resource start db")
    c.wait("n1 db start begins", "db does not start")
    c.make_fail("n3", "flaky", "monitor")
    c.wait("n3 flaky monitor fails", "flaky is not monitored")
    c.signal("n2", "TERM")
    if c.happens("n2 daemon ends .*", within=25):
        c.expect(c.seen("n2 web stop done"), "the daemon of n2 has ended, and left web running")
    c.make_work("n3", "flaky", "monitor")
    c.release("n1", "db", "start")
    c.wait_ended("n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    c.watch(5)
