"""A lost node that can't be fenced holds up only what it may run.

Situation: n3 runs db and the primary of cache. It loses power, and so does its fence device. Then web crashes on n1,
and later n1 is put in standby.
Right result: web is restarted and moved. db starts only when the fencing has succeeded.
Rules: STON-51.
"""

NOT_UNDER_PACEMAKER = "Pacemaker starts nothing before the fencing"
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s
primitive address ocf:drill:Trace op monitor interval=2s
group site address web
primitive db ocf:drill:Trace op monitor interval=2s
primitive cache ocf:drill:Scored op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone caches cache meta promotable=true
location site-home site 100: n1
location db-home db 100: n3
location primary caches role=Promoted 100: n3
"""
AGENTS = {
    "Scored": """#!/bin/sh
[ "$1" != start ] || crm_attribute --promotion --update 10
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def steps(c):
    c.start(web="n1", db="n3")
    c.forbid("n. (db start|cache promote) begins", "a service is taken over although n3 may have it")
    c.may_fence("n3")
    c.set_device("power", "fails")
    c.power_off("n3")
    c.wait("n. fence power reboot n3 fails", "nobody tries to fence n3")
    c.crash("n1", "web")
    c.wait("n1 web start done", "web is not restarted")
    c.set_device("power", "hangs")
    c.admin("n2", "node standby n1")
    c.wait_running("web", "n2")
    c.mark()
    c.set_device("power", "works")
    c.wait_running("db", "n2", within=120)
