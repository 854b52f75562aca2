//! Lets a cordoned node keep and restart what it has, and gives it nothing new (NODE-91).

use std::collections::BTreeSet;

use crate::cib::{Score, is_true};
use crate::model::{ASSIGNED, BanReason, Cluster, NodeId, Places, ResourceId};
use crate::schedule::Schedule;

/// The node attribute.
pub const CORDON: &str = "cordon";

pub(crate) fn is_cordoned(cluster: &Cluster, node: NodeId) -> bool {
    cluster[node].attribute(CORDON).is_some_and(is_true)
}

fn cordoned(cluster: &Cluster) -> impl Iterator<Item = NodeId> {
    cluster.nodes.ids().filter(|&node| is_cordoned(cluster, node))
}

fn is_kept_off(cluster: &Cluster, top: ResourceId, node: NodeId) -> bool {
    let leaves = cluster.leaves(top);
    let is_there = |&leaf: &ResourceId| {
        cluster[leaf].active_on.contains(&node)
            || cluster.migration_target(leaf) == Some(node)
            || cluster[node].attribute(&format!("{ASSIGNED}{}", cluster[leaf].xml_id)).is_some()
    };
    // What the node needs itself, and what follows another resource, is no new work for it.
    let follows =
        cluster[top].this_with.iter().any(|&id| cluster[id].score == Score::INFINITY && cluster[id].primary_role.is_some());
    let joins = |other: ResourceId| cluster[other].active_on.contains(&node) && cluster.is_single(other);
    let is_on_all_nodes = cluster[top].is_clone() && cluster[top].meta("clone-max").is_none();
    !(follows
        || is_on_all_nodes
        || leaves.iter().any(|leaf| is_there(leaf) || cluster[*leaf].fencing_device)
        || leaves.iter().any(|&leaf| cluster.colocated(leaf, |at| at.keeps_together()).any(joins)))
}

/// Whether a plan brings something new to a cordoned node.
pub(super) fn is_broken(cluster: &Cluster) -> bool {
    cordoned(cluster)
        .any(|node| cluster.top.iter().any(|&top| cluster.assigned_nodes(top).contains(&node) && is_kept_off(cluster, top, node)))
}

impl Schedule<'_> {
    /// The decision with the bans from the cordoned nodes. The placer reads them in the scores.
    pub(crate) fn with_cordons(&self) -> Option<Self> {
        let (cluster, mut bans) = (&self.run.cluster, Places::new());
        for node in cordoned(cluster) {
            for &top in cluster.top.iter().filter(|&&top| is_kept_off(cluster, top, node)) {
                for primitive in BTreeSet::from_iter(cluster.leaves(top).into_iter().map(|leaf| &cluster[leaf].xml_id)) {
                    bans.entry(primitive.clone()).or_default().insert(cluster[node].name.clone());
                }
            }
        }
        (!bans.is_empty()).then(|| self.again_with(self.run.precautions.clone().banning(BanReason::Cordon, bans)))
    }
}
