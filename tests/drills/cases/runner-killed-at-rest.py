"""Killing the runner of a cluster at rest stops nothing.

Situation: web prints more than a pipe holds to the output that it has inherited. The runner is killed during a monitor,
first alone and then with the daemon. At last the node shuts down.
Right result: web goes on printing, nothing fails, and nobody is fenced. No runner is left in the end.
Rules: NODE-66.
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no runner"
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Printing op monitor interval=2s timeout=60s
location web-home web 100: n2
"""
AGENTS = {
    "Printing": """#!/bin/sh
case $1 in
start)
    setsid sh -ec 'while sleep 0.2; do head -c 100000 /dev/zero; echo >>/run/drill/rounds; done' &
    echo $! >/run/drill/server ;;
stop) kill "$(cat /run/drill/server)" ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(web="n2")
    rounds = c.file("n2", "rounds")
    for with_daemon in (False, True):
        c.mark()
        c.forbid("n. web (start|stop) begins", "a healthy service is interrupted")
        c.hold("n2", "web", "monitor")
        c.watch(3)
        c.kill_runner("n2", with_daemon)
        c.release("n2", "web", "monitor")
        before = rounds.stat().st_size
        c.wait(lambda before=before: rounds.stat().st_size > before + 10, "web no longer prints")
        c.wait(lambda: len(c.seen("n2 web monitor done")) > 2, "web is no longer monitored")
    c.expect(not c.visible("n2", "fail-count-web#monitor_2000"), "a monitor has failed")
    c.mark()
    c.stop_daemon("n2")
    c.wait(lambda: c.attempt("n2", "pgrep --runstates R,S -x pengine-runner").status == 1, "a runner stays")
