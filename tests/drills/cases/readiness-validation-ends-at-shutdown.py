"""A validate-all that hangs ends when its node leaves the cluster.

Situation: on the spare node, validate-all hangs. The node runs nothing, and its daemon is told to stop.
Right result: the daemon ends soon, and leaves no process of the agent behind.
Rules: NODE-98.
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Checked op monitor interval=2s meta migration-threshold=1
location web-home web 100: n1
location power-home power 100: n1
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
    c.signal("n2", "TERM")
    c.wait(lambda: not c.runs("n2"), "the shutdown waits for the check", within=12)
    c.wait(lambda: not hangs(c), "the check outlives the daemon and its own timeout", within=30)
