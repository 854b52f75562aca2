"""An agent's own warning doesn't make a check unproven.

Situation: the check of web passes all the time. The agent on n1 reports status 190, so the administrator moves web
away. On n2 it doesn't work, and the check shows that.
Right result: the start on n2 fails, and web ends up on n3, where it works.
Rules: EXEC-40, EXEC-6.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op start timeout=4s op monitor interval=1s check-command="test ! -e /run/drill/broken"
location first web 100: n1
location second web 50: n2
"""


def steps(c):
    c.start(web="n1")
    c.make_fail("n1", "web", "monitor", 190)
    c.wait("n1 web monitor fails", "the monitor doesn't run", within=10)
    c.watch(3)
    c.attempt("n2", "pengine configure show | grep unproven")
    c.file("n2", "broken").touch()
    c.admin("n2", "node standby n1")
    c.wait("n2 web start done", "web doesn't move", within=15)
    has_left = c.happens("n3 web start done", within=15)
    c.attempt("n2", "pengine status")
    c.expect(has_left, "web stays on n2, where it fails a check that it has always passed")
