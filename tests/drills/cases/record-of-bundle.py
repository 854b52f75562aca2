"""The record counts the outages of a primary in a bundle.

Situation: db has two replicas in containers. The container of the replica is killed, then that of the primary.
Finally the bundle is stopped and started.
Right result: the first is no outage. The second is one of db, and the third one of both db and the bundle.
Rules: NODE-100 (the record).
"""

import json

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
NODES = 2
BUNDLES = True
SECONDS = 90
AGENTS = {
    "Scored": """#!/bin/sh
[ "$1" != start ] || crm_attribute --promotion --update 10 || exit 1
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
op_defaults timeout=60s
"""
BUNDLE = """
<bundle id="box">
  <podman image="localhost/drill" replicas="2" promoted-max="1" network="host" run-command="/srv/remoted"/>
  <network control-port="3123"/>
  <storage>
    <storage-mapping id="box-usr" source-dir="/usr" target-dir="/usr" options="ro"/>
    <storage-mapping id="box-srv" source-dir="/srv" target-dir="/srv"/>
    <storage-mapping id="box-run" source-dir="/run/drill" target-dir="/run/drill"/>
  </storage>
  <primitive id="db" class="ocf" provider="drill" type="Scored">
    <operations>
      <op id="db-promoted" name="monitor" interval="3s" role="Promoted"/>
      <op id="db-unpromoted" name="monitor" interval="4s" role="Unpromoted"/>
    </operations>
  </primitive>
</bundle>
"""


def downtime(c):
    return json.loads(c.run("n1", "pengine history --downtime --output-as json"))["services"]


def kill_container(c, node):
    c.mark()
    c.run(node, "podman kill $(podman ps --quiet)")
    c.crash(node, "db")
    c.wait(f"{node} db start done", "the container is not restarted", within=150)
    c.settle()


def steps(c):
    c.start()
    c.add_bundle(BUNDLE)
    c.wait("n. db promote done", "db is not promoted", within=150)
    c.wait_running("db", "n1", "n2", within=150)
    c.settle()
    primary = c.seen("(?P<part>n.) db promote done")[-1]
    kill_container(c, next(node for node in c.nodes if node != primary))
    c.expect(not downtime(c), f"the loss of a replica is an outage: {downtime(c)}")
    kill_container(c, primary)
    c.wait("n. db promote done", "db is not promoted again")
    c.settle()
    found = [(row["service"], row["outages"], row["is_down"], row["after_failures_ms"] > 0) for row in downtime(c)]
    c.expect(found == [("db", 1, False, True)], f"the loss of the primary is not one outage: {downtime(c)}")
    c.run("n1", "pengine resource stop box --wait")
    c.run("n1", "pengine resource start box --wait")
    c.settle()
    found = [(row["service"], row["outages"], row["is_down"]) for row in downtime(c)]
    c.expect(found == [("box", 1, False), ("db", 2, False)], f"the stop is not one outage: {downtime(c)}")
