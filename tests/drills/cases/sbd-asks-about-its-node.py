"""sbd, with its shipped settings, gives up a node only if that is unhealthy.

Situation: sbd runs without disks on all nodes. It has no watchdog here, and can't reboot, so it exits where it would
reset. Only the sbd of n4 has SBD_SYNC_RESOURCE_STARTUP=no. The daemons of n1 and n4 shut down gracefully, and that of
n2 crashes and returns. Then n2 is cut off. Last, the daemon of n3 hangs.
Right result: sbd goes on through the shutdowns and the crash. It gives up n2 after the cut, and n3 when its daemon
hangs.
Rules: IPC-20 (sbd asks the daemon), IPC-21 (what counts as healthy), IPC-23 (a graceful shutdown), IPC-5 (a crash).
"""

NEEDS = ["sbd"]
NOT_UNDER_PACEMAKER = "sbd gives up a node at once whose Pacemaker has crashed"
NODES = 4
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
node 4: n4
property stonith-enabled=false
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web inf: n3
"""
SBD = """sh -c '
    [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger || exit
    export SBD_PACEMAKER=yes SBD_WATCHDOG_DEV=/dev/null SBD_WATCHDOG_TIMEOUT=${TIMEOUT:-10}
    export SBD_SYNC_RESOURCE_STARTUP=${SYNC:-yes}
    SBD_TIMEOUT_ACTION=noflush,reboot SBD_MOVE_TO_ROOT_CGROUP=no sbd -R -p /run/sbd.pid watch || exit
    while grep -qs "^State:.[^Z]" /proc/$(tr -d " " </run/sbd.pid)/status; do sleep 0.3; done'"""
# With a long timeout, sbd reads the CIB by itself only rarely.
SETTINGS = {"n1": "TIMEOUT=120", "n4": "SYNC=no"}
# sbd needs this long to give up.
PATIENCE = 22


def steps(c):
    c.boot(*c.nodes)
    for node in c.nodes:
        c.launch(node, "sbd", f"env {SETTINGS.get(node, '')} {SBD}")
    c.start_daemon(*c.nodes)
    c.wait_running("web", "n3")
    c.forbid("n. sbd ends.*", "sbd gives up a healthy node")
    c.watch(8)
    c.stop_daemon("n1")
    c.expect("has not taken note" not in c.read("n1/daemon.log"), "sbd misses the graceful shutdown of n1")
    c.stop_daemon("n4")
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.start_daemon("n2")
    c.watch(PATIENCE)
    c.start_daemon("n1", "n4")
    c.wait_online(*c.nodes)

    c.mark()
    c.forbid("n[134] sbd ends.*", "sbd gives up a healthy node")
    c.cut_link("n2")
    c.wait("n2 sbd ends.*", "sbd keeps a node without quorum")
    c.mark()
    c.signal("n3", "STOP")
    c.wait("n3 sbd ends.*", "sbd keeps a node whose daemon hangs")
