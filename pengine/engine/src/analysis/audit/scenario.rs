//! The scenarios that an audit tries.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use crate::analysis::record::{StateError, StatusSection};
use crate::analysis::simulate::{Injections, SimulateError, inject};
use crate::cib::Cib;
use crate::model::{Cluster, NodeId, Op, ResourceId, Role, Task};
use crate::read::history::matching::base_name;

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
}

/// All scenarios for a cluster, in a fixed order.
pub(super) fn all(cluster: &Cluster, depth: usize) -> Vec<Scenario> {
    let is_up = |&node: &NodeId| cluster[node].is_online_clean() && !cluster[node].is_remote_kind();
    let up: Vec<NodeId> = cluster.node_order.iter().copied().filter(is_up).collect();
    let name = |node: NodeId| cluster[node].name.clone();
    let mut scenarios: Vec<Scenario> = up.iter().map(|&node| Scenario::NodeFailure { node: name(node) }).collect();
    let in_use = up.iter().filter(|&&node| !cluster[node].standby);
    scenarios.extend(in_use.map(|&node| Scenario::Standby { node: name(node) }));
    let words = |leaf: ResourceId, node| (cluster[leaf].id.clone(), service_of(cluster, leaf).to_owned(), name(node));
    scenarios.extend(managed_places(cluster).map(|(leaf, node)| {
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

/// The managed primitives that run, each with the nodes where it does.
fn managed_places(cluster: &Cluster) -> impl Iterator<Item = (ResourceId, NodeId)> {
    let managed = leaves(cluster).filter(|&leaf| cluster[leaf].managed);
    let places = managed.flat_map(|leaf| cluster[leaf].active_on.iter().map(move |&node| (leaf, node)));
    places.filter(|&(_, node)| cluster[node].is_online_clean())
}

/// The places of the primitives that an agent starts and stops. The connections to guests and bundles only follow what launches them.
pub(super) fn agent_places(cluster: &Cluster) -> impl Iterator<Item = (ResourceId, NodeId)> {
    managed_places(cluster).filter(|&(leaf, _)| !cluster[leaf].is_connection || cluster[leaf].launcher.is_none())
}

impl Scenario {
    /// Whether something happens to nodes or to the whole partition, not to a single service.
    #[must_use]
    pub fn concerns_nodes(&self) -> bool {
        matches!(self, Self::NodeFailure { .. } | Self::PairFailure { .. } | Self::Standby { .. } | Self::QuorumLoss)
    }

    /// The service that fails, if the scenario is about one.
    pub(super) fn service(&self) -> Option<&str> {
        match self {
            Self::ResourceFailure { service, .. } | Self::StopFailure { service, .. } | Self::StartFailure { service } => {
                Some(service)
            }
            Self::NodeFailure { .. } | Self::PairFailure { .. } | Self::Standby { .. } | Self::QuorumLoss => None,
        }
    }

    /// Changes a CIB as if the scenario had happened. `cluster` is the model of the same CIB.
    pub(super) fn apply(&self, cib: &mut Cib, cluster: &Cluster, now: i64) -> Result<(), SimulateError> {
        let injections = match self {
            Scenario::NodeFailure { node } => Injections { node_fail: vec![node.clone()], ..Injections::default() },
            Scenario::PairFailure { nodes } => Injections { node_fail: nodes.to_vec(), ..Injections::default() },
            Scenario::QuorumLoss => Injections { quorum: Some("false".to_owned()), ..Injections::default() },
            Scenario::Standby { node } => return set_standby(cib, node).map_err(SimulateError::from),
            Scenario::ResourceFailure { resource, node, .. } => {
                let found = leaves(cluster).find(|&leaf| cluster[leaf].id == *resource);
                let operations = found.map(|leaf| failed_monitor(cluster, leaf, node)).into_iter().collect();
                Injections { operations, ..Injections::default() }
            }
            Scenario::StopFailure { resource, node, .. } => {
                let found = leaves(cluster).find(|&leaf| cluster[leaf].id == *resource);
                let operations =
                    found.map(|leaf| format!("{}_stop_0@{node}=1", history_name(cluster, leaf))).into_iter().collect();
                Injections { operations, ..Injections::default() }
            }
            Scenario::StartFailure { service } => {
                let is_meant = |&(leaf, _): &(ResourceId, NodeId)| service_of(cluster, leaf) == service;
                let places: Vec<_> = agent_places(cluster).filter(is_meant).collect();
                let failed = |&(leaf, node): &(ResourceId, NodeId)| {
                    format!("{}_start_0@{}=1", history_name(cluster, leaf), cluster[node].name)
                };
                let injections = Injections { operations: places.iter().map(failed).collect(), ..Injections::default() };
                inject(cib, cluster, &injections, now)?;
                return forbid_starts(cib, cluster, places.iter().map(|&(leaf, _)| leaf)).map_err(SimulateError::from);
            }
        };
        inject(cib, cluster, &injections, now).map(drop)
    }

    /// The operations that fail from now on, as the execution of transitions expects them. The cluster may clear the recorded failures of
    /// a service that can't start, and try again.
    pub(super) fn failing_operations(&self, cluster: &Cluster) -> Vec<String> {
        let Scenario::StartFailure { service } = self else { return Vec::new() };
        let leaves = agent_places(cluster).map(|(leaf, _)| leaf).filter(|&leaf| service_of(cluster, leaf) == service);
        let names = start_names(cluster, leaves);
        online_nodes(cluster).flat_map(|node| names.iter().map(move |name| format!("{name}_start_0@{node}=1"))).collect()
    }

    /// Whether it affects one node or resource only, so that the services should survive it. They needn't survive agents that fail
    /// to start or stop them.
    pub(super) fn is_single(&self) -> bool {
        matches!(self, Scenario::NodeFailure { .. } | Scenario::Standby { .. } | Scenario::ResourceFailure { .. })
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
            Scenario::QuorumLoss => true,
        }
    }
}

fn set_standby(cib: &mut Cib, node: &str) -> Result<(), StateError> {
    let mut section = StatusSection::new(cib, false);
    let state = section.node_state(node, None)?;
    section.set_transient_attribute(state, "standby", "on");
    section.finish();
    Ok(())
}

/// Records on all nodes that starts of these resources failed, so often that the cluster doesn't try again.
fn forbid_starts(cib: &mut Cib, cluster: &Cluster, leaves: impl Iterator<Item = ResourceId>) -> Result<(), StateError> {
    let names = start_names(cluster, leaves);
    let mut section = StatusSection::new(cib, false);
    for node in online_nodes(cluster) {
        let state = section.node_state(node, None)?;
        for name in &names {
            section.set_transient_attribute(state, &format!("fail-count-{name}#start_0"), "INFINITY");
        }
    }
    section.finish();
    Ok(())
}

/// The names that starts of these resources are recorded with. The instances of an anonymous clone share one.
fn start_names(cluster: &Cluster, leaves: impl Iterator<Item = ResourceId>) -> BTreeSet<&str> {
    let name = |leaf: ResourceId| {
        let name = history_name(cluster, leaf);
        if cluster[leaf].unique { name } else { base_name(name) }
    };
    leaves.map(name).collect()
}

fn online_nodes(cluster: &Cluster) -> impl Iterator<Item = &str> {
    cluster.node_order.iter().map(|&node| &cluster[node]).filter(|node| node.is_online_clean()).map(|node| node.name.as_str())
}

/// The name of a resource in the histories.
fn history_name(cluster: &Cluster, resource: ResourceId) -> &str {
    cluster[resource].history_name.as_ref().unwrap_or(&cluster[resource].id)
}

/// The recurring monitors of a primitive.
pub(super) fn monitors(cluster: &Cluster, resource: ResourceId) -> impl Iterator<Item = &Op> {
    cluster[resource].ops.iter().filter(|op| op.task == Task::Monitor && op.interval_ms > 0)
}

/// The specification of a failed monitor of a resource, for an injection.
fn failed_monitor(cluster: &Cluster, resource: ResourceId, node: &str) -> String {
    const DEFAULT_INTERVAL: u32 = 10_000;
    let role = cluster[resource].role;
    let misfit = |op: &&Op| {
        let wanted = op.role.as_deref().and_then(Role::parse);
        // An instance that isn't promoted can have the role Started.
        (!op.enabled, (wanted == Some(Role::Promoted)) != (role == Role::Promoted), wanted == Some(Role::Stopped))
    };
    let interval = monitors(cluster, resource).min_by_key(misfit).map_or(DEFAULT_INTERVAL, |op| op.interval_ms);
    format!("{}_monitor_{interval}@{node}=1", history_name(cluster, resource))
}
