"""The tools of an agent get their answers from a daemon that has been restarted while corosync waits for a lost node.

Situation: db is stopping on n2 when n3 loses power, so corosync delivers nothing for more than 30 s. The daemon of n2
crashes, and the next one can't join. Then the stop asks about its own node and about n1, and deletes an attribute.
Right result: the answers are right, and come before the stop's timeout. Only n3 is fenced, and db moves.
Rules: EXEC-16 (a restarted daemon answers from the memo), NODE-54 (it continues the operations under way).
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
TOKEN = 15
SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Curious op monitor interval=5s op stop interval=0 timeout=20s
primitive web ocf:drill:Trace
location db-home db 100: n2
location web-home web 100: n1
"""
AGENTS = {
    "Curious": """#!/bin/sh
/usr/lib/ocf/resource.d/drill/Trace "$@" || exit
[ "$1" = stop ] || exit 0
set -e
attrd_updater --name position --query | grep -q 42
crm_resource --resource web --locate | grep -q n1
crm_mon -1 | grep -q 'web.*Started n1'
crm_node --quorum | grep -q 1
attrd_updater --name position --delete
""",
}


def steps(c):
    c.start(db="n2", web="n1")
    c.run("n2", "attrd_updater --name position --update 42")
    c.wait(lambda: c.visible("n2", "position", asked_on="n1"), "the attribute is not set")
    c.hold("n2", "db", "stop")
    c.run("n1", "crm_resource --resource db --move --node n1")
    c.wait("n2 db stop begins", "db does not stop")
    c.may_fence("n3")
    c.power_off("n3")
    c.watch(1)
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.start_daemon("n2")
    c.release("n2", "db", "stop")
    c.wait_running("db", "n1", within=90)
    c.expect(not c.visible("n2", "position", asked_on="n1"), "the update is lost")
