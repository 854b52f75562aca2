"""A replica on a remote node stays where it is when another replica fails, and when its connections lose their host.

Situation: a bundle has one replica on n1 and one on r1. The container on n1 is killed. Later the node with the
connection of r1 loses power.
Right result: the killed container is restarted. The replica on r1 is never stopped or started, and r1 is not fenced.
Rules: REMOTE-30, REMOTE-54, REMOTE-59.
"""

from rig.cluster import IMAGE

REMOTES = 1
BUNDLES = True
SECONDS = 150
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=30s
location r1-host r1 100: n2
op_defaults timeout=90s
"""
BUNDLE = """
<bundle id="box">
  <meta_attributes id="box-meta"><nvpair id="box-role" name="target-role" value="Stopped"/></meta_attributes>
  <podman image="localhost/drill" replicas="2" network="host" run-command="/srv/remoted"/>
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


def steps(c):
    c.start()
    c.run("r1", IMAGE)
    c.add_bundle(BUNDLE)
    for node in ("n2", "n3"):
        ban = f'<rsc_location id="box-not-{node}" rsc="box" node="{node}" score="-INFINITY"/>'
        c.run("n1", f"cibadmin --create --scope constraints --xml-text '{ban}'")
    c.run("n1", """cibadmin --modify --xml-text '<nvpair id="box-role" name="target-role" value="Started"/>'""")
    c.wait_running("db", "n1", "r1", within=150)
    c.settle()
    container = c.run("r1", "podman ps --quiet")

    c.mark()
    c.forbid("r1 db (start|stop) begins", "the healthy replica is disturbed")
    c.run("n1", "podman kill $(podman ps --quiet)")
    c.crash("n1", "db")
    c.wait("n1 db start done", "the container is not restarted", within=120)
    c.settle()

    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait(lambda: c.host_of("r1") in ("n1", "n3"), "r1 is not connected again")
    c.watch(15)
    c.settle()
    c.expect(c.run("r1", "podman ps --quiet") == container, "the container on r1 is restarted")
