"""A live migration to or from a remote node goes on after a crash of its host's daemon.

Situation: the daemon of n2 crashes while vm migrates from n1 to r1, and again during its slow migration back.
Right result: vm arrives both times without a cold start, and nobody is fenced.
Rules: NODE-54, EXEC-11.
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
location r1-host r1 inf: n2
primitive vm ocf:drill:Trace meta allow-migrate=true op monitor interval=0 timeout=5s op monitor interval=5s
location vm-home vm 100: n1
property cluster-delay=8s
op_defaults timeout=120s
"""


def crash_during_migration(c, source, target, seconds):
    c.mark()
    c.forbid(".. vm (start|stop) begins", "vm is restarted")
    c.hold(source, "vm", "migrate_to")
    c.run("n1", f"pengine resource move vm {target}")
    c.wait(f"{source} vm migrate_to begins", "vm does not migrate")
    c.crash_daemon("n2")
    c.watch(seconds)
    # A real guest runs on its target once migrate_to has ended.
    c.hold(target, "vm", "probe")
    c.release(source, "vm", "migrate_to")
    c.wait(f"{source} vm migrate_to done", "the migration does not end")
    c.plant(target, "vm")
    c.release(target, "vm", "probe")
    c.wait(f"{target} vm monitor done", f"vm is not monitored on {target}")
    c.settle()


def steps(c):
    c.start(vm="n1")
    c.settle()
    crash_during_migration(c, "n1", "r1", 3)
    crash_during_migration(c, "r1", "n1", 18)
