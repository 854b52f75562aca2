"""The failures and chores that a scenario goes through. Each step also undoes the harm that it has done."""

import contextlib
import random
import time
from collections.abc import Callable, Iterator

from common import Failure

from .cluster import PACEMAKER, PATIENCE_S, PENGINED, RESTART_TIMEOUT_S, WATCHDOG_TIMEOUT_S, Cluster, on_each
from .machine import Machine
from .site import NETWORKS, STORAGE_NETWORK

ISCSI_TARGET = "iqn.2003-01.org.example:shared"
ISCSI_PORTAL = f"{NETWORKS[STORAGE_NETWORK]}.3"
ISCSI_DISK = f"/dev/disk/by-path/ip-{ISCSI_PORTAL}:3260-iscsi-{ISCSI_TARGET}-lun-0"
DRBD_HAS_BANNED = "cibadmin --query --scope constraints | grep -q drbd-fence-by-handler"

# A step may return a remark for the report.
Step = Callable[[Cluster], str | None]
STEPS: dict[str, Step] = {}


def step(function: Step) -> Step:
    STEPS[function.__name__.replace("_", "-")] = function
    return function


def serving_node(cluster: Cluster) -> Machine:
    """The node whose loss hurts most: the one with the file system, or the DC if several have it."""
    nodes = [node for node in cluster.nodes if node.holds("grep -q ' /srv/shared ' /proc/mounts")]
    if not nodes:
        raise Failure("no node has mounted the file system")
    if len(nodes) == 1:
        return nodes[0]
    answer = cluster.alice.run("crmadmin --dc_lookup")
    return next((node for node in nodes if node.name in answer), nodes[0])


def wait_for_service_without(cluster: Cluster, node: Machine) -> None:
    cluster.wait_for_writes([machine for machine in cluster.machines if machine != node])


def prepare_gfs2_for_loss(cluster: Cluster, victim: Machine) -> None:
    # If GFS2 asks for a lock just as DLM drops the lost node, Linux 6.12 withdraws the file system. The update of the
    # free space takes a lock every 30 seconds, so it is paused. The longer interval begins after the next update.
    cluster.everywhere("echo 3600 | tee /sys/fs/gfs2/*/tune/statfs_quantum; sleep 31")
    # Another node that happens to hold the file's locks could write on, although DLM is blocked.
    victim.run("exec 9>>/srv/shared/records; flock 9; sleep infinity &>/dev/null &")


def lose(cluster: Cluster, victim: Machine, harm: Callable[[], object]) -> None:
    """Harm a node so that it must go down. Switch it on again once the service runs without it."""
    if victim.run("sed -n '/ gfs2 /p' /proc/mounts"):
        prepare_gfs2_for_loss(cluster, victim)
    cluster.doomed.add(victim)
    harm()
    cluster.wait(lambda: not victim.is_on(), f"{victim.name} stays on")
    wait_for_service_without(cluster, victim)
    victim.mend()
    victim.on()


def signal_daemon(cluster: Cluster, node: Machine, signal: str) -> None:
    # Pacemaker consists of several daemons.
    node.run(f"kill -{signal} $(pgrep '^{cluster.manager}')")


@step
def power_loss(cluster: Cluster) -> None:
    victim = serving_node(cluster)
    lose(cluster, victim, victim.off)


@step
def split(cluster: Cluster) -> None:
    lose(cluster, cluster.bob, cluster.bob.cut)


@step
def reboot(cluster: Cluster) -> None:
    victim, began = serving_node(cluster), time.time()
    lose(cluster, victim, lambda: victim.attempt("systemctl reboot --no-block"))
    if not any("Reached target reboot.target" in line for _, line in cluster.site.read(victim.name, began)):
        raise Failure(f"{victim.name} was reset before it had shut down")


@step
def frozen_daemon(cluster: Cluster) -> None:
    victim = serving_node(cluster)
    lose(cluster, victim, lambda: signal_daemon(cluster, victim, "STOP"))


@step
def crashed_daemon(cluster: Cluster) -> None:
    """pengined comes back before its node is fenced. Pacemaker doesn't promise that."""
    cluster.alice.run(f"crm_attribute --name daemon-restart-timeout --update {RESTART_TIMEOUT_S}s")
    signal_daemon(cluster, serving_node(cluster), "KILL")
    cluster.sleep(WATCHDOG_TIMEOUT_S + 10)


@step
def restart_daemon(cluster: Cluster) -> None:
    serving_node(cluster).run("pengine cluster restart-daemon")
    cluster.sleep(WATCHDOG_TIMEOUT_S + 10)


@step
def graceful_stop(cluster: Cluster) -> None:
    """No watchdog may reset a node whose manager has stopped in order."""
    node = serving_node(cluster)
    node.run(f"systemctl stop {cluster.manager}")
    cluster.sleep(2 * WATCHDOG_TIMEOUT_S)
    wait_for_service_without(cluster, node)
    node.run(f"systemctl start {cluster.manager}")


@step
def lost_quorum(cluster: Cluster) -> None:
    """With pengined's own watchdog, a node that stops its resources in time is not reset."""
    cluster.bob.cut()
    wait_for_service_without(cluster, cluster.bob)
    cluster.bob.run("! grep ' /srv/shared ' /proc/mounts")
    cluster.bob.mend()


@step
def standby(cluster: Cluster) -> None:
    node = serving_node(cluster)
    node.run(f"crm_attribute --node {node.name} --name standby --update on")
    cluster.wait_for(node, "! grep ' /srv/shared ' /proc/mounts && ! pidof dlm_controld")
    wait_for_service_without(cluster, node)
    node.run(f"crm_attribute --node {node.name} --name standby --delete")


@step
def cut_replication(cluster: Cluster) -> None:
    primary = serving_node(cluster)
    primary.cut(STORAGE_NETWORK)
    cluster.wait_for(primary, "! grep cs:Connected /proc/drbd")
    cluster.wait_for_writes(cluster.machines)
    primary.run(DRBD_HAS_BANNED)
    primary.mend(STORAGE_NETWORK)


@step
def lone_primary_loss(cluster: Cluster) -> None:
    """The replica has missed writes, so it must not take over."""
    primary, began = serving_node(cluster), time.time()
    primary.cut(STORAGE_NETWORK)
    cluster.wait_for(primary, "! grep cs:Connected /proc/drbd")
    cluster.wait_for_writes(cluster.machines)
    cluster.doomed.add(primary)
    primary.off()
    cluster.wait(lambda: cluster.fenced(began), f"{primary.name} is not fenced")
    cluster.sleep(20)
    cluster.others(primary)[0].run("grep ro:Secondary/ /proc/drbd")
    primary.mend(STORAGE_NETWORK)
    primary.on()


@step
def lost_sbd_disk(cluster: Cluster) -> None:
    """sbd must leave a node alone that is healthy and has quorum."""
    began = time.time()
    for node in cluster.nodes:
        node.set_disk("sbd", works=False)
    cluster.sleep(3 * WATCHDOG_TIMEOUT_S)
    for node in cluster.nodes:
        node.set_disk("sbd", works=True)
        if not any("Majority of devices lost" in line for _, line in cluster.site.read(node.name, began)):
            raise Failure(f"sbd on {node.name} has not noticed that its disk is gone")
    # sbd tries a lost disk again only after a while, and until then the node would miss a request to reset itself.
    for node in cluster.nodes:
        cluster.wait_for(node, "pgrep --full '^sbd: watcher: /dev.* slot'")


@step
def unit_order(cluster: Cluster) -> None:
    """Check the order in which a node has stopped its units at its reboot, and in which it has started them again."""
    titles = {"sbd": "sbd.service", "corosync": "corosync.service", "manager": f"{cluster.manager}.service"}

    def position(journal: list[str], verb: str, unit: str) -> int:
        found = [index for index, line in enumerate(journal) if f"systemd[1]: {verb} {titles[unit]}" in line]
        if not found:
            raise Failure(f"the journal of bob lacks '{verb} {titles[unit]}'")
        return found[-1]

    journal = cluster.bob.run("journalctl --boot=-1 _PID=1 --grep 'sbd|corosync|pacemaker|pengined'").splitlines()
    for unit in ("sbd", "corosync"):
        if position(journal, "Stopping", unit) < position(journal, "Stopped", "manager"):
            raise Failure(f"{unit} stops before {cluster.manager} has stopped")
    journal = cluster.bob.run("journalctl --boot=0 _PID=1 --grep 'sbd|corosync|pacemaker|pengined'").splitlines()
    for unit in ("sbd", "corosync"):
        if position(journal, "Starting", "manager") < position(journal, "Started", unit):
            raise Failure(f"{cluster.manager} starts before {unit} has started")
    cluster.everywhere("! journalctl --boot=0 _PID=1 --grep 'ordering cycle'")


@step
def split_with_reservations(cluster: Cluster) -> None:
    """The loser stays on and still reaches the disk, but the disk refuses its writes."""
    bob = cluster.bob
    # The file system ends before this block.
    write = f"dd if=/dev/zero of={ISCSI_DISK} bs=4k count=1 seek=500M oflag=direct,seek_bytes"
    bob.run(write)
    bob.cut()
    wait_for_service_without(cluster, bob)
    if bob.holds(write):
        raise Failure("bob can still write to the disk")
    # That is the text for a reservation conflict. The first command after the fencing may fail with another.
    bob.run(f"{write} 2>&1 | grep 'Invalid exchange'")
    bob.off()
    bob.mend()
    bob.on()


@step
def forgotten_fencing(cluster: Cluster) -> None:
    """Only the disk knows that bob was fenced. After the next join, bob is unfenced and mounts anew (STON-36)."""
    alice, bob = cluster.alice, cluster.bob
    alice.run(f"fence_scsi --action off --plug bob --devices {ISCSI_DISK}")
    cluster.wait_for(bob, "! touch /srv/shared/probe")
    alice.run("systemctl restart pengined")
    cluster.wait_for_writes([bob])


@contextlib.contextmanager
def undisturbed(cluster: Cluster) -> Iterator[None]:
    """Check that the file system stays mounted, and that a script on bob can set attributes all the time."""

    def wait_for_attributes() -> None:
        now = time.time()
        cluster.wait(lambda: len(cluster.attributes(now)) >= 4, "crm_attribute hangs")

    # The agent Filesystem would have to kill this process for an unmount.
    witness = "systemd-run --unit witness --working-directory /srv/shared sleep infinity"
    mounters = [node for node in cluster.nodes if node.holds(f"mountpoint /srv/shared && {witness}")]
    began = time.time()
    cluster.bob.run("systemctl start recorder")
    wait_for_attributes()
    yield
    wait_for_attributes()
    cluster.bob.run("systemctl stop recorder")
    cluster.wait_until_idle()
    for node in mounters:
        node.run("systemctl is-active witness; systemctl stop witness")
    if failed := [name for outcome, name in cluster.attributes(began) if outcome == "failed"]:
        raise Failure(f"{len(failed)} calls of crm_attribute have failed: {failed[:5]}")


def switch_manager(cluster: Cluster, node: Machine, command: str, manager: str) -> str:
    with undisturbed(cluster):
        node.run(f"pengine cluster {command}", 4 * PATIENCE_S)
        cluster.manager = manager
    cluster.everywhere(f"systemctl is-active {manager}; sync")
    return f"{cluster.verify_attributes()} attributes kept"


@step
def adopt(cluster: Cluster) -> str:
    return switch_manager(cluster, cluster.alice, "adopt", PENGINED)


@step
def hand_back(cluster: Cluster) -> str:
    return switch_manager(cluster, cluster.bob, "hand-back", PACEMAKER)


@step
def blackout(cluster: Cluster) -> str:
    """All nodes change the configuration, and lose their power just after a change was acknowledged."""
    began, count = time.time(), random.randint(2, 8)
    cluster.everywhere("systemctl start recorder")
    cluster.wait(
        lambda: sum(lifetime == "forever" for lifetime, _ in cluster.attributes(began)) >= count,
        "the nodes can't set attributes",
        pause=0.01,
    )
    on_each(cluster.nodes, Machine.off)
    on_each(cluster.nodes, Machine.on)
    cluster.wait_for_nodes()
    kept = cluster.verify_attributes()
    for node in cluster.nodes if cluster.manager == PENGINED else []:
        if errors := node.run("pengine history 2>&1 >/dev/null"):
            raise Failure(f"'pengine history' complains on {node.name}: {errors}")
    return f"{kept} attributes kept"


@step
def console_login(cluster: Cluster) -> None:
    """System accounts log in through PAM, with the console's own unit."""
    alice = cluster.alice
    alice.run(
        """
        for user in member stranger locked expired; do useradd $user; echo $user:secret-$user; done | chpasswd
        for user in member locked expired; do usermod --append --groups haclient $user; done
        usermod --lock locked
        usermod --expiredate 1 expired
        echo 'PENGINE_CONSOLE_OPTIONS=--group haclient' >/etc/default/pengine-console
        systemctl start pengine-console
        """
    )
    cluster.wait_for(alice, "curl --silent http://127.0.0.1:7630/login")
    attempts = [("member", "wrong", "401"), ("member", "secret-member", "200")]
    attempts += [(user, f"secret-{user}", "401") for user in ("stranger", "locked", "expired")]
    for user, password, expected in attempts:
        if (status := alice.run(f"log-in {user} {password}")) != expected:
            raise Failure(f"{user} with the password {password} gets the status {status}")
