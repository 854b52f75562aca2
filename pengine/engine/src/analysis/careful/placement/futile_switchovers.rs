//! Keeps a healthy primary on its node if only an optional follower would move it, and there is no room for the followers (NODE-94).
//!
//! The scheduler chooses a primary before it looks for room beside it. So a follower's preference can move the primary to a node where that
//! follower doesn't fit, or where another one has to stop.

use std::collections::{BTreeMap, BTreeSet};

use super::followed_primaries::promoted_in;
use super::reservations::follows_primary;
use super::stranded_followers::with_followers;
use crate::cib::Score;
use crate::model::{Cluster, Colocation, NodeId, Pin, PinReason, Places, ResourceId, Role, SchedulerState};
use crate::schedule::Schedule;

/// The nodes of a clone's healthy primaries.
fn present_primaries(cluster: &Cluster, clone: ResourceId) -> BTreeSet<NodeId> {
    let primaries = cluster.leaves(clone).into_iter().filter(|&leaf| cluster[leaf].role == Role::Promoted);
    primaries.filter_map(|leaf| cluster.healthy_node(leaf)).collect()
}

/// The optional followers whose preferences should not count, if a run moves the primaries of their clone to `targets`.
fn followers_to_ignore(run: &SchedulerState<'_>, colocations: &[&Colocation], targets: &BTreeSet<NodeId>) -> Vec<ResourceId> {
    let cluster = &run.cluster;
    let followers = |colocation: &&Colocation| with_followers(cluster, colocation.dependent);
    let mut bound = colocations.iter().filter(|colocation| follows_primary(colocation)).flat_map(followers);
    let stops_one = bound.any(|leaf| cluster.healthy_node(leaf).is_some() && run.is_crowded_out(leaf));
    let misses_target = |leaf: ResourceId| {
        let own = cluster[leaf].assigned.and_then(|node| run.own_score(leaf, node));
        targets.iter().any(|&target| run.own_score(leaf, target) > own)
    };
    let mut found = Vec::new();
    for leaves in colocations.iter().filter(|colocation| !colocation.score.is_mandatory()).map(followers) {
        let singles = Vec::from_iter(leaves.into_iter().filter(|&leaf| cluster.is_single(leaf)));
        if stops_one || singles.iter().any(|&leaf| cluster.competes(leaf) && misses_target(leaf)) {
            found.extend(singles);
        }
    }
    found
}

impl Schedule<'_> {
    /// The decision in which such primaries stay. None if `placed` moves none of them.
    pub(super) fn without_futile_switchovers(&self, placed: &Self) -> Option<Self> {
        let (run, cluster) = (&placed.run, &placed.run.cluster);
        let mut by_clone: BTreeMap<ResourceId, Vec<&Colocation>> = BTreeMap::new();
        for (_, colocation) in cluster.colocations.iter() {
            if colocation.score > Score::ZERO && colocation.primary_role == Some(Role::Promoted) {
                by_clone.entry(cluster.top_of(colocation.primary)).or_default().push(colocation);
            }
        }
        let (mut precautions, mut doubtful) = (run.precautions.clone(), Vec::new());
        for (clone, colocations) in by_clone {
            let (id, present) = (&cluster[clone].id, present_primaries(cluster, clone));
            let next = promoted_in(run, id);
            if present.is_subset(&next) || present.iter().any(|&node| !cluster[node].is_available()) {
                continue;
            }
            let ignored = followers_to_ignore(run, &colocations, &(&next - &present));
            if ignored.is_empty() {
                continue;
            }
            // The pins of all followers would only confirm the switchover. One that gets no node at all moves nothing.
            for leaf in colocations.iter().flat_map(|colocation| with_followers(cluster, colocation.dependent)) {
                precautions.pins.remove(&cluster[leaf].xml_id);
            }
            let nowhere = Pin { nodes: Vec::new(), reason: PinReason::NoRoom };
            precautions.pins.extend(ignored.into_iter().map(|leaf| (cluster[leaf].xml_id.clone(), nowhere.clone())));
            doubtful.push((id, present));
        }
        if doubtful.is_empty() {
            return None;
        }
        // A switchover for any other reason, such as an agent's score or a ban, also happens in this run, and so goes ahead.
        precautions.fixed_primaries.clone_from(&self.run.precautions.fixed_primaries);
        let (unswayed, mut staying) = (self.again_with(precautions), Places::new());
        for (id, present) in doubtful.into_iter().filter(|(id, present)| promoted_in(&unswayed.run, id) == *present) {
            staying.insert(id.clone(), present.into_iter().map(|node| cluster[node].name.clone()).collect());
        }
        self.placed_around(staying)
    }
}
