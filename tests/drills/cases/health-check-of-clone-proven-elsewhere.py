"""A new check that one instance passes counts for the other instances, too.

Situation: a clone gets a check that n1 and n2 pass at once. The instance on n3 is broken, and fails it a little later.
Then n3 goes to standby and returns.
Right result: no record says that the check is unproven, so the new start on n3 fails.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s op start timeout=4s
clone webs web
"""


def is_recorded(c):
    return "-unproven-checks" in c.ask("n2", "pengine configure show").output


def steps(c):
    c.start(web="n1 n2 n3")
    c.file("n3", "broken").touch()
    c.admin("n2", "configure set web.monitor.check-command='test ! -e /run/drill/broken || { sleep 2; false; }'")
    c.watch(8)
    c.attempt("n2", "pengine configure show | grep unproven")
    c.admin("n2", "node standby n3")
    c.wait_running("web", "n1", "n2", within=10)
    c.mark()
    c.admin("n2", "node online n3")
    has_failed = c.happens("n3 web stop done", within=15)
    c.attempt("n2", "pengine status")
    c.expect(has_failed, "n3 keeps an instance that fails a check which n1 and n2 pass every second")
    c.expect(not is_recorded(c), "the record outlasts a check that has passed")
