"""Nothing of the cluster uses a file system when an agent unmounts it, even if that agent signals nobody.

Situation: db has its log and its pid file on a file system whose agent tries to unmount it just once. When db fails for
the first time, the storage is well. Then reading there hangs, db fails again, and the group moves.
Right result: the first failure is explained by the log. The unmount succeeds, no other mount namespace keeps the file
system, and nobody is fenced.
Rules: EXEC-35, EXEC-36.
"""

NEEDS = ["gcc"]
NOT_UNDER_PACEMAKER = "Pacemaker collects no evidence"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive files ocf:drill:Mount
primitive db ocf:drill:Trace params logfile=/run/data/db.log pidfile=/run/data/db.pid \\
    op monitor interval=2s meta migration-threshold=2
group data files db
location data-home data 100: n2
location data-next data 50: n1
"""
AGENTS = {
    "Mount": """#!/bin/sh
case $1 in
start) mkdir -p /run/data && mount -t tmpfs -o mode=755 "data-of-$(cat /run/drill/name)" /run/data || exit 1 ;;
stop) umount /run/data && ! grep -qs "data-of-$(cat /run/drill/name)" /proc/[0-9]*/mountinfo || exit 1 ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
HANGING = """
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
ssize_t read(int file, void *buffer, size_t size) {
    char link[40], path[11] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (readlink(link, path, 10) > 0 && !strcmp(path, "/run/data/") && !access("/run/hangs", F_OK)) sleep(600);
    return syscall(SYS_read, file, buffer, size);
}
"""


def steps(c):
    c.boot(*c.nodes)
    c.write("hanging.c", HANGING)
    c.run("n1", "gcc -shared -fPIC -o /srv/hanging.so /srv/hanging.c")
    c.start_daemon(*c.nodes, variables="LD_PRELOAD=/srv/hanging.so")
    c.wait_online(*c.nodes)
    c.wait_running("db", "n2")
    c.settle()

    c.mark()
    # The line comes after the last successful monitor, because that one would make it an old line.
    c.hold("n2", "db", "monitor")
    c.watch(3)
    c.run("n2", "echo 'error: the table is corrupt' >>/run/data/db.log")
    c.crash("n2", "db")
    c.release("n2", "db", "monitor")
    c.wait(lambda: c.seen("n2 db start done"), "db is not restarted")
    c.wait(lambda: "the table is corrupt" in c.admin("n1", "explain db"), "the log does not explain the failure")
    c.settle()

    c.hold("n2", "db", "monitor")
    c.watch(3)
    c.run("n2", "echo 'error: no answer' >>/run/data/db.log; echo 1 >/run/data/db.pid; touch /run/hangs")
    c.crash("n2", "db")
    c.release("n2", "db", "monitor")
    c.wait_running("db", "n1")
    c.settle()

    # The watch for exits reads the pid file after the first monitor, and hangs there when the group is stopped.
    c.admin("n1", "resource stop db")
    c.wait_running("db")
    c.run("n1", "echo 1 >/run/data/db.pid; touch /run/hangs")
    c.admin("n1", "resource start db")
    c.wait_running("db", "n1")
    c.settle()
    c.admin("n1", "resource stop data")
    c.wait_running("files")
    c.settle()
