//! The scenarios that an audit tries.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;

use crate::model::{Cluster, NodeId, ResourceId};

use super::monitors::is_noticed;
use super::services::{leaves, service_of};

/// Something that may happen to a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Scenario {
    /// A node fails.
    NodeFailure {
        /// The node.
        node: String,
    },
    /// A node goes into standby.
    Standby {
        /// The node.
        node: String,
    },
    /// A monitor finds that a resource failed.
    ResourceFailure {
        /// The resource, or the instance of it.
        resource: String,
        /// The service that it is, or is an instance of.
        service: String,
        /// The node.
        node: String,
    },
    /// A resource can't be stopped.
    StopFailure {
        /// The resource, or the instance of it.
        resource: String,
        /// The service that it is, or is an instance of.
        service: String,
        /// The node.
        node: String,
    },
    /// A service fails, and no node can start it again.
    StartFailure {
        /// The service.
        service: String,
    },
    /// The partition loses quorum.
    QuorumLoss,
    /// Two nodes fail at once.
    PairFailure {
        /// The nodes.
        nodes: [String; 2],
    },
    /// All cluster nodes of a zone, a rack or another domain fail at once.
    DomainFailure {
        /// The node attribute that names the domains.
        attribute: String,
        /// Its value in this domain.
        value: String,
        /// The nodes.
        nodes: Vec<String>,
    },
}

/// All scenarios for a cluster, in a fixed order.
pub(super) fn all(cluster: &Cluster, depth: usize) -> Vec<Scenario> {
    let is_up = |&node: &NodeId| cluster[node].is_online_clean() && !cluster[node].is_remote_kind();
    let up: Vec<NodeId> = cluster.node_order.iter().copied().filter(is_up).collect();
    let name = |node: NodeId| cluster[node].name.clone();
    let remote = cluster.node_order.iter().filter(|&&node| cluster.is_remote(node) && cluster[node].is_online_clean());
    let mut scenarios: Vec<Scenario> = up.iter().chain(remote).map(|&node| Scenario::NodeFailure { node: name(node) }).collect();
    let mut attributes = BTreeSet::from_iter(cluster.top.iter().filter_map(|&top| cluster.replica_rules(top).spread_over));
    attributes.extend(cluster.options.text(super::ADMISSION).strip_prefix("domain:"));
    scenarios.extend(attributes.into_iter().flat_map(|attribute| of_domains(cluster, attribute)));
    let in_use = up.iter().filter(|&&node| !cluster[node].standby);
    scenarios.extend(in_use.map(|&node| Scenario::Standby { node: name(node) }));
    let words = |leaf: ResourceId, node| (cluster[leaf].id.clone(), service_of(cluster, leaf).to_owned(), name(node));
    // A fence device is no process. Without a monitor, there is nothing about it that could fail here.
    let can_fail = |&(leaf, _): &(ResourceId, NodeId)| !cluster[leaf].fencing_device || is_noticed(cluster, leaf);
    scenarios.extend(managed_places(cluster).filter(can_fail).map(|(leaf, node)| {
        let (resource, service, node) = words(leaf, node);
        Scenario::ResourceFailure { resource, service, node }
    }));
    scenarios.extend(agent_places(cluster).map(|(leaf, node)| {
        let (resource, service, node) = words(leaf, node);
        Scenario::StopFailure { resource, service, node }
    }));
    let mut named = FxHashSet::default();
    let services = agent_places(cluster).map(|(leaf, _)| service_of(cluster, leaf)).filter(|&service| named.insert(service));
    scenarios.extend(services.map(|service| Scenario::StartFailure { service: service.to_owned() }));
    if cluster.has_quorum {
        scenarios.push(Scenario::QuorumLoss);
    }
    if depth > 1 {
        let pairs = up.iter().enumerate().flat_map(|(at, &one)| up[at + 1..].iter().map(move |&other| [one, other]));
        scenarios.extend(pairs.map(|pair| Scenario::PairFailure { nodes: pair.map(name) }));
    }
    scenarios
}

/// The failure of each domain of the online cluster nodes.
pub(super) fn of_domains(cluster: &Cluster, attribute: &str) -> Vec<Scenario> {
    let mut domains: BTreeMap<String, Vec<NodeId>> = BTreeMap::new();
    for &node in cluster.node_order.iter().filter(|&&node| cluster[node].is_online_clean() && !cluster[node].is_remote_kind()) {
        if let Some(domain) = cluster.domain_of(node, attribute) {
            domains.entry(domain).or_default().push(node);
        }
    }
    let failure = |nodes: Vec<NodeId>| Scenario::DomainFailure {
        attribute: attribute.to_owned(),
        value: nodes.first().and_then(|&node| cluster[node].attribute(attribute)).unwrap_or_default().to_owned(),
        nodes: nodes.into_iter().map(|node| cluster[node].name.clone()).collect(),
    };
    domains.into_values().map(failure).collect()
}

/// The managed primitives that run, each with the nodes where it does.
pub(super) fn managed_places(cluster: &Cluster) -> impl Iterator<Item = (ResourceId, NodeId)> {
    managed_places_of(cluster, leaves(cluster))
}

fn managed_places_of(cluster: &Cluster, leaves: impl Iterator<Item = ResourceId>) -> impl Iterator<Item = (ResourceId, NodeId)> {
    let managed = leaves.filter(|&leaf| cluster[leaf].managed);
    let places = managed.flat_map(|leaf| cluster[leaf].active_on.iter().map(move |&node| (leaf, node)));
    places.filter(|&(_, node)| cluster[node].is_online_clean())
}

/// The places of the primitives that an agent starts and stops. The connections to guests and bundles only follow what launches them.
pub(super) fn agent_places(cluster: &Cluster) -> impl Iterator<Item = (ResourceId, NodeId)> {
    agent_places_of(cluster, leaves(cluster))
}

/// The same for some primitives.
pub(super) fn agent_places_of(
    cluster: &Cluster,
    leaves: impl Iterator<Item = ResourceId>,
) -> impl Iterator<Item = (ResourceId, NodeId)> {
    managed_places_of(cluster, leaves).filter(|&(leaf, _)| !cluster[leaf].is_connection || cluster[leaf].launcher.is_none())
}

impl Scenario {
    /// Whether something happens to nodes or to the whole partition, not to a single service.
    #[must_use]
    pub fn concerns_nodes(&self) -> bool {
        self.service().is_none()
    }

    /// The service that fails, if the scenario is about one.
    pub(super) fn service(&self) -> Option<&str> {
        match self {
            Self::ResourceFailure { service, .. } | Self::StopFailure { service, .. } | Self::StartFailure { service } => {
                Some(service)
            }
            Self::NodeFailure { .. }
            | Self::PairFailure { .. }
            | Self::DomainFailure { .. }
            | Self::Standby { .. }
            | Self::QuorumLoss => None,
        }
    }

    /// The service that is out of order on a node until the cluster recovers it.
    pub(super) fn failed_place(&self) -> Option<(&str, &str)> {
        match self {
            Self::ResourceFailure { service, node, .. } | Self::StopFailure { service, node, .. } => Some((service, node)),
            _ => None,
        }
    }

    /// Whether it affects one node, domain or resource only, so that the services should survive it. They needn't survive agents that fail
    /// to start or stop them.
    pub(super) fn is_single(&self) -> bool {
        matches!(
            self,
            Scenario::NodeFailure { .. }
                | Scenario::DomainFailure { .. }
                | Scenario::Standby { .. }
                | Scenario::ResourceFailure { .. }
        )
    }

    /// Whether it affects the services on a node.
    pub(super) fn concerns(&self, node: &str) -> bool {
        match self {
            Scenario::NodeFailure { node: at }
            | Scenario::Standby { node: at }
            | Scenario::ResourceFailure { node: at, .. }
            | Scenario::StopFailure { node: at, .. } => at == node,
            Scenario::StartFailure { .. } => false,
            Scenario::PairFailure { nodes } => nodes.iter().any(|at| at == node),
            Scenario::DomainFailure { nodes, .. } => nodes.iter().any(|at| at == node),
            Scenario::QuorumLoss => true,
        }
    }
}
