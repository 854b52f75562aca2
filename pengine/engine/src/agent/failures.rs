//! What the failures of well-known agents usually mean. Their exit reasons name the step that has failed, and seldom why.

use super::model::NOT_RUNNING;

/// An explanation, and what to do. Both are sentences without their final marks.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Reading {
    pub meaning: &'static str,
    pub remedy: &'static str,
}

/// A failure of one of some agents, in one of some operations, with one of some texts in its reason. An empty list allows all.
struct Known {
    agents: &'static [&'static str],
    operations: &'static [&'static str],
    reasons: &'static [&'static str],
    reading: Reading,
}

const fn known(
    (agents, operations, reasons): (&'static [&'static str], &'static [&'static str], &'static [&'static str]),
    meaning: &'static str,
    remedy: &'static str,
) -> Known {
    Known { agents, operations, reasons, reading: Reading { meaning, remedy } }
}

/// The first row that fits counts.
const KNOWN: &[Known] = &[
    known(
        (&[], &[], &["couldn't find command", "program not found", "is not installed", "binary not found"]),
        "A program that the agent needs is not installed on the node, or not where the agent looks for it",
        "install the program on each node that may run the resource, or give its path in the agent's parameters",
    ),
    known(
        (&["IPaddr2", "IPaddr", "IPv6addr", "IPsrcaddr"], &[], &["findif", "No nic found", "Unable to find nic"]),
        "The agent found no network interface with a route to the address. The address is in none of the node's subnets, the netmask is \
         wrong, or the link is down",
        "compare ip and cidr_netmask with 'ip route' on the node, and bring the link up. For an address outside of all subnets, name the \
         interface with the parameter nic",
    ),
    known(
        (&["Filesystem"], &[], &["Couldn't find device"]),
        "The device doesn't exist on the node. Whatever provides it, such as a volume group, multipath, iSCSI or DRBD, was not active yet",
        "check the parameter device with 'lsblk', and order the file system after the resource that provides the device, on the same node",
    ),
    known(
        (&["Filesystem"], &[], &["Couldn't find filesystem"]),
        "The node's kernel lacks the module for this type of file system",
        "check the parameter fstype, and install the module for the running kernel",
    ),
    known(
        (&["Filesystem"], &[], &["Couldn't mount"]),
        "The mount command has failed. The device may be read-only, as a DRBD secondary is, or have another type of file system. A cluster \
         file system needs its lock manager, and the cluster's name in its superblock",
        "read the kernel's log of the node ('journalctl --dmesg'), which has the reason",
    ),
    known(
        (&["Filesystem"], &["stop"], &[]),
        "A file system can't be unmounted while something uses it: a process, an NFS export, a mount below it, or storage that hangs",
        "find the user with 'fuser -vm DIRECTORY'. If it is a service, make it a resource that is ordered after the file system",
    ),
    known(
        (&["LVM-activate", "LVM"], &[], &["doesn't exist", "does not exist", "not visible", "devices missing"]),
        "The node doesn't see the volume group, or not all of its disks",
        "run 'pvs' on the node, and check the shared disks, and the filter or devices file of LVM. On DRBD, order the volume group after \
         the promotion",
    ),
    known(
        (&["LVM-activate", "LVM"], &[], &["system_id", "access mode", "vg_access_mode", "volume_list"]),
        "The protection of the volume group against activation on two nodes is not set up as the resource's parameters say",
        "make vg_access_mode, lvm.conf on each node, and 'vgs -o+systemid,locktype' agree",
    ),
    known(
        (&["apache"], &[], &["status page"]),
        "The agent can't fetch Apache's status page. The server has exited again, doesn't listen on the local address, or doesn't allow \
         /server-status",
        "read Apache's error log, and fetch the statusurl with curl on the node. Allow it for 127.0.0.1, and enable mod_status",
    ),
    known(
        (&["pgsql"], &[], &["may be inconsistent"]),
        "This instance was the primary, and was not stopped cleanly together with the others. The agent has left a lock file, because it \
         may have writes that the new primary lacks",
        "copy the data from the present primary (pg_rewind or pg_basebackup), and only then remove the lock file",
    ),
    known(
        (&["pgsql", "pgsqlms"], &[], &["Can't start PostgreSQL", "failed to start", "has crashed"]),
        "The PostgreSQL server itself has refused to start. Only its own log says why",
        "read the server's log on the node, and check the owner and mode of the data directory, the port, and the free space",
    ),
    known(
        (&["mysql", "mariadb", "galera"], &[], &["failed to start", "not writable"]),
        "The database server itself has refused to start. Only its own log says why",
        "read the server's error log, and check that its user may write to the data directory and to those of the PID file and the socket",
    ),
    known(
        (&["galera"], &[], &["write sequence number"]),
        "The agent can't find out the last committed transaction of the node, and Galera doesn't bootstrap without it",
        "look at grastate.dat on the node, and run 'mysqld --wsrep-recover' to see why that fails",
    ),
    known(
        (&["VirtualDomain", "Xen"], &["migrate_to"], &["live migration"]),
        "libvirt has refused the live migration, or could not reach the other host",
        "try 'virsh migrate --live' by hand to see the error. Check that root reaches the other host without a password, that the \
         migration ports are open, and that the processors are compatible",
    ),
    known(
        (&[], &[], &["Configuration file", "Config "]),
        "The agent can't read the service's configuration file on the node. Probes look for it on all nodes, also where shared storage \
         is not mounted",
        "copy the file to each node, or order the resource after the file system that has it",
    ),
    known(
        (&["docker", "podman"], &[], &["pull image", "could not be found"]),
        "The container's image is not on the node, and could not be pulled",
        "pull the image on each node, and check its name and the access to the registry",
    ),
    known(
        (&["drbd"], &["promote"], &[]),
        "DRBD refuses to become primary unless its data is UpToDate and the peer is not primary",
        "run 'drbdadm status' on both nodes, and resolve a split brain or an outdated disk there",
    ),
    known(
        (&["drbd"], &["demote", "stop"], &[]),
        "DRBD can't become secondary while its device is open, for example by a mount, LVM, multipath or an export",
        "order each user of the device after the promotion, so that it stops before the demotion, and keep LVM and multipath off the device",
    ),
    known(
        (&["controld"], &["start"], &[]),
        "The lock manager doesn't start without fencing, its kernel module, or a cluster name in corosync.conf",
        "enable fencing, and check 'modprobe dlm' and the log of dlm_controld",
    ),
    known(
        (&["external/sbd", "fence_sbd"], &["start", "monitor"], &[]),
        "The agent's check reads each of sbd's disks, and fails if one is unreachable or the sbd daemon isn't running. Fencing itself \
         needs only a majority of the disks",
        "run 'sbd -d DISK dump' for each disk on the node, and repair the one that fails",
    ),
];

/// For each other fence device.
const DEVICE: Reading = Reading {
    meaning: "The start and the monitor of a fence device only test that its agent can log in to the device. If that fails, fencing with it \
        will probably fail, too",
    remedy: "call the fence agent by hand on the node, with the action 'status', and check the address, the credentials and the firewall",
};

/// The exit status for "not installed".
const NOT_INSTALLED: i64 = 5;
const MISSING: Reading = Reading {
    meaning: "Something that the resource needs is missing on the node: the agent, a program, a unit or a file",
    remedy: "install it on the node, or ban the resource from there with resource-discovery=never",
};
const AGENT_MISSING: Reading = Reading {
    meaning: "The agent, or a program that it needs, is not installed on the node",
    remedy: "install the package with the agent, and the service's own, on each node that may run the resource. Then clean up",
};
const UNIT_ENDED: Reading = Reading {
    meaning: "The unit was not active any more. Its process has exited, or something other than the cluster has stopped it",
    remedy: "run 'systemctl status' for the unit on the node. It must not be enabled, nor be restarted by packages or by log rotation",
};

/// A failed operation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Failed<'f> {
    pub class: &'f str,
    pub agent: &'f str,
    pub operation: &'f str,
    /// `None` if the agent has not ended by itself.
    pub exit_status: Option<i64>,
    /// The cluster could not run the agent at all.
    pub is_missing: bool,
    pub reason: &'f str,
}

impl Failed<'_> {
    /// What it usually means, if that is known.
    pub(crate) fn reading(&self) -> Option<&'static Reading> {
        let allows = |list: &[&str], name: &str| list.is_empty() || list.contains(&name);
        let fits = |row: &&Known| {
            allows(row.agents, self.agent)
                && allows(row.operations, self.operation)
                && (row.reasons.is_empty() || row.reasons.iter().any(|text| self.reason.contains(text)))
        };
        KNOWN.iter().find(fits).map(|row| &row.reading).or(match (self.class, self.exit_status) {
            ("ocf" | "stonith", _) if self.is_missing => Some(&AGENT_MISSING),
            _ if self.is_missing => Some(&MISSING),
            (_, Some(NOT_INSTALLED)) => Some(&MISSING),
            ("stonith", _) if matches!(self.operation, "start" | "monitor") => Some(&DEVICE),
            ("systemd", Some(status)) if status == i64::from(NOT_RUNNING) => Some(&UNIT_ENDED),
            _ => None,
        })
    }
}

/// Whether a file system with these parameters is a bind mount whose forced unmount hits the users of the underlying file system.
pub(crate) fn is_risky_bind_mount<'p>(agent: &str, parameter: impl Fn(&str) -> Option<&'p str>) -> bool {
    let is_bind = parameter("options").is_some_and(|options| options.split(',').any(|option| matches!(option, "bind" | "rbind")));
    agent == "Filesystem" && is_bind && parameter("force_unmount").is_none_or(crate::cib::is_true)
}

pub(crate) const RISKY_BIND_MOUNT: Reading = Reading {
    meaning: "If the Filesystem agent can't unmount a bind mount, it kills each process that uses the underlying file system. That can \
        include the cluster's own daemons, so that the node is lost and fenced",
    remedy: "set the parameter force_unmount=safe, or force_unmount=false",
};

/// Why an operation of an agent is usually slow, and what helps.
#[cfg(feature = "configure")]
pub(crate) fn slowness_reading(agent: &str, operation: &str) -> Option<&'static Reading> {
    Some(match (agent, operation) {
        ("Filesystem", "stop") => &Reading {
            meaning: "The Filesystem agent pauses after it has signalled the users of a file system, and some versions do so even if there are none",
            remedy: "lower signal_delay if the agent has that parameter, or try a newer agent",
        },
        ("Filesystem", "start") => &Reading {
            meaning: "A mount takes long if the file system is checked, or if its journal is replayed",
            remedy: "read the kernel's log, and look at the parameter run_fsck",
        },
        ("exportfs", "stop") => &Reading {
            meaning: "With wait_for_leasetime_on_stop, the exportfs agent waits until the NFSv4 leases have expired",
            remedy: "switch that off, or shorten the server's lease time",
        },
        ("VirtualDomain", "stop") => &Reading {
            meaning: "The VirtualDomain agent waits for a graceful shutdown of the guest until the timeout is nearly over",
            remedy: "make sure that the guest reacts to ACPI, or has a guest agent",
        },
        _ => return None,
    })
}
