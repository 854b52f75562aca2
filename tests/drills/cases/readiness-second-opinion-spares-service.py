"""A validate-all on the node that runs the service doesn't overlap with its monitor.

Situation: the agent uses one temporary file in all actions, so a monitor beside a validate-all fails. The spare node
rejects web, and so asks the active node for a second opinion.
Right result: no monitor fails, and web is not restarted.
Rules: NODE-98, EXEC-1 (one call at a time for a resource).
"""

SECONDS = 45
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
    [ ! -e /run/drill/rejects ] || exit 1
    echo 1 >/run/drill/web.monitor.fail
    sleep 3
    rm /run/drill/web.monitor.fail ;;
*) exec $Trace "$@" ;;
esac
"""
}


def steps(c):
    c.boot(*c.nodes)
    c.file("n2", "rejects").touch()
    c.forbid("n1 web monitor fails", "a monitor runs beside validate-all")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    c.watch(25)
