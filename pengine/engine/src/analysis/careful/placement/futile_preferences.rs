//! Keeps an optional follower from drawing a primary to a node that has no room for the followers (NODE-94).
//!
//! The scheduler chooses a primary before it looks for room beside it. So a follower's preference can take the primary to a node where that
//! follower doesn't fit, or where another one has to stop.

use std::collections::{BTreeMap, BTreeSet};

use super::reservations::follows_primary;
use super::stranded_followers::with_followers;
use crate::cib::Score;
use crate::model::{Cluster, Colocation, NodeId, ResourceId, Role, SchedulerState};
use crate::schedule::Schedule;

/// The nodes on which a clone is to get a primary that it doesn't have there now.
fn new_primaries(cluster: &Cluster, clone: ResourceId) -> BTreeSet<NodeId> {
    let is_new =
        |&instance: &ResourceId| cluster.next_role_of(instance) == Role::Promoted && !cluster.is_primary_in_place(instance);
    let instances = cluster[clone].children.iter().copied().filter(is_new);
    instances.filter_map(|instance| cluster.single_assigned_node(instance)).collect()
}

/// The ids of those colocations with one clone that should not count, if a run promotes that clone on `targets`.
fn futile_colocations(run: &SchedulerState<'_>, colocations: &[&Colocation], targets: &BTreeSet<NodeId>) -> Vec<String> {
    let cluster = &run.cluster;
    let followers = |colocation: &Colocation| {
        let all = with_followers(cluster, colocation.dependent).into_iter();
        all.filter(|&leaf| cluster.is_single(leaf) && cluster.competes(leaf))
    };
    let mut bound = colocations.iter().copied().filter(|colocation| follows_primary(colocation)).flat_map(followers);
    let strands_one = bound.any(|leaf| run.is_crowded_out(leaf));
    let misses_target = |leaf: ResourceId| {
        let own = cluster[leaf].assigned.and_then(|node| run.own_score(leaf, node));
        targets.iter().any(|&target| run.own_score(leaf, target) > own)
    };
    let optional = colocations.iter().copied().filter(|colocation| !colocation.score.is_mandatory());
    let futile = optional.filter(|colocation| strands_one || followers(colocation).any(misses_target));
    futile.map(|colocation| colocation.id.clone()).collect()
}

impl Schedule<'_> {
    /// The scheduler's run without the preferences that `placed` has shown to be futile. None if there are no further ones.
    ///
    /// All other scores still count, such as those of agents and bans.
    pub(super) fn without_futile_preferences(&self, placed: &Self) -> Option<Self> {
        let (run, cluster) = (&placed.run, &placed.run.cluster);
        let mut by_clone: BTreeMap<ResourceId, Vec<&Colocation>> = BTreeMap::new();
        for (_, colocation) in cluster.colocations.iter() {
            if colocation.score > Score::ZERO && colocation.primary_role == Some(Role::Promoted) {
                by_clone.entry(colocation.primary).or_default().push(colocation);
            }
        }
        let mut futile = BTreeSet::new();
        for (clone, colocations) in by_clone {
            let targets = new_primaries(cluster, clone);
            if !targets.is_empty() {
                futile.extend(futile_colocations(run, &colocations, &targets));
            }
        }
        if futile.is_subset(&self.run.precautions.futile_colocations) {
            return None;
        }
        let mut precautions = self.run.precautions.clone();
        precautions.futile_colocations.extend(futile);
        Some(self.again_with(precautions))
    }
}
