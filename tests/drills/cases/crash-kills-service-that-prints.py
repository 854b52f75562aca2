"""A service that writes to the output which it has inherited outlives a crash of the daemon.

Situation: the agent starts web in the background without redirecting its output, and web prints a line each second.
That works while the daemon runs. The daemon crashes, and is restarted.
Right result: the process lives on.
Rules: NODE-37 (no process of a service is ended because the daemon ended).
"""

NOT_UNDER_PACEMAKER = "Pacemaker closes the output after the start, so such a service never works there"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Printing op monitor interval=5s
location web-home web 100: n2
"""
AGENTS = {
    "Printing": """#!/bin/sh
case $1 in
start)
    setsid sh -c 'while [ -e /run/drill/web.state ] || [ -z "$old" ]; do old=1; sleep 1; echo served; done' &
    echo $! >/run/drill/server ;;
monitor) grep -qs '^State:.[^Z]' "/proc/$(cat /run/drill/server)/status" || rm -f /run/drill/web.state ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(web="n2")
    c.watch(6)
    c.expect(not c.seen("n. web (stop|start) begins"), "web does not even run under one daemon")
    c.forbid("n. web (stop|start) begins", "web has died with the daemon")
    c.crash_daemon("n2")
    c.watch(10)
