"""Slow system disks don't fail the monitors that record something, and an administrator can still act.

Situation: as SAP HANA's agent does, the monitors of six databases keep a time stamp in a permanent node attribute. The
nodes are virtual machines on one datastore. A backup makes each sync there take 2.5 seconds, for a minute or more. In
the middle of that, an administrator moves web.
Right result: no database is stopped. The command succeeds within 30 seconds, and web moves.
Rules: EXEC-38, EXEC-39, NODE-60.
"""

import time

NEEDS = ["gcc"]
SECONDS = 100
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
rsc_defaults resource-stickiness=10
""" + "".join(f"primitive db{number} ocf:drill:Stamping op monitor interval=10s timeout=30s\n" for number in range(6))
AGENTS = {
    "Stamping": """#!/bin/sh
if [ "$1" = monitor ] && [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ]; then
    crm_attribute --lifetime forever --name "seen-$OCF_RESOURCE_INSTANCE" --update "$(date +%s)"
fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
SLOW = """
#include <sys/syscall.h>
#include <unistd.h>
static void slow(void) { if (!access("/srv/disks-are-slow", F_OK)) usleep(2500000); }
int fsync(int file) { slow(); return syscall(SYS_fsync, file); }
int fdatasync(int file) { slow(); return syscall(SYS_fdatasync, file); }
"""


def steps(c):
    c.boot(*c.nodes)
    c.write("slow.c", SLOW)
    c.run("n1", "gcc -shared -fPIC -o /srv/slow.so /srv/slow.c")
    c.start_daemon(*c.nodes, variables="LD_PRELOAD=/srv/slow.so")
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
    c.wait(lambda: all(c.where(f"db{number}") for number in range(6)), "the databases don't start")
    c.settle()
    c.mark()
    c.forbid("n. db. stop begins", "a healthy database is stopped")
    c.write("disks-are-slow", "")
    c.watch(45)
    began = time.monotonic()
    status, output = c.attempt("n1", "crm_resource --resource web --move --node n1")
    seconds = time.monotonic() - began
    c.expect(status == 0, f"the move is refused after {seconds:.0f} s: {output[:200]}")
    c.expect(seconds < 30, f"the command takes {seconds:.0f} s")
    c.wait_running("web", "n1", within=30)
    c.watch(10)
