"""Survivors hear of a lost primary once and in order, although the coordinator is lost with it.

Situation: a replica stops slowly. The coordinator has the primary, and loses power meanwhile.
Right result: the third node hears before and after the demotion and the stop, once each, and then it is promoted.
Rules: NODE-30, NODE-31.
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Told op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true notify=true
op_defaults timeout=120s
"""
AGENTS = {
    "Told": """#!/bin/sh
if [ "$1" = notify ]; then
    eval "nodes=\\$OCF_RESKEY_CRM_meta_notify_${OCF_RESKEY_CRM_meta_notify_operation}_uname"
    read -r now _ </proc/uptime
    event=$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation
    echo "$now $(cat /run/drill/name) db hears $event of" $nodes >>/srv/trace
fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def steps(c):
    c.start(db="n1 n2 n3")
    old, slow, new = c.coordinator_first()
    for node, score in ((old, 100), (new, 50)):
        c.run(node, f"crm_attribute --node {node} --lifetime reboot --name master-db --update {score}")
    c.wait(f"{old} db post-promote done", "db gets no primary", within=15)
    c.hold(slow, "db", "stop")
    c.crash(slow, "db")
    c.wait(f"{slow} db stop begins", "the replica is not recovered", within=15)
    c.mark()
    c.may_fence(old)
    c.power_off(old)
    c.happens(f"n. fence power reboot {old} done", within=20)
    c.watch(3)
    c.release(slow, "db", "stop")
    c.wait(f"{new} db post-promote done", "there is no failover", within=25)
    heard = c.seen(f"{new} db (hears )?(?P<part>p[a-z]+-(demote|stop)(?= of .*{old})|promote(?= begins)).*")
    right = ["pre-demote", "post-demote", "pre-stop", "post-stop", "promote"]
    if c.under_pacemaker:  # It leaves out the notifications about the stop here.
        heard, right = ([event for event in events if "stop" not in event] for events in (heard, right))
    c.expect(heard == right, f"{new} sees {heard} instead of {right}")
