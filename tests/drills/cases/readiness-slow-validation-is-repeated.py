"""An alarm ends soon after the repair, also if validate-all is slow.

Situation: validate-all takes a second, as with an agent that starts Java or asks a cloud. It misses a program on n2.
The administrator installs that, and cleans web up.
Right result: the alarm ends within 45 seconds. Until then, a roll and the audit count on a failed start.
Rules: NODE-98.
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 70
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
    sleep 1
    [ -e /run/drill/rejects ] || exit 0
    echo "ocf-exit-reason:Setup problem: couldn't find command: java" >&2
    exit 5 ;;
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
    c.file("n2", "rejects").unlink()
    c.admin("n1", "resource cleanup web")
    c.admin("n1", "resource refresh web")
    c.wait(lambda: "n2 can't run web" not in status(c), "the alarm outlasts the repair and a refresh", within=45)
