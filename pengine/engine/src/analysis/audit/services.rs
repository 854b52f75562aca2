//! Finds out which services run on which nodes. A service is a configured primitive: all instances of a clone are one service, and
//! so are the containers and addresses of a bundle. The primitive inside a bundle is a service of its own.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::fence_devices::CALLER_DEVICE;
use crate::analysis::outcome::{is_disabled, needs_primary, serves};
use crate::analysis::redundancy::Voters;
use crate::cib::Cib;
use crate::model::{Cluster, NodeId, ResourceId, Role, Settings};
use crate::schedule::Snapshot;

/// The services of a cluster with the nodes that they are active on.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Services {
    places: BTreeMap<String, Places>,
    fence_devices: BTreeSet<String>,
    connections: BTreeSet<String>,
    /// The services that should have a promoted instance.
    promotable: BTreeSet<String>,
    /// How many cluster nodes can run services.
    usable_nodes: usize,
}

/// The nodes that a service is active on, with its role there.
pub(super) type Places = BTreeMap<String, Role>;

impl Services {
    /// The services that run or have a primary, and didn't in an earlier state.
    pub fn gained_since(&self, earlier: &Self) -> Vec<String> {
        let level = |services: &Self, name: &str| (!services.nodes(name).is_empty(), !services.primaries(name).is_empty());
        self.running().filter(|name| !self.is_fence_device(name) && level(self, name) > level(earlier, name)).cloned().collect()
    }

    /// The services in a CIB.
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        Self::in_cluster(&Snapshot::read(cib, settings).run.cluster)
    }

    /// The services of a cluster, without resources that were removed from the configuration.
    pub fn in_cluster(cluster: &Cluster) -> Self {
        let mut services = Self::default();
        services.count_usable_nodes(cluster);
        for leaf in leaves(cluster).filter(|&leaf| !is_switched_off(cluster, leaf)) {
            let service = service_of(cluster, leaf);
            if cluster[leaf].fencing_device {
                services.fence_devices.insert(service.to_owned());
            }
            if cluster[leaf].is_connection {
                services.connections.insert(cluster[leaf].id.clone());
            }
            if needs_primary(cluster, leaf) {
                services.promotable.insert(service.to_owned());
            }
            let places = services.places.entry(service.to_owned()).or_default();
            // What has failed and waits for an administrator serves nobody.
            if cluster[leaf].failed && cluster[leaf].blocked {
                continue;
            }
            // A bundle runs where its containers run. An address may run without a container, and a connection may run elsewhere.
            if service != cluster[leaf].xml_id && !cluster[leaf].replica_container {
                continue;
            }
            for &node in cluster[leaf].active_on.iter().filter(|&&node| serves(cluster, leaf, node)) {
                let role = places.entry(cluster[node].name.clone()).or_default();
                *role = (*role).max(cluster[leaf].role);
            }
        }
        services.disregard_primaries_without_majority(cluster);
        services
    }

    pub fn count_usable_nodes(&mut self, cluster: &Cluster) {
        let is_usable =
            |&&node: &&NodeId| cluster[node].is_online_clean() && !cluster[node].standby && !cluster[node].is_remote_kind();
        self.usable_nodes = cluster.node_order.iter().filter(is_usable).count();
    }

    /// Takes over the services of an excerpt.
    pub fn update(&mut self, excerpt: &Cluster) {
        let Self { places, fence_devices, connections, promotable, .. } = Self::in_cluster(excerpt);
        self.places.extend(places);
        self.fence_devices.extend(fence_devices);
        self.connections.extend(connections);
        self.promotable.extend(promotable);
    }

    /// Only those of them with some names.
    pub fn only<'n>(&self, names: impl IntoIterator<Item = &'n str>) -> Self {
        let mut some = Self { usable_nodes: self.usable_nodes, ..Self::default() };
        for (name, places) in names.into_iter().filter_map(|name| self.places.get_key_value(name)) {
            some.places.insert(name.clone(), places.clone());
            some.fence_devices.extend(self.fence_devices.get(name).cloned());
            some.connections.extend(self.connections.get(name).cloned());
            some.promotable.extend(self.promotable.get(name).cloned());
        }
        some
    }

    /// The services that have other places in a later state.
    pub fn changed_in<'s>(&'s self, later: &'s Self) -> impl Iterator<Item = &'s str> {
        self.places.iter().filter(|&(name, places)| later.places.get(name) != Some(places)).map(|(name, _)| name.as_str())
    }

    /// Whether any primary needs a majority of the nodes.
    pub fn need_votes(&self, cluster: &Cluster) -> bool {
        self.promotable.iter().any(|service| Voters::of(cluster, service).is_some())
    }

    /// Such a primary can't commit, and its agent would refuse a new one (NODE-88).
    fn disregard_primaries_without_majority(&mut self, cluster: &Cluster) {
        for service in &self.promotable {
            let (Some(voters), Some(places)) = (Voters::of(cluster, service), self.places.get_mut(service)) else { continue };
            if !voters.have_majority(|node| places.contains_key(node)) {
                places.values_mut().for_each(|role| *role = Role::Unpromoted);
            }
        }
    }

    /// The nodes of each service, with its role there.
    pub fn into_places(self) -> BTreeMap<String, Places> {
        self.places
    }

    /// The names of all services.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        self.places.keys()
    }

    /// The names of the services that are active anywhere, sorted.
    pub fn running(&self) -> impl Iterator<Item = &String> {
        self.places.iter().filter(|(_, places)| !places.is_empty()).map(|(service, _)| service)
    }

    /// Whether nobody needs a service. If only one node can run services, fencing it would bring none of them back.
    pub fn is_needless(&self, service: &str) -> bool {
        self.usable_nodes < 2 && self.is_fence_device(service)
    }

    /// Whether a service is the connection to the node of the same name.
    pub fn is_connection(&self, service: &str) -> bool {
        self.connections.contains(service)
    }

    pub fn is_fence_device(&self, service: &str) -> bool {
        self.fence_devices.contains(service)
    }

    /// The nodes that a service is active on.
    pub fn nodes(&self, service: &str) -> BTreeSet<&str> {
        self.places.get(service).into_iter().flat_map(|places| places.keys()).map(String::as_str).collect()
    }

    /// The nodes that a service is promoted on.
    pub fn primaries(&self, service: &str) -> BTreeSet<&str> {
        let promoted = self.places.get(service).into_iter().flatten().filter(|&(_, &role)| role == Role::Promoted);
        promoted.map(|(node, _)| node.as_str()).collect()
    }

    /// The services that run and should have a promoted instance, but have none.
    pub fn unpromoted(&self) -> impl Iterator<Item = &String> {
        self.promotable.iter().filter(|service| !self.nodes(service).is_empty() && self.primaries(service).is_empty())
    }
}

/// Whether somebody has stopped a primitive on purpose.
fn is_switched_off(cluster: &Cluster, leaf: ResourceId) -> bool {
    cluster[leaf].active_on.is_empty() && is_disabled(cluster, leaf)
}

/// The configured primitives of a cluster. The device that stands for an embedder is none, because it never runs.
pub(super) fn leaves(cluster: &Cluster) -> impl Iterator<Item = ResourceId> {
    let leaves = cluster.top.iter().flat_map(|&top| cluster.leaves(top));
    leaves.filter(|&leaf| !cluster[leaf].removed && cluster[leaf].xml_id != CALLER_DEVICE)
}

/// The service that a primitive belongs to.
pub(crate) fn service_of(cluster: &Cluster, leaf: ResourceId) -> &str {
    let is_inside = || cluster.ancestry(leaf).any(|at| cluster[at].is_clone());
    let bundle = cluster.bundle_of(leaf).filter(|_| !is_inside());
    &cluster[bundle.unwrap_or(leaf)].xml_id
}
