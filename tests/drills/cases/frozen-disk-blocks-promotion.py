"""A frozen disk on one node of two does not keep the other from becoming the primary.

Situation: the system disk of the primary freezes; the other node is the coordinator. An administrator adds a
constraint. Then the primary fails. As pgsql does, the promotion writes a permanent attribute.
Right result: the replica is promoted. The status names the frozen disk until it has caught up. When it freezes
again, its daemon can still shut down.
Rules: NODE-60.
"""

NEEDS = ["gcc"]
NODES = 2
SECONDS = 80
CANNOT_BEAR = {"slow-sync": "the drill replaces fsync itself"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Noting op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted \\
    meta migration-threshold=1
clone dbs db meta promotable=true
"""
AGENTS = {
    "Noting": """#!/bin/sh
[ "$1" != promote ] || crm_attribute --lifetime forever --name data-status --update latest || exit 1
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
# With this library, each sync waits while the machine has the file /run/drill/stalled.
STALL = """
#include <sys/syscall.h>
#include <unistd.h>
static void stall(void) { while (!access("/run/drill/stalled", F_OK)) usleep(200000); }
int fsync(int file) { stall(); return syscall(SYS_fsync, file); }
int fdatasync(int file) { stall(); return syscall(SYS_fdatasync, file); }
"""


def start(c):
    c.boot(*c.nodes)
    c.write("stall.c", STALL)
    c.run("n1", "gcc -shared -fPIC -o /srv/stall.so /srv/stall.c")
    c.start_daemon(*c.nodes, variables="LD_PRELOAD=/srv/stall.so")
    c.wait_online(*c.nodes)


def steps(c):
    start(c)
    c.wait_running("db", "n1", "n2")
    healthy, frozen = c.coordinator_first()
    for node, score in ((frozen, 1000), (healthy, 100)):
        c.run(healthy, f"crm_attribute --node {node} --lifetime reboot --name master-db --update {score}")
    c.wait(f"{frozen} db promote done", "db is not promoted")
    c.settle()
    c.mark()
    c.forbid(f"{healthy} db stop begins", "the healthy replica is stopped, too")
    c.file(frozen, "stalled").touch()
    c.launch(healthy, "change", f"crm_resource --resource power --ban --node {frozen}")
    c.watch(3)
    c.crash(frozen, "db")
    c.wait(f"{healthy} db promote done", "the replica is not promoted")
    if c.under_pacemaker:  # Pacemaker doesn't watch its disks.
        return

    def is_named():
        return f"{frozen} can't save the configuration" in c.attempt(healthy, "pengine status").output

    c.wait(is_named, "the status does not name the frozen disk")
    c.file(frozen, "stalled").unlink()
    c.wait(lambda: not is_named(), "the status still names a disk that works")
    c.file(frozen, "stalled").touch()
    c.run(healthy, f"crm_resource --resource power --clear --node {frozen}")
    c.stop_daemon(frozen)
