"""An alarm from validate-all stays while the daemon of its node is restarted.

Situation: validate-all rejects web only on n2, and the status says so. The daemon of n2 crashes and comes back.
Right result: the status names the gap all the time, so no monitoring reports a recovery and then a new problem.
Rules: NODE-98.
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 65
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
    [ -e /run/drill/rejects ] || exit 0
    echo "ocf-exit-reason:the licence has expired" >&2
    exit 1 ;;
*) exec $Trace "$@" ;;
esac
"""
}


def status(c):
    return " ".join(c.ask("n1", "pengine status").output.split())


def start(c):
    c.boot(*c.nodes)
    c.file("n2", "rejects").touch()
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    c.wait(lambda: "n2 can't run web" in status(c), "the status doesn't name the gap")


def steps(c):
    start(c)
    c.crash_daemon("n2")
    c.expect("n2 can't run web" in status(c), "the alarm is lost in the crash")
    if c.happens(lambda: "n2 can't run web" not in status(c), within=30):
        c.attempt("n1", "pengine status")
        is_back = c.happens(lambda: "n2 can't run web" in status(c), within=30)
        c.attempt("n1", "pengine status")
        c.expect(False, f"the alarm ends without a repair, and {'comes back' if is_back else 'stays away'}")
