//! Promotes no replica after a cold start until the node of the last primary has joined (NODE-83).
//!
//! Some agents elect a primary among the instances that run. After a power cut, the node with the newest data may boot last. The
//! controller keeps two records for this: where the primary was, and that the cluster has had none since it started.

use std::collections::BTreeSet;

use crate::agent::needs_all_nodes_at_start;
use crate::analysis::record::{COLD_START, LAST_PRIMARY};
use crate::model::{BanReason, Cluster, NodeId, Places, Precautions, ResourceId, Role};
use crate::schedule::Schedule;

/// The promotable primitives of such agents, each with its instances.
fn databases(cluster: &Cluster) -> Vec<(&str, Vec<ResourceId>)> {
    let mut found = Vec::new();
    for (clone, resource) in cluster.resources.iter().filter(|(_, resource)| resource.promotable && resource.is_clone()) {
        let is_known =
            |leaf: &ResourceId| cluster.definitions.get(cluster[*leaf].xml).attr("type").is_some_and(needs_all_nodes_at_start);
        for leaf in resource.children.first().into_iter().flat_map(|&instance| cluster.leaves(instance)).filter(is_known) {
            let name = cluster[leaf].xml_id.as_str();
            found.push((name, cluster.leaves(clone).into_iter().filter(|&other| cluster[other].xml_id == name).collect()));
        }
    }
    found
}

/// The nodes that promotions wait for, by primitive.
pub(super) fn awaited(cluster: &Cluster) -> Places {
    let mut found = Places::new();
    for (name, instances) in databases(cluster) {
        let nodes_with = |attribute: String| cluster.nodes.iter().filter(move |(_, node)| node.attribute(&attribute).is_some());
        let has_primary = instances.iter().any(|&instance| cluster[instance].role == Role::Promoted);
        if has_primary || nodes_with(format!("{COLD_START}{name}")).next().is_none() {
            continue;
        }
        // The model has a node as online as soon as its corosync has joined, and a remote node as soon as its connection is planned.
        let has_joined = |node: NodeId| {
            cluster[node].is_online_clean()
                && !cluster[node].pending
                && cluster[node].connection.is_none_or(|connection| cluster.is_active(connection))
        };
        for (_, node) in nodes_with(format!("{name}{LAST_PRIMARY}")).filter(|&(node, _)| !has_joined(node)) {
            found.entry(name.to_owned()).or_default().insert(node.name.clone());
        }
    }
    found
}

impl Schedule<'_> {
    /// The decision without these promotions. None if no node is awaited.
    pub(super) fn with_awaited_primaries(&self) -> Option<Self> {
        let cluster = &self.run.cluster;
        let awaited_primaries = Some(awaited(cluster)).filter(|awaited| !awaited.is_empty())?;
        let nodes: BTreeSet<String> = cluster.nodes.iter().map(|(_, node)| node.name.clone()).collect();
        let bans = awaited_primaries.keys().map(|name| (name.clone(), nodes.clone())).collect();
        Some(
            self.again_with(
                Precautions { awaited_primaries, ..self.run.precautions.clone() }.banning(BanReason::ColdStart, bans),
            ),
        )
    }

    /// The databases that have a primary or have just lost one, each with the nodes where a healthy one runs.
    #[doc(hidden)]
    #[must_use]
    pub fn database_primaries(&self) -> Places {
        let (cluster, mut found) = (&self.run.cluster, Places::new());
        for (name, instances) in databases(cluster) {
            for instance in instances.into_iter().filter(|&instance| cluster[instance].role == Role::Promoted) {
                let node = cluster.healthy_node(instance).filter(|_| cluster[instance].pending.is_none());
                found.entry(name.to_owned()).or_default().extend(node.map(|node| cluster[node].name.clone()));
            }
        }
        found
    }
}
