"""A fencing does not lock itself out of a power switch that is being monitored.

Situation: the switch allows one session, and keeps one that was not logged out for five minutes. Its monitor takes 12
seconds. Only n1 can reach it. While a monitor is under way, the stop of web fails on n2, so n2 has to be fenced.
Right result: n2 is fenced, and web runs elsewhere within a minute.
Rules: EXEC-38.
"""

SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_session params pcmk_host_list="n2 n3" op monitor interval=10s timeout=60s
primitive web ocf:drill:Trace op monitor interval=5s op stop timeout=120s
location only-n1 power rule -inf: #uname ne n1
location web-home web 100: n2
"""
AGENTS = {
    "fence_session": """#!/bin/sh
[ $# = 0 ] || exec /usr/sbin/fence_drill "$@"
options=$(cat)
case $options in *action=metadata*) exec /usr/sbin/fence_drill -o metadata ;; esac
find /srv/session -maxdepth 0 -mmin +5 -delete 2>/dev/null
mkdir /srv/session 2>/dev/null || { echo "another user is logged in" >&2; exit 1; }
if [ -e /srv/slow ] && echo "$options" | grep -qx action=monitor; then
    echo yes >/srv/monitoring
    sleep 12
fi
echo "$options" | /usr/sbin/fence_drill
status=$?
rmdir /srv/session
exit $status
""",
}


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.hold("n2", "web", "stop")
    c.make_fail("n2", "web", "stop")
    c.write("slow", "")
    c.make_fail("n2", "web", "monitor")
    c.wait("n2 web stop begins", "the failure of web is not noticed")
    c.write("monitoring", "")
    c.wait(lambda: c.read("monitoring"), "the switch is not monitored")
    c.release("n2", "web", "stop")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait("n[13] web start done", "web stays down")
