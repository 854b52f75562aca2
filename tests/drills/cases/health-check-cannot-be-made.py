"""A mistake in a health check takes no service down.

Situation: an unmanaged service gets a failing check, which is then corrected. Three others get checks with a missing
program, a syntax error, and a host name that can't be resolved. Then all move.
Right result: nothing is restarted, the status names each check, and the moves succeed. An impossible port is refused.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 2
SECONDS = 40
MISTAKES = {
    "missing": "check-command='no-such-program ping'",
    "garbled": "check-command='test -e (/run'",
    "unknown": "check-port=no-such-host:80",
}
SERVICES = [*MISTAKES, "web"]
PRIMITIVES = "\n".join(f"primitive {name} ocf:drill:Trace op monitor interval=1s" for name in SERVICES)
HOMES = "\n".join(f"location {name}-home {name} 100: n1" for name in SERVICES)
CONFIG = f"""
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
{PRIMITIVES}
{HOMES}
"""


def steps(c):
    c.start(**dict.fromkeys(SERVICES, "n1"))
    c.write("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n")
    for node in c.nodes:
        c.run(node, "mount --bind /srv/nsswitch.conf /etc/nsswitch.conf")
    c.admin("n1", "resource unmanage web")
    c.admin("n1", "configure set web.monitor.check-command=false")
    c.wait(lambda: "by command failed" in c.ask("n1", "pengine explain web -L").output, "a new check is not made")
    c.admin("n1", "configure set web.monitor.check-command=true")
    c.admin("n1", "resource cleanup web")
    c.admin("n1", "resource manage web")
    for name, setting in MISTAKES.items():
        c.admin("n1", f"configure set {name}.monitor.{setting}")
    c.watch(6)
    stopped = set(c.seen(r"n1 (?P<part>\w+) stop begins"))
    c.expect(not stopped, f"a check that can't be made stops {sorted(stopped)}")
    refusal = c.attempt("n1", "pengine configure set web.monitor.check-url=http://localhost:80800/")
    c.expect(refusal.status != 0, "a URL with an impossible port is accepted")
    status = " ".join(c.run("n1", "pengine status").split())
    c.expect(status.count("can't be made") >= len(MISTAKES), f"the status does not name each check: {status}")
    c.admin("n1", "node standby n1")
    c.wait(lambda: all(c.where(name) == ["n2"] for name in SERVICES), "the services don't move")
    c.wait(lambda: len(set(c.seen("n2 .* monitor done"))) == len(SERVICES), "a start waits for an impossible check", 15)
