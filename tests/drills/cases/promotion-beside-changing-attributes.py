"""Attributes that change all the time don't keep a replica from being promoted.

Situation: each notification of db takes two seconds. A script on n3 records its load twice a second, in an attribute
that no rule reads. The primary is banned from its node.
Right result: another instance is promoted.
Rules: EXEC-38.
"""

NOT_UNDER_PACEMAKER = "each change of an attribute interrupts Pacemaker's transition"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Notified op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
clone dbs db meta promotable=true notify=true
location primary dbs role=Promoted 100: n1
"""
AGENTS = {
    "Notified": """#!/bin/sh
case $1 in
start) crm_attribute --promotion --update 10 ;;
notify) [ ! -e /srv/slow ] || sleep 2 ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}
RECORDER = """for load in $(seq 200); do
    attrd_updater --name load --update "$load"
    [ $((load % 3)) != 0 ] || crm_attribute --node n3 --name peak --update "$load"
    sleep 0.5
done"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.write("slow", "")
    c.write("recorder", RECORDER)
    c.launch("n3", "recorder", "sh /srv/recorder")
    c.admin("n2", "node standby n1")
    c.wait("n[23] db promote done", "no replica is promoted", within=45)
