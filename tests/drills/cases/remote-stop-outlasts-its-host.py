"""A stop that fails on a remote node is not forgotten because its host's daemon has crashed meanwhile.

Situation: db and web are stopping on r1 when the daemon of its host crashes. First the stop of web succeeds. In a
second round the stop of db fails, after it has removed the pid file. Another stop or a probe would then succeed.
Right result: web moves, and nobody is fenced. r1 is fenced before db starts elsewhere.
Rules: REMOTE-30, NODE-54.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
REMOTES = 1
SECONDS = 50
CANNOT_BEAR = {"crash": "it would be the third one, which gets a node fenced"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=5s
primitive db ocf:drill:Trace op monitor interval=5s
location r1-host r1 inf: n2
location web-home web 100: r1
location db-home db 100: r1
op_defaults timeout=90s
"""


def crash_during_stop(c, service, ending):
    c.hold("r1", service, "stop")
    c.run("n1", f"crm_resource --resource {service} --move --node n1")
    c.wait(f"r1 {service} stop begins", f"{service} does not stop")
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.release("r1", service, "stop")
    c.wait(f"r1 {service} stop {ending}", f"the stop of {service} does not end")


def steps(c):
    c.start(web="r1", db="r1")
    crash_during_stop(c, "web", "done")
    c.start_daemon("n2")
    c.wait_running("web", "n1")
    c.settle()
    c.expect(c.where("db") == ["r1"] and not c.seen("r1 db stop begins"), "db is disturbed")

    c.may_fence("r1")
    c.make_fail("r1", "db", "stop")
    crash_during_stop(c, "db", "fails")
    c.file("r1", "db.state").unlink()
    if "pengine" in c.run("r1", "/srv/remoted --version"):  # Pacemaker's daemon remembers no failed stop
        c.make_work("r1", "db", "stop")
    c.start_daemon("n2")
    c.wait_running("db", "n1")
    c.expect(c.seen("n. fence power reboot r1 done"), "db starts elsewhere, although r1 is not fenced")
