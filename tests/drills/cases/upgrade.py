"""A cluster of the last release is upgraded node by node, with its services running.

Situation: each node in turn leaves in order, and comes back with the new daemon. Then all machines are
installed again with the release, and are upgraded in maintenance mode. Each time the last node first comes back with
the released daemon, so that it also meets a new coordinator.
Right result: nobody is fenced. In maintenance mode no service is touched, not even one with a mark in HA_RSCTMP.
Each mixed cluster recovers a failed service on each node, and takes a change from each node.
Rules: NODE-9 (a node that leaves stops its services), NODE-36 (but not in maintenance),
NODE-37 (a new daemon takes over what runs).
"""

import shutil

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
SECONDS = 120
CONFIG = """
node 1: n1 attributes master-db=10
node 2: n2 attributes master-db=20
node 3: n3 attributes master-db=5
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Marked op monitor interval=3s
location web-home web 100: n2
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true
primitive cache ocf:drill:Trace op monitor interval=2s
clone caches cache
"""
# Dummy, which keeps its mark in HA_RSCTMP, with its starts and stops in the trace.
AGENTS = {
    "Marked": """#!/bin/sh
case $1 in start | stop) /usr/lib/ocf/resource.d/drill/Trace "$1" ;; esac
exec /usr/lib/ocf/resource.d/heartbeat/Dummy "$1"
"""
}


def wait_whole(c):
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
    c.wait_running("db", *c.nodes)
    c.wait_running("cache", *c.nodes)
    c.wait(lambda: c.run("n2", "cat /run/drill/db.state || true") == "promoted", "db is not promoted on n2")


def by_leaving(c, node, released):
    c.stop_daemon(node)
    c.expect(all(node not in c.where(service) for service in ("web", "db")), f"{node} leaves services running")
    c.wait(lambda: c.where("web"), f"web does not run while {node} is away")
    c.start_daemon(node, released=released)
    wait_whole(c)
    c.settle()


def in_maintenance(c, node, released):
    c.forbid("n. (web|db|cache) (start|stop|promote|demote) begins", f"the restart of {node} disturbs a service")
    c.admin(node, "configure property maintenance-mode=true")
    c.watch(2)
    c.stop_daemon(node)
    c.start_daemon(node, released=released)
    c.wait_online(*c.nodes)
    c.wait(f"{node} cache probe done", f"{node} is not probed")
    c.admin(node, "configure property maintenance-mode=false")
    c.settle()


def use(c, value):
    for node in c.nodes:
        c.crash(node, "cache")
        c.run(node, f"crm_attribute --node {node} --name step --update {value}")
    c.wait_running("cache", *c.nodes)
    for node in c.nodes:
        steps = [pair.get("value") for pair in c.cib(node).findall("configuration/nodes//nvpair[@name='step']")]
        c.expect(steps == [value] * 3, f"{node} has the changes {steps} instead of {value} from each node")


def steps(c):
    for restart in (by_leaving, in_maintenance):
        c.boot(*c.nodes)
        c.start_daemon(*c.nodes, released=True)
        wait_whole(c)
        c.settle()
        for number, (node, released) in enumerate([("n1", False), ("n2", False), ("n3", True), ("n3", False)]):
            c.mark()
            c.forbid("n. daemon ends [^0].*", "a daemon exits with an error")
            restart(c, node, released)
            c.mark()
            use(c, str(number))
        c.mark()
        c.admin("n1", "resource move web n1")
        c.wait_running("web", "n1")
        c.power_off(*c.nodes)
        for node in c.nodes:
            shutil.rmtree(f"/srv/{node}/lib/pengine")
