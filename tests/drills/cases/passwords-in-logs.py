"""Private parameters reach neither other users nor the daemon's log.

Situation: the parameter `password` is marked as private. The start of `talker` logs it with ocf_log.
The start of `client` only passes it to a program, which hangs until the timeout.
Right result: the user nobody can read the first password in no file, and no log has the second.
Rules: EXEC-26 (secrets reach neither ordinary users nor the daemon's messages).
"""

NODES = 1
CONFIG = """
node 1: n1
primitive talker ocf:drill:Login params password=First-Example op start interval=0 timeout=120s
primitive client ocf:drill:Login params password=Second-Example op start interval=0 timeout=8s
property stonith-enabled=false
"""
AGENTS = {
    "Login": """#!/bin/sh
case $1.$OCF_RESOURCE_INSTANCE in
start.talker) (. "$OCF_ROOT/lib/heartbeat/ocf-shellfuncs"; ocf_log info "logging in with $OCF_RESKEY_password") ;;
start.client) sh -c 'sleep 60; exit' login "--password=$OCF_RESKEY_password" ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$1"
"""
}
AS_NOBODY = "setpriv --reuid nobody --regid nogroup --clear-groups"


def steps(c):
    c.boot("n1")
    c.hold("n1", "talker", "start")
    c.start_daemon("n1")
    c.wait("n1 talker start begins", "talker does not start", within=120)
    faults = []
    if files := c.attempt("n1", f"{AS_NOBODY} grep -rls First-Example /var/lib /var/log /run /tmp").output:
        faults.append(f"every user can read a password in {files}")
    c.release("n1", "talker", "start")
    c.wait("n1 client stop done", "the start of client does not time out")
    c.settle()
    if files := c.attempt("n1", "grep -rls Second-Example /srv/n1/daemon.log /var/log").output:
        faults.append(f"after the timeout a password is in {files}")
    c.expect(not faults, "; ".join(faults))
