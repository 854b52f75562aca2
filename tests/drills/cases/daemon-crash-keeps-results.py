"""Agents that outlive the only daemon end as they would have without its crash.

Situation: there is one node. Four starts are under way when its daemon crashes. While no daemon runs, one of them
prints a line, sets an attribute and succeeds, and one fails with a reason. The third hangs. The fourth is killed.
Later the daemon crashes again.
Right result: the first service runs, and was started once. The other starts count as failed, and are never repeated.
Rules: NODE-54, NODE-51, EXEC-6.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
NODES = 1
CONFIG = """
node 1: n1
primitive good ocf:drill:Talking op monitor interval=5s
primitive bad ocf:drill:Talking op monitor interval=5s
primitive slow ocf:drill:Talking op monitor interval=5s op start interval=0 timeout=15s
primitive lost ocf:drill:Talking op monitor interval=5s
property stonith-enabled=false node-action-limit=8
rsc_defaults target-role=Stopped
op_defaults timeout=90s
"""
AGENTS = {
    "Talking": """#!/bin/sh
[ "$1" = start ] || exec /usr/lib/ocf/resource.d/drill/Trace "$1"
echo "-$$" >"/run/$OCF_RESOURCE_INSTANCE.processes"
/usr/lib/ocf/resource.d/drill/Trace start || { echo "ocf-exit-reason:no room" >&2; exit 1; }
echo started
attrd_updater --name ready --update yes
"""
}
FAILING = ("bad", "slow", "lost")


def steps(c):
    def have_failed():
        return all(c.visible("n1", f"fail-count-{service}#start_0") == "INFINITY" for service in FAILING)

    c.start()
    for service in ("good", *FAILING):
        c.hold("n1", service, "start")
    c.make_fail("n1", "bad", "start")
    c.run("n1", "pengine configure rsc_defaults target-role=Started")
    c.wait(lambda: len(c.seen("n1 [a-z]+ start begins")) == 4, "not all services start")
    c.mark()
    c.forbid("n1 ([a-z]+ start|good stop) begins", "a start is repeated or undone")
    c.signal("n1", "KILL")
    c.wait_ended("n1")
    c.run("n1", "kill -KILL $(cat /run/lost.processes)")
    c.release("n1", "good", "start")
    c.release("n1", "bad", "start")
    c.wait("n1 good start done", "the start does not go on")
    c.wait("n1 bad start fails", "the start does not go on")

    for _ in range(2):
        c.start_daemon("n1")
        c.wait_online("n1")
        c.wait(have_failed, "not all failed starts count")
        c.settle()
        c.expect(c.where("good") and c.visible("n1", "ready") == "yes", "the successful start is incomplete")
        c.expect("no room" in c.attempt("n1", "pengine status").output, "the agent's reason is lost")
        c.signal("n1", "KILL")
        c.wait_ended("n1")
