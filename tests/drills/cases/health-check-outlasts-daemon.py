"""A check goes on through a crash of the daemon, a migration, and on a remote node.

Situation: web migrates to the coordinator, whose daemon crashes while the check still fails. Later the daemon crashes
while a monitor's check hangs. Then web migrates to a remote node, and stops answering there.
Right result: each migration ends only when the check passes, and the crashes restart nothing. The failed check on the
remote node restarts web.
Rules: EXEC-40, NODE-51.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
CANNOT_BEAR = {"crash": "it has as many crashes as a cluster waits for"}
NODES = 2
REMOTES = 1
SECONDS = 50
CHECK = "while [ -e /run/drill/hangs ]; do touch /run/drill/hung; sleep 1; done; test ! -e /run/drill/ill"
CONFIG = f"""
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=30s
primitive web ocf:drill:Trace op monitor interval=1s check-command="{CHECK}" meta allow-migrate=true
location web-home web 100: r1
op_defaults timeout=60s
"""


def arrive(c, node, meanwhile):
    c.mark()
    c.forbid(".. web start begins", "web is restarted")
    c.file(node, "ill").touch()
    c.admin("n1", f"resource move web {node}")
    c.wait(f"{node} web migrate_from done", f"web does not migrate to {node}")
    meanwhile()
    c.watch(3)
    c.expect(not c.seen(".. web stop begins"), "the migration ends before its check passes")
    c.file(node, "ill").unlink()
    c.wait(f"{node} web monitor done", "the migration does not end")
    c.settle()


def steps(c):
    c.start(web="r1")
    first = c.coordinator_first()[0]
    arrive(c, first, lambda: c.crash_daemon(first))
    c.file(first, "hangs").touch()
    c.wait(c.file(first, "hung").exists, "the check is not made")
    c.crash_daemon(first)
    c.file(first, "hangs").unlink()
    c.settle()
    arrive(c, "r1", lambda: None)

    c.mark()
    c.file("r1", "ill").touch()
    c.wait("r1 web stop done", "a failed check on a remote node is not noticed", within=15)
    c.file("r1", "ill").unlink()
    c.wait("r1 web start done", "web is not restarted")
