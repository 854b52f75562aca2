"""A mistyped check that nobody corrects keeps a service neither from restarting nor from failing over.

Situation: web runs, and gets a check that looks for the wrong file. Then it is restarted, and its node loses power.
Right result: both starts succeed, and the status still names the check. Once the check has passed, its record is gone,
and its failure causes a restart.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s op start timeout=5s
location first web 100: n1
location second web 50: n2
"""


def is_reported(c):
    return "has never passed" in " ".join(c.ask("n2", "pengine status").output.split())


def is_recorded(c):
    return "web-unproven-checks" in c.ask("n2", "pengine configure show").output


def steps(c):
    c.start(web="n1")
    c.admin("n2", "configure set web.monitor.check-command='test -e /run/drill/wel'")
    c.wait(lambda: is_reported(c) and is_recorded(c), "the new check is not recorded")
    c.mark()
    c.admin("n2", "resource restart web")
    c.wait("n1 web start done", "web doesn't restart")
    c.watch(7)
    c.expect(len(c.seen("n. web start begins")) == 1, "the restart fails for the mistyped check")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n2 web start done", "web doesn't fail over", within=40)
    c.watch(7)
    c.expect(not c.seen("n2 web stop begins"), "the failover fails for the mistyped check")
    c.expect(is_reported(c), "the status no longer names the check")
    c.file("n2", "wel").touch()
    c.wait(lambda: not is_recorded(c), "the record outlasts a check that has passed")
    c.file("n2", "wel").unlink()
    c.wait("n2 web stop done", "a check that has passed causes no recovery")
