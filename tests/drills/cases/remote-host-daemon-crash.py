"""A crash of the daemon that has the connections interrupts nothing on remote nodes, guests and bundles.

Situation: n2 runs the connection of r1, the guest g1 and a container. Its daemon is killed, and restarted at once.
Right result: nobody is fenced, and nothing stops or starts. Once n2 is back, the status calls nothing lost,
failed or stopped. All three services are monitored again.
Rules: REMOTE-23 (a probe connects again), REMOTE-31.
"""

import json

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
REMOTES, GUESTS, BUNDLES = 1, 1, True
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive vm ocf:drill:Guest params name=g1 meta remote-node=g1 op monitor interval=5s
primitive web ocf:drill:Trace op monitor interval=3s
primitive inner ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
location inner-home inner 100: g1
location r1-host r1 100: n2
location vm-host vm 100: n2
op_defaults timeout=60s
"""
BUNDLE = """
<bundle id="box">
  <podman image="localhost/drill" replicas="1" network="host" run-command="/srv/remoted"/>
  <network control-port="3123"/>
  <storage>
    <storage-mapping id="box-usr" source-dir="/usr" target-dir="/usr" options="ro"/>
    <storage-mapping id="box-srv" source-dir="/srv" target-dir="/srv"/>
    <storage-mapping id="box-run" source-dir="/run/drill" target-dir="/run/drill"/>
  </storage>
  <primitive id="db" class="ocf" provider="drill" type="Trace">
    <operations><op id="db-monitor" name="monitor" interval="3s"/></operations>
  </primitive>
</bundle>
"""
POLL = "timeout 6 sh -c 'while pengine status --output-as=json; do :; done'"


def documents(text):
    """The complete ones of several indented JSON documents."""
    return [json.loads(document + "\n}") for document in text.split("\n}")[:-1]]


def untruths(status):
    """What a status says against healthy nodes and resources."""
    nodes = [node for node in status["nodes"] if node["unclean"] or not node["online"]]
    looks_stopped = [resource for resource in status["resources"] if not resource["node"] and not resource["pending"]]
    return nodes + looks_stopped + [resource for resource in status["resources"] if resource["failed"]]


def steps(c):
    c.start(web="r1", inner="g1")
    c.add_bundle(BUNDLE)
    c.admin("n1", "configure location box-host box inf: n2")
    c.wait_running("db", "n2", within=150)
    c.settle()

    c.mark()
    c.forbid(r"\w+ (web|inner|db|vm) (start|stop) begins", "a healthy service is interrupted")
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.start_daemon("n2")
    for status in documents(c.attempt("n1", POLL).output):
        if any(node["name"] == "n2" and node["online"] for node in status["nodes"]):
            c.expect(not untruths(status), f"the status is wrong about {untruths(status)}")
    c.wait_online("n1", "n2", "r1", "g1")
    c.settle()
    c.watch(5)

    c.mark()
    for node, service in (("r1", "web"), ("g1", "inner"), ("n2", "db")):
        c.crash(node, service)
        c.wait(f"{node} {service} start done", f"the crash of {service} is not noticed", within=30)
