"""A validate-all that hangs doesn't hold up a failover.

Situation: on the spare node, validate-all hangs and ignores SIGTERM. Meanwhile web crashes, and has to move there.
Right result: web starts within seconds. No process of the check is left, and nothing but the crash counts as a failure.
Rules: NODE-98 (a check makes way for all operations).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Checked op monitor interval=2s meta migration-threshold=1
location web-home web 100: n1
"""
AGENTS = {
    "Checked": r"""#!/bin/sh
Trace=/usr/lib/ocf/resource.d/drill/Trace
case $1 in
meta-data) $Trace meta-data | sed 's|<actions>|&<action name="validate-all" timeout="20s"/>|' ;;
validate-all)
    [ -e /run/drill/hangs ] || exit 0
    trap '' TERM
    sleep 987 ;;
*) exec $Trace "$@" ;;
esac
"""
}


def hangs(c):
    return c.ask("n2", "pgrep -xf 'sleep 987'").status == 0


def start(c):
    c.boot(*c.nodes)
    c.file("n2", "hangs").touch()
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    if c.under_pacemaker:  # it never calls validate-all by itself
        c.settle()
    else:
        c.wait(lambda: hangs(c), "n2 does not validate web")
    c.mark()


def steps(c):
    start(c)
    c.crash("n1", "web")
    c.wait("n1 web stop done", "the crash is not noticed")
    c.wait("n2 web start done", "the start waits for the check", within=4)
    c.wait(lambda: not hangs(c), "the check is not ended", within=15)
    c.settle()
    c.expect(c.where("web") == ["n2"], "the end of the check has stopped web")
    c.expect(c.visible("n2", "fail-count-web#start_0") is None, "the check counts as a failed start")
    c.expect(c.visible("n2", "cannot-run-web") is None, "the check has left an alarm")
