"""A validate-all that hangs is ended also if its daemon has crashed.

Situation: on the spare node, validate-all hangs. The daemon is killed, and started again. Later calls don't hang.
Right result: the agent is ended, at the latest soon after its 20 seconds.
Rules: NODE-98, EXEC-1 (one call at a time for a resource).
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 55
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
    c.wait(lambda: hangs(c), "n2 does not validate web")
    c.mark()


def steps(c):
    start(c)
    c.file("n2", "hangs").unlink()
    c.crash_daemon("n2")
    c.wait(lambda: not hangs(c), "nobody ends the check of the earlier daemon", within=35)
