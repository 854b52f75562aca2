"""The real sbd with a mock disk. A drill that uses it needs `sbd` and `cc`, and has these AGENTS."""

from .cluster import Cluster

# sbd takes a file for its disk, which fails on a machine that has /run/disk-lost.
DISK = r"""
#define _GNU_SOURCE
#include <errno.h>
#include <linux/fs.h>
#include <sys/syscall.h>
#include <unistd.h>
int ioctl(int file, unsigned long what, int *value) {
    return what == BLKSSZGET ? (*value = 512, 0) : syscall(SYS_ioctl, file, what, value);
}
int io_submit(void *context, long count, void *requests) {
    return access("/run/disk-lost", F_OK) ? syscall(SYS_io_submit, context, count, requests) : -EIO;
}
"""
AGENTS = {
    "fence_pill": """#!/bin/sh
input=$(cat)
case "$* $input" in
*metadata*)
    echo '<resource-agent name="fence_pill"><parameters><parameter name="plug"/></parameters>'
    echo '<actions/></resource-agent>' ;;
*action=reboot* | *action=off*)
    node=$(echo "$input" | sed -n 's/^\\(nodename\\|plug\\|port\\)=//p' | head -n 1)
    LD_PRELOAD=/srv/disk.so sbd -R -d /srv/disk message "$node" reset ;;
esac
"""
}
SBD = "LD_PRELOAD=/srv/disk.so sbd -R -d /srv/disk"
# sbd has no watchdog here, and can't reboot. It exits where it would reset, and the trace then has "n1 sbd ends".
WATCH = """sh -c '
    [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger || exit
    export LD_PRELOAD=/srv/disk.so SBD_DEVICE=/srv/disk SBD_PACEMAKER=yes SBD_WATCHDOG_DEV=/dev/null
    export SBD_SYNC_RESOURCE_STARTUP=yes SBD_TIMEOUT_ACTION=noflush,reboot SBD_MOVE_TO_ROOT_CGROUP=no
    sbd -R -n $NODE -p /run/sbd.pid watch || exit
    while grep -qs "^State:.[^Z]" /proc/$(tr -d " " </run/sbd.pid)/status; do sleep 0.2; done'"""


def start(c: Cluster, watchdog_s: int, message_wait_s: int, *nodes: str) -> None:
    """Make the disk, and start sbd on machines that have booted."""
    c.write("disk.c", DISK)
    c.run(nodes[0], "cc -shared -fPIC -o /srv/disk.so /srv/disk.c && dd if=/dev/zero of=/srv/disk bs=1M count=2")
    c.run(nodes[0], f"{SBD} -1 {watchdog_s} -4 {message_wait_s} create")
    for node in nodes:
        c.run(node, f"{SBD} allocate {node}")
        c.launch(node, "sbd", f"env NODE={node} {WATCH}")
    for node in nodes:
        wait_for_start(c, node)


def wait_for_start(c: Cluster, node: str) -> None:
    c.wait(lambda: c.attempt(node, "test -s /run/sbd.pid").status == 0, f"sbd does not start on {node}")


def lose_disk(c: Cluster, node: str) -> None:
    c.run(node, "touch /run/disk-lost")
