"""A start waits for the checks of all monitors, and gives each the time that its monitor has.

Situation: the check of slow takes 11 seconds, and its monitor allows 30. The service web has two monitors with a check
each. The second one passes only 5 seconds after the start.
Right result: both start once, and nothing fails.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 1
CONFIG = """
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
primitive slow ocf:drill:Trace op start timeout=25s op monitor interval=60s timeout=30s check-command="sleep 11"
primitive web ocf:drill:Warming op monitor interval=2s check-command=true \
    op monitor interval=30s check-command="test -e /run/drill/warm"
"""
AGENTS = {
    "Warming": """#!/bin/sh
[ "$1" != start ] || { (sleep 5; touch /run/drill/warm) >/dev/null 2>&1 & }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def steps(c):
    c.boot("n1")
    c.start_daemon("n1")
    c.wait("n1 slow (monitor|stop) begins", "the start of slow does not end")
    c.wait("n1 web monitor done", "web is not monitored")
    stopped = set(c.seen(r"n1 (?P<part>\w+) stop begins"))
    c.expect(not stopped, f"healthy services are stopped: {sorted(stopped)}")
