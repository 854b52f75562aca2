//! Chooses the node on which the placer keeps room for a primitive that the scheduler places (NODE-70).
//!
//! The scheduler's own run packs all resources anew, so its choice is only a first guess. It may move a healthy resource into room that
//! another one keeps, and it may give the only room that a resource can use to one that could run anywhere.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::followed_primaries::{OtherPrimaries, nodes_in_role};
use super::modelling::{earlier_members, foreseen_node};
use crate::cib::Score;
use crate::model::{Cluster, Colocation, NodeId, ResourceId, Role, SchedulerState};

/// The longest chain of colocations that may lead from a follower to a primary. The limit also ends the search in a circle.
const MOST_LINKS: usize = 8;

/// The nodes of the primaries beside which the scheduler has left no room for a resource that must follow them.
pub(super) fn contested_nodes(run: &SchedulerState<'_>, primaries: &OtherPrimaries) -> BTreeSet<NodeId> {
    let crowded_out = run.cluster.resources.ids().filter(|&leaf| run.cluster.is_single(leaf) && run.is_crowded_out(leaf));
    crowded_out.filter_map(|leaf| node_of_primary(run, leaf, primaries)).collect()
}

/// The node on which the placer keeps room for a primitive, if any. `assigned` is the node of the primitive's stored assignment.
pub(super) fn reserved_node(
    run: &SchedulerState<'_>,
    leaf: ResourceId,
    assigned: Option<NodeId>,
    primaries: &OtherPrimaries,
    contested: &BTreeSet<NodeId>,
) -> Option<NodeId> {
    let (cluster, foreseen) = (&run.cluster, foreseen_node(run, leaf));
    if !cluster.is_single(leaf) {
        return foreseen;
    }
    let assigned = assigned.filter(|_| cluster.colocations_of(leaf).all(|colocation| !colocation.score.is_mandatory()));
    let is_allowed = |&node: &NodeId| run.own_score(leaf, node).is_some();
    match foreseen {
        Some(target) if is_optional_move(cluster, leaf, target) => {
            let may_stay = |&node: &NodeId| cluster.allowed[leaf].score(node).is_some_and(|score| !score.is_negative());
            let own = if cluster.is_active(leaf) { cluster.present_node(leaf).filter(may_stay) } else { assigned };
            // It can still move into free room. So nothing is preempted for a mere preference.
            let elsewhere = || contested.contains(&target).then(|| uncontested_node(run, leaf, contested)).flatten();
            own.filter(is_allowed).or_else(elsewhere).or(foreseen)
        }
        None if run.is_crowded_out(leaf) => node_of_primary(run, leaf, primaries).or(assigned).filter(is_allowed),
        _ => foreseen,
    }
}

/// The best node that has free room for a stopped primitive and the rest of its group, if no colocation binds them to another resource.
fn uncontested_node(run: &SchedulerState<'_>, leaf: ResourceId, contested: &BTreeSet<NodeId>) -> Option<NodeId> {
    let (cluster, top) = (&run.cluster, run.cluster.top_of(leaf));
    let members = Vec::from_iter(cluster.leaves(top).into_iter().filter(|&member| cluster[member].assigned.is_some()));
    let is_bound = |at: &Colocation| at.score.is_mandatory() && cluster.top_of(at.primary) != top;
    if members.iter().any(|&member| cluster.is_active(member) || cluster.colocations_of(member).any(is_bound)) {
        return None;
    }
    let mut needs: BTreeMap<&str, i64> = BTreeMap::new();
    for (name, need) in members.iter().flat_map(|&member| cluster.needs(member)) {
        *needs.entry(name).or_default() += need;
    }
    let fits = |&node: &NodeId| {
        members.iter().all(|&member| run.own_score(member, node).is_some())
            && needs.iter().all(|(name, &need)| need <= cluster.room(node, name))
    };
    let (&first, nodes) = (members.first()?, cluster.nodes.ids().filter(|node| !contested.contains(node)));
    nodes.filter(fits).min_by_key(|&node| (Reverse(run.own_score(first, node)), &cluster[node].name))
}

fn is_optional_move(cluster: &Cluster, leaf: ResourceId, target: NodeId) -> bool {
    cluster.migration_target(leaf).is_none() && cluster.allowed[leaf].score(target) != Some(Score::INFINITY)
}

/// Whether no other primitive of its group lacks room. Otherwise healthy resources might make way for half a group.
pub(super) fn is_only_one_crowded_out(run: &SchedulerState<'_>, leaf: ResourceId) -> bool {
    run.cluster.leaves(run.cluster.top_of(leaf)).into_iter().all(|other| other == leaf || !run.is_crowded_out(other))
}

/// The node of the primary that a primitive must run with, directly or through others. None if one of them is colocated with anything else,
/// or can't be there.
fn node_of_primary(run: &SchedulerState<'_>, leaf: ResourceId, primaries: &OtherPrimaries) -> Option<NodeId> {
    let (cluster, mut next, mut needed) = (&run.cluster, leaf, Vec::new());
    for _ in 0..MOST_LINKS {
        let (top, members) = (cluster.top_of(next), Vec::from_iter(earlier_members(cluster, next).chain([next])));
        let colocations = members.iter().flat_map(|&member| cluster.colocations_of(member));
        let outer = Vec::from_iter(colocations.filter(|colocation| cluster.top_of(colocation.primary) != top));
        let primary = outer.first()?.primary;
        outer.iter().all(|colocation| colocation.primary == primary).then_some(())?;
        needed.extend(members);
        if outer.iter().copied().all(follows_primary) {
            let nodes = nodes_in_role(run, primary, Some(Role::Promoted), primaries);
            let node = nodes.first().copied().filter(|_| nodes.len() == 1)?;
            let has_node = |other: ResourceId| cluster.top_of(other) == cluster.top_of(leaf) || run[other].assigned == Some(node);
            return needed.into_iter().all(|other| run.own_score(other, node).is_some() && has_node(other)).then_some(node);
        }
        outer.iter().all(|colocation| colocation.keeps_together()).then_some(())?;
        next = cluster.leaves(primary).pop().filter(|&last| cluster.is_single(last))?;
    }
    None
}

/// Whether the dependent must run on the node of a promoted instance.
pub(super) fn follows_primary(colocation: &Colocation) -> bool {
    colocation.score == Score::INFINITY
        && colocation.attribute == "#uname"
        && (colocation.dependent_role, colocation.primary_role) == (None, Some(Role::Promoted))
}
