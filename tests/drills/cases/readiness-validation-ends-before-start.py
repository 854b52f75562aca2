"""A start doesn't overlap with a validate-all of the same resource.

Situation: the agent locks its files in each action. On the spare node a slow validate-all has the lock, and needs a
second to clean up after SIGTERM. Meanwhile web crashes, and has to move there.
Right result: the start comes after the end of the check, and succeeds.
Rules: NODE-98, EXEC-1 (one call at a time for a resource).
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
    mkdir /run/drill/lock
    trap 'sleep 1; rmdir /run/drill/lock; exit 1' TERM
    sleep 15 &
    wait
    rmdir /run/drill/lock ;;
start)
    [ ! -e /run/drill/lock ] || echo 1 >/run/drill/web.start.fail
    exec $Trace start ;;
*) exec $Trace "$@" ;;
esac
"""
}


def steps(c):
    c.start(web="n1")
    if not c.under_pacemaker:  # it never calls validate-all by itself
        c.wait(c.file("n2", "lock").exists, "n2 does not validate web")
    c.forbid("n2 web start fails", "the start runs beside validate-all")
    c.crash("n1", "web")
    c.wait_running("web", "n2", within=20)
