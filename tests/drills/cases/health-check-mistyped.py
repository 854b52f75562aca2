"""A check that is added to a running service causes no recovery until it has passed once.

Situation: web runs, and gets a check that looks for the wrong file. The administrator corrects it, and then the right
file disappears.
Right result: the status names the new check, and web keeps running. The corrected check later causes a restart.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 1
CONFIG = """
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
primitive web ocf:drill:Trace op monitor interval=1s
"""


def status(c):
    return " ".join(c.ask("n1", "pengine status").output.split())


def steps(c):
    c.start(web="n1")
    c.file("n1", "well").touch()
    c.mark()
    c.admin("n1", "configure set web.monitor.check-command='test -e /run/drill/wel'")
    c.wait(lambda: "has never passed" in status(c), "the status doesn't name the new check")
    c.watch(3)
    c.admin("n1", "configure set web.monitor.check-command='test -e /run/drill/well'")
    c.wait(lambda: "has no problems" in status(c), "the corrected check leaves a problem")
    c.expect(not c.seen("n1 web stop begins"), "a mistyped check restarts a healthy service")
    c.file("n1", "well").unlink()
    c.wait("n1 web stop done", "a check that has passed causes no recovery")
