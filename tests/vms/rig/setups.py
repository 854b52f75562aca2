"""Builds the clusters of the scenarios. Where the guide for shared storage has the commands, they come from there."""

from collections.abc import Sequence

from common import CHECKOUT, guide_blocks

from .cluster import ENABLE, PACEMAKER, POWER_SWITCHES, WATCHDOG_TIMEOUT_S, Cluster, on_each
from .machine import DISK, Machine
from .steps import ISCSI_DISK, ISCSI_PORTAL, ISCSI_TARGET

GUIDE = "shared-storage"
# Agents are slow under emulation.
TIMEOUTS = "op_defaults timeout=120s\n"
MONITOR = "op monitor interval=30s timeout=120s"


def follow(cluster: Cluster, block: str, machines: Sequence[Machine], disk: str = "shared") -> None:
    """Run a block of the guide's commands."""
    commands = cluster.translate(block).replace("/dev/disk/by-id/DISK", DISK + disk)
    on_each(machines, lambda machine: machine.run(commands))


def copy_example(node: Machine, name: str, addition: str = "") -> None:
    text = (CHECKOUT / "docs/examples" / name).read_text().replace("/dev/disk/by-id/DISK", f"{DISK}shared")
    node.put(f"/root/{name}", text + addition)


def start_clients(cluster: Cluster) -> None:
    cluster.mounter().run("touch /srv/shared/records")
    cluster.everywhere(f"systemctl start writer; {ENABLE} writer")


def mount(device: str, kind: str) -> str:
    parameters = f"device={device} directory=/srv/shared fstype={kind}"
    return f"primitive files ocf:heartbeat:Filesystem params {parameters} {MONITOR}"


def serve_ext4(cluster: Cluster, fencing: str, device: str = f"{DISK}shared") -> None:
    """A file system that only fencing protects. It prefers bob, who loses each split."""
    cluster.alice.run(f"mkfs.ext4 -q {device} 64M")
    cluster.configure(f"{fencing}\n{TIMEOUTS}{mount(device, 'ext4')}\nlocation on-bob files 1000: bob")
    start_clients(cluster)


def enable_sbd(cluster: Cluster, settings: str = "") -> None:
    """All other settings stay as Debian ships them."""
    timeout = f"s/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT={WATCHDOG_TIMEOUT_S}/"
    cluster.everywhere(f"sed -i '{timeout}' /etc/default/sbd; echo '{settings}' >>/etc/default/sbd; {ENABLE} sbd")
    # At boot, sbd waits for the modules that are listed there, but not for udev.
    cluster.everywhere("echo i6300esb >/etc/modules-load.d/watchdog.conf")


def enable_sbd_with_disk(cluster: Cluster) -> str:
    """Return the configuration of the fencing. If the nodes fence each other, alice wins."""
    # This is shorter than we advise, so that only an sbd which is told at once resets its node in time.
    message_wait = WATCHDOG_TIMEOUT_S + 5
    cluster.alice.run(f"sbd -d {DISK}sbd -1 {WATCHDOG_TIMEOUT_S} -4 {message_wait} create")
    enable_sbd(cluster, f"SBD_DEVICE={DISK}sbd")
    parameters = f'devices={DISK}sbd power_timeout={2 * message_wait} pcmk_delay_base="alice:40s;bob:0s"'
    return f"property stonith-timeout=200s\nprimitive poison stonith:fence_sbd params {parameters}\n"


def set_up_drbd(cluster: Cluster, fencing: str) -> None:
    describe, create, stop, load = guide_blocks(GUIDE, "DRBD")
    # DRBD would take a slow peer for dead after half a second.
    patience = "global { usage-count no; } common { net { ping-timeout 50; timeout 90; } }"
    cluster.everywhere(f"echo '{patience}' >/etc/drbd.d/global_common.conf")
    follow(cluster, describe, cluster.nodes, "local")
    follow(cluster, create, [cluster.alice])
    follow(cluster, stop, cluster.nodes)
    cluster.start()
    copy_example(cluster.alice, "drbd.crm", fencing + TIMEOUTS)
    follow(cluster, load, [cluster.alice])


def drbd_nfs(cluster: Cluster) -> None:
    install, load, mount_export = guide_blocks(GUIDE, "An NFS server on DRBD")
    set_up_drbd(cluster, POWER_SWITCHES)
    follow(cluster, install, cluster.nodes)
    primary, client = cluster.mounter(), cluster.carol
    copy_example(primary, "nfs.crm")
    follow(cluster, load, [primary])
    cluster.wait_for(client, "ping -c 1 -W 2 192.0.2.100")
    follow(cluster, mount_export, [client])
    client.run("touch /srv/shared/records; systemctl start writer")


def drbd_sbd(cluster: Cluster) -> None:
    set_up_drbd(cluster, enable_sbd_with_disk(cluster))
    start_clients(cluster)


def repair_dlm_stonith(cluster: Cluster) -> None:
    """Debian 13's helper loads a version of Pacemaker's library that Debian lacks, so DLM would never recover."""
    cluster.everywhere("ln -s libstonithd.so.56 /usr/lib/x86_64-linux-gnu/libstonithd.so.26")


def gfs2_as_shipped(cluster: Cluster) -> None:
    install, create = guide_blocks(GUIDE, "GFS2")
    follow(cluster, install, cluster.nodes)
    cluster.start()
    copy_example(cluster.alice, "gfs2.crm", POWER_SWITCHES + TIMEOUTS)
    follow(cluster, create, [cluster.alice])
    start_clients(cluster)


def gfs2(cluster: Cluster) -> None:
    if cluster.manager == PACEMAKER:
        repair_dlm_stonith(cluster)
    gfs2_as_shipped(cluster)


def gfs2_lvm(cluster: Cluster) -> None:
    if cluster.manager == PACEMAKER:
        repair_dlm_stonith(cluster)
    agent = "ocf:pacemaker:controld" if cluster.manager == PACEMAKER else "ocf:pengine:Dlm"
    cluster.everywhere("sed -i 's/# use_lvmlockd = 0/use_lvmlockd = 1/' /etc/lvm/lvm.conf")
    cluster.start()
    cluster.configure(
        f"""{POWER_SWITCHES}{TIMEOUTS}
        property no-quorum-policy=freeze
        primitive dlm {agent} {MONITOR} on-fail=fence
        primitive lvmlockd ocf:heartbeat:lvmlockd {MONITOR}
        group locks dlm lvmlockd
        clone all-locks locks meta interleave=true
        """
    )
    cluster.wait_until_idle()
    cluster.alice.run(
        f"""
        vgcreate --shared group {DISK}shared
        lvcreate --yes --activate sy --size 400M --name volume group
        mkfs.gfs2 -O -q -p lock_dlm -t web:shared -j 2 /dev/group/volume
        """
    )
    volume = "vgname=group lvname=volume vg_access_mode=lvmlockd activation_mode=shared"
    cluster.configure(
        f"""
        primitive volume ocf:heartbeat:LVM-activate params {volume} {MONITOR}
        {mount("/dev/group/volume", "gfs2")}
        group storage volume files
        clone everywhere storage meta interleave=true
        order locks-first Mandatory: all-locks everywhere
        colocation with-locks inf: everywhere all-locks
        """
    )
    start_clients(cluster)


def sbd(cluster: Cluster) -> None:
    fencing = enable_sbd_with_disk(cluster)
    cluster.start()
    serve_ext4(cluster, fencing)


def sbd_diskless(cluster: Cluster) -> None:
    enable_sbd(cluster)
    cluster.start()
    serve_ext4(cluster, f"property stonith-watchdog-timeout={2 * WATCHDOG_TIMEOUT_S}s stonith-timeout=120s")


def watchdog(cluster: Cluster) -> None:
    cluster.everywhere("echo 'PENGINED_OPTIONS=--watchdog /dev/watchdog0' >/etc/default/pengined")
    cluster.start("auto_tie_breaker: 1")
    serve_ext4(cluster, "property fencing-watchdog-timeout=-1")


def scsi(cluster: Cluster) -> None:
    cluster.carol.run(f"serve-iscsi {ISCSI_TARGET} {DISK}shared {ISCSI_PORTAL}")
    # Both managers start after this target.
    drop_ins = "/etc/systemd/system/resource-agents-deps.target.d"
    cluster.everywhere(
        f"""
        echo InitiatorName=iqn.2003-01.org.example:$HOSTNAME >/etc/iscsi/initiatorname.iscsi
        mkdir {drop_ins}
        printf '[Unit]\\nWants=open-iscsi.service\\nAfter=open-iscsi.service\\n' >{drop_ins}/iscsi.conf
        sed -i 's/^node.startup = manual/node.startup = automatic/' /etc/iscsi/iscsid.conf
        {ENABLE} iscsid
        systemctl start iscsid
        iscsiadm --mode discovery --type sendtargets --portal {ISCSI_PORTAL} --login
        udevadm wait {ISCSI_DISK}
        """
    )
    cluster.start()
    parameters = f'devices="{ISCSI_DISK}" pcmk_host_list="alice bob" pcmk_reboot_action=off'
    parameters += ' pcmk_delay_base="alice:40s;bob:0s"'
    device = f"primitive reservations stonith:fence_scsi params {parameters} meta provides=unfencing"
    serve_ext4(cluster, f"property stonith-timeout=120s\n{device}", ISCSI_DISK)


def without_services(cluster: Cluster) -> None:
    cluster.start()
    cluster.configure(POWER_SWITCHES)


def alone(cluster: Cluster) -> None:
    cluster.start()
    cluster.configure(f"property fencing-enabled=false\n{TIMEOUTS}")
