"""A new daemon leaves the processes of a running service alone.

Situation: a service has a worker that leads a process group but no session, as process supervisors arrange it.
The daemon is restarted in maintenance mode.
Right result: the worker lives on.
Rules: NODE-37 (the start of a daemon ends no process of a service),
NODE-36 (a leave in maintenance stops nothing).
"""

NODES = 1
SECONDS = 50
CONFIG = """
node 1: n1
primitive app ocf:drill:Supervised op monitor interval=5s
property stonith-enabled=false
"""
AGENTS = {
    "Supervised": """#!/bin/sh
case $1 in
start) setsid bash -c 'set -m; sleep infinity & echo $! >/run/worker.pid; wait' </dev/null >/dev/null 2>&1 & ;;
stop) kill "$(cat /run/worker.pid)" ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$1"
"""
}


def steps(c):
    c.start(app="n1")
    worker = c.run("n1", "cat /run/worker.pid")
    c.admin("n1", "configure property maintenance-mode=true")
    c.settle()
    c.stop_daemon("n1")
    c.run("n1", f"kill -0 {worker}")
    c.start_daemon("n1")
    c.wait_online("n1")
    c.watch(30)
    c.expect(c.attempt("n1", f"kill -0 {worker}").status == 0, "the new daemon has ended the worker of app")
