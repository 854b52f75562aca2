//! What well-known agents need from the configuration, as their own documentation says. Their meta-data can't express it.

use std::net::IpAddr;

use crate::cib::ConfiguredResource;

/// Something that is true of an agent, or that it needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// Other services keep their data in it.
    Storage,
    /// Its devices, `/dev/drbd*`, can be used only where it is promoted.
    DrbdDevices,
    /// It runs the lock manager of cluster file systems.
    LockManager,
    /// As a promotable clone, it needs `notify=true`.
    Notifications,
    /// As a promotable clone, it needs a monitor for each role. Its monitors keep the promotion scores.
    RoleMonitors,
    /// It works only in a promotable clone.
    Promotable,
    /// It has to run on each node, as a clone.
    Cloned,
    /// It hangs without quorum, so it can't be stopped then: `no-quorum-policy` has to be `freeze`.
    Freeze,
    /// It waits for the fencing of each lost node, so fencing has to be on.
    Fencing,
    /// It must have no recurring monitor.
    NoMonitor,
    /// It doesn't start a former primary again until somebody has repaired its data.
    RepairAfterSwitchover,
    /// It elects a primary among the nodes that are there, so a cold start has to wait for all of them.
    AllNodesAtStart,
    /// Its instances elect the primary by a majority, so a promotion score by hand has no effect.
    Majority,
    /// The device cuts a node off its storage, so it needs `provides=unfencing`.
    Unfencing,
    /// The device can't make sure that a node is off, so another one has to follow it.
    AnotherDevice,
    /// It is an address for clients, and doesn't test its link.
    Address,
    /// It tests a network, and sets a node attribute by the result.
    WatchesNetwork,
    /// It leads clients to an address, and is no service of its own.
    RoutesClients,
    /// It is an iSCSI target.
    Target,
    /// It exports a volume through such a target.
    LogicalUnit,
    /// It mounts a file system.
    Mount,
    /// File systems need it for their devices.
    Volume,
    /// It is a service that reads its data when it starts.
    Service,
    /// It is a service that usually binds to an address when it starts.
    Listener,
}

use Need::{
    Address, AllNodesAtStart, AnotherDevice, Cloned, DrbdDevices, Fencing, Freeze, Listener, LockManager, LogicalUnit, Majority,
    Mount, NoMonitor, Notifications, Promotable, RepairAfterSwitchover, RoleMonitors, RoutesClients, Service, Storage, Target,
    Unfencing, Volume, WatchesNetwork,
};

/// Our agent has the same type as the plain service.
const OWN_POSTGRESQL: &str = "pengine:postgresql";

/// The agents by their types.
const AGENTS: &[(&str, &[Need])] = &[
    (OWN_POSTGRESQL, &[Promotable, Notifications, RoleMonitors, Majority, Service]),
    ("Filesystem", &[Storage, Mount]),
    ("LVM", &[Storage, Volume]),
    ("LVM-activate", &[Storage, Volume]),
    ("Raid1", &[Storage, Volume]),
    ("mdraid", &[Storage, Volume]),
    ("ZFS", &[Storage, Mount]),
    ("crypt", &[Storage, Volume]),
    ("iscsi", &[Storage, Volume]),
    ("iSCSITarget", &[Storage, Target]),
    ("iSCSILogicalUnit", &[Storage, LogicalUnit]),
    ("rbd", &[Storage, Volume]),
    ("sfex", &[Storage]),
    ("sg_persist", &[Storage]),
    ("mpathpersist", &[Storage]),
    ("drbddisk", &[Storage, Volume]),
    ("drbd", &[Storage, DrbdDevices, Promotable, Notifications, RoleMonitors]),
    ("controld", &[Storage, LockManager, Cloned, Freeze, Fencing, Volume]),
    ("Dlm", &[Storage, LockManager, Cloned, Freeze, Fencing, Volume]),
    ("lvmlockd", &[Storage, Cloned]),
    ("clvm", &[Storage, Cloned]),
    ("ping", &[Cloned, WatchesNetwork]),
    ("pingd", &[WatchesNetwork]),
    ("ethmonitor", &[WatchesNetwork]),
    ("IPaddr", &[Address]),
    ("IPaddr2", &[Address]),
    ("IPv6addr", &[Address]),
    ("o2cb", &[Storage, Cloned]),
    ("pgsqlms", &[Promotable, Notifications, RoleMonitors, AllNodesAtStart]),
    ("pgsql", &[Notifications, RoleMonitors, RepairAfterSwitchover, Service]),
    ("mysql", &[Notifications, RoleMonitors, Service]),
    ("mariadb", &[Notifications, RoleMonitors, Service]),
    ("redis", &[Notifications, RoleMonitors, Service]),
    ("db2", &[Notifications, RoleMonitors, Service]),
    ("ovndb-servers", &[Promotable, Notifications, RoleMonitors]),
    ("galera", &[Promotable, RoleMonitors]),
    ("conntrackd", &[Promotable, Notifications, RoleMonitors]),
    ("ag", &[Promotable, Notifications, RoleMonitors]),
    ("SAPHana", &[Promotable, RoleMonitors]),
    ("SAPHanaController", &[Promotable, RoleMonitors]),
    ("SAPHanaTopology", &[Cloned]),
    ("SAPStartSrv", &[NoMonitor]),
    ("rabbitmq-cluster", &[Cloned]),
    ("CTDB", &[Cloned]),
    ("mysqld", &[Service]),
    ("postgresql", &[Service]),
    ("Lustre", &[Service]),
    ("oracle", &[Service]),
    ("sybaseASE", &[Service]),
    ("SAPDatabase", &[Service]),
    ("nfsserver", &[Service]),
    ("exportfs", &[Service]),
    ("smb", &[Service]),
    ("smbd", &[Service]),
    ("postfix", &[Service]),
    ("dovecot", &[Service]),
    ("slapd", &[Service]),
    ("tomcat", &[Service]),
    ("jboss", &[Service]),
    ("VirtualDomain", &[Service]),
    ("apache", &[Service, Listener]),
    ("apache2", &[Service, Listener]),
    ("httpd", &[Service, Listener]),
    ("nginx", &[Service, Listener]),
    ("named", &[Service, Listener]),
    ("oralsnr", &[Service, Listener]),
    ("SAPInstance", &[Service, Listener]),
    ("haproxy", &[Listener]),
    ("booth-site", &[Listener]),
    ("nfsnotify", &[Listener]),
    ("azure-lb", &[RoutesClients]),
    ("aws-vpc-move-ip", &[RoutesClients]),
    ("awsvip", &[RoutesClients]),
    ("awseip", &[RoutesClients]),
    ("gcp-vpc-move-vip", &[RoutesClients]),
    ("IPsrcaddr", &[RoutesClients]),
    ("fence_scsi", &[Unfencing]),
    ("fence_mpath", &[Unfencing]),
    ("fence_kdump", &[AnotherDevice]),
    ("fence_heuristics_ping", &[AnotherDevice]),
    ("fence_heuristics_resource", &[AnotherDevice]),
];

/// The name by which [`has_need`] knows an agent. That is its type, unless another agent has the same.
pub(crate) fn known_as<'a>(provider: Option<&str>, agent: &'a str) -> &'a str {
    if (provider, agent) == (Some("pengine"), "postgresql") { OWN_POSTGRESQL } else { agent }
}

/// Whether the agent with this type has a need.
pub(crate) fn has_need(agent: &str, need: Need) -> bool {
    AGENTS.iter().any(|(name, needs)| *name == agent && needs.contains(&need))
}

/// The address that a primitive adds to its node when it starts, and removes when it stops. With rules, it may have several.
#[must_use]
pub fn floating_addresses(resource: ConfiguredResource<'_>) -> Vec<IpAddr> {
    let mut found = Vec::new();
    if !resource.agent().is_some_and(|agent| has_need(agent, Need::Address)) {
        return found;
    }
    for pair in resource.pairs("instance_attributes").filter(|pair| matches!(pair.attr("name"), Some("ip" | "ipv6addr"))) {
        found.extend(pair.attr("value").and_then(|value| value.split('/').next()?.trim().parse::<IpAddr>().ok()));
        // A value without a rule always applies, so it overrides all later ones, such as that of a template.
        if pair.parent().is_some_and(|set| set.child("rule").is_none()) {
            break;
        }
    }
    found
}

/// Whether the agent with this type can promote outdated data if a cold start doesn't wait for all nodes.
#[must_use]
pub fn needs_all_nodes_at_start(agent: &str) -> bool {
    has_need(agent, AllNodesAtStart)
}
