//! Turns the failures that people ask about into what the cluster would see of them.

use super::course::Events;
use super::faults::{failed_monitor, failing_starts, final_fail_counts, successful_stops};
use super::monitors::is_noticed;
use super::services::{leaves, service_of};
use crate::analysis::simulate::{Injections, SimulateError};
use crate::model::{Cluster, NodeId, ResourceId, Role};
use crate::read::history::matching::base_name;

/// A running primitive that fails once. Its own monitor finds that, if it has one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceFailure {
    /// The primitive, or a group or clone that has no other one.
    pub resource: String,
    /// The node of the instance that fails. Without one, it is the primary, or else the first instance.
    pub node: Option<String>,
}

/// Some events as the cluster sees them.
#[derive(Debug, Clone, Default)]
pub(super) struct Mishaps {
    pub injections: Injections,
    /// The operations that fail from now on.
    pub failures: Vec<String>,
    /// The attributes that all online nodes get.
    pub attributes: Vec<(String, String)>,
    pub broken: Vec<Broken>,
    /// The remote nodes that stay off. The cluster may take one for online as long as it can't fence it.
    pub off: Vec<String>,
}

/// A primitive that is out of order on a node until the cluster recovers it.
#[derive(Debug, Clone)]
pub(super) struct Broken {
    pub primitive: String,
    /// The container of a bundle counts for that bundle.
    pub service: String,
    pub node: String,
}

impl Mishaps {
    /// Events that need no translation.
    pub fn as_given(events: &Events) -> Self {
        Self { injections: events.injections.clone(), failures: events.failures.clone(), ..Self::default() }
    }

    pub fn of(events: &Events, cluster: &Cluster) -> Result<Self, SimulateError> {
        let mut mishaps = Self::as_given(events);
        // Corosync knows nothing of a remote node. The cluster learns of its end only from the connection.
        let connection = |name: &String| cluster.node_named(name).and_then(|node| Some((node, cluster[node].connection?)));
        mishaps.injections.node_fail.retain(|name| connection(name).is_none());
        mishaps.injections.node_down.retain(|name| connection(name).is_none_or(|(node, _)| cluster.is_remote(node)));
        for (node, connection) in events.injections.node_fail.iter().filter_map(connection) {
            mishaps.break_connection(cluster, connection);
            mishaps.keep_off(cluster, node, connection);
        }
        for (node, connection) in events.injections.node_down.iter().filter_map(connection) {
            if cluster.is_remote(node) {
                mishaps.injections.operations.extend(successful_stops(cluster, connection));
            } else {
                mishaps.break_connection(cluster, connection);
            }
            mishaps.keep_off(cluster, node, connection);
        }
        for failure in &events.resource_failures {
            let (leaf, node) = failure.place_in(cluster)?;
            // No monitor runs during maintenance.
            if is_noticed(cluster, leaf) && !cluster[leaf].maintenance && !cluster[node].maintenance {
                mishaps.injections.operations.push(failed_monitor(cluster, leaf, &cluster[node].name));
            }
            mishaps.broken.push(Broken {
                primitive: base_name(&cluster[leaf].id).to_owned(),
                service: service_of(cluster, leaf).to_owned(),
                node: cluster[node].name.clone(),
            });
        }
        Ok(mishaps)
    }

    fn break_connection(&mut self, cluster: &Cluster, connection: ResourceId) {
        for &host in &cluster[connection].active_on {
            self.injections.operations.push(failed_monitor(cluster, connection, &cluster[host].name));
        }
    }

    /// A remote node stays off, so no node can connect to it. A guest comes back, because the cluster restarts its launcher.
    fn keep_off(&mut self, cluster: &Cluster, node: NodeId, connection: ResourceId) {
        if cluster.is_remote(node) {
            self.off.push(cluster[node].name.clone());
            // Unless a failed start is fatal, the cluster may try a million times on each node.
            if !cluster.options.start_failure_is_fatal {
                self.attributes.extend(final_fail_counts(cluster, &[connection]));
            }
            self.failures.extend(failing_starts(cluster, &[connection]));
        }
    }
}

impl ResourceFailure {
    /// The instance that fails, and its node.
    fn place_in(&self, cluster: &Cluster) -> Result<(ResourceId, NodeId), SimulateError> {
        let is_named = |&leaf: &ResourceId| cluster.ancestry(leaf).any(|at| cluster[at].xml_id == self.resource);
        let mut named: Vec<ResourceId> = leaves(cluster).filter(is_named).collect();
        // Of a bundle, people mean what it runs, and not its addresses or connections.
        let is_configured = |&leaf: &ResourceId| service_of(cluster, leaf) == cluster[leaf].xml_id;
        if named.iter().any(is_configured) {
            named.retain(is_configured);
        } else if named.iter().any(|&leaf| cluster[leaf].replica_container) {
            named.retain(|&leaf| cluster[leaf].replica_container);
        }
        let mut members: Vec<String> = Vec::new();
        for service in named.iter().map(|&leaf| service_of(cluster, leaf)) {
            if !members.iter().any(|member| member == service) {
                members.push(service.to_owned());
            }
        }
        if members.len() > 1 {
            return Err(SimulateError::SeveralPrimitives { resource: self.resource.clone(), members });
        }
        let is_wanted = |node: NodeId| self.node.as_ref().is_none_or(|name| cluster.node_named(name) == Some(node));
        let places = named.iter().flat_map(|&leaf| cluster[leaf].active_on.iter().map(move |&node| (leaf, node)));
        let running = places.filter(|&(_, node)| is_wanted(node) && cluster[node].is_online_clean());
        running
            .min_by_key(|&(leaf, node)| (cluster[leaf].role != Role::Promoted, &cluster[node].name))
            .ok_or_else(|| SimulateError::NotRunning { resource: self.resource.clone(), node: self.node.clone() })
    }
}
