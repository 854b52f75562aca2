"""A mistyped check stays harmless after a refresh, maintenance and a crash of the daemon.

Situation: web runs, and gets a check that looks for the wrong file. The daemon of its node crashes. Then web is
refreshed, and the cluster goes through maintenance.
Right result: web is never stopped.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s op start timeout=5s
location first web 100: n1
location second web 50: n2
"""


def is_recorded(c):
    return "-unproven-checks" in c.ask("n2", "pengine configure show").output


def steps(c):
    c.start(web="n1")
    c.admin("n2", "configure set web.monitor.check-command='test -e /run/drill/wel'")
    c.wait(lambda: is_recorded(c), "the new check is not recorded", within=15)
    c.forbid("n. web stop begins", "the mistyped check stops web after the daemon's crash")
    c.watch(4)
    c.crash_daemon("n1")
    c.watch(6)
    c.mark()
    c.forbid("n. web stop begins", "the mistyped check stops web after a refresh or maintenance")
    c.admin("n2", "resource refresh web")
    c.watch(4)
    c.admin("n2", "configure property maintenance-mode=true")
    c.watch(2)
    c.admin("n2", "configure property maintenance-mode=false")
    c.watch(4)
    c.expect(is_recorded(c), "the record is lost")
