//! Chooses the node on which the placer keeps room for a primitive that the scheduler places (NODE-70).
//!
//! The scheduler's own run packs all resources anew, so its choice is only a first guess. It may move a healthy resource into room that
//! another one keeps, and it may give the only room that a resource can use to one that could run anywhere.

use super::followed_primaries::{OtherPrimaries, nodes_in_role};
use super::modelling::{earlier_members, foreseen_node};
use crate::cib::Score;
use crate::model::{Cluster, Colocation, NodeId, ResourceId, Role, SchedulerState};

/// The longest chain of colocations that may lead from a follower to a primary. The limit also ends the search in a circle.
const MOST_LINKS: usize = 8;

/// The node on which the placer keeps room for a primitive, if any. `assigned` is the node of the primitive's stored assignment.
pub(super) fn reserved_node(
    run: &SchedulerState<'_>,
    leaf: ResourceId,
    assigned: Option<NodeId>,
    primaries: &OtherPrimaries,
) -> Option<NodeId> {
    let (cluster, foreseen) = (&run.cluster, foreseen_node(run, leaf));
    if !cluster.is_single(leaf) {
        return foreseen;
    }
    let is_free = colocations_of(cluster, leaf).all(|colocation| !colocation.score.is_mandatory());
    let assigned = assigned.filter(|_| is_free);
    let is_allowed = |&node: &NodeId| run.own_score(leaf, node).is_some();
    match foreseen {
        Some(target) if is_optional_move(cluster, leaf, target) => {
            let may_stay = |&node: &NodeId| cluster.allowed[leaf].score(node).is_some_and(|score| !score.is_negative());
            let own = if cluster.is_active(leaf) { cluster.present_node(leaf).filter(may_stay) } else { assigned };
            // It can still move into free room. So nothing is preempted for a mere preference.
            own.filter(is_allowed).or(foreseen)
        }
        None if run.is_crowded_out(leaf) => node_of_primary(run, leaf, primaries).or(assigned).filter(is_allowed),
        _ => foreseen,
    }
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
        let colocations = members.iter().flat_map(|&member| colocations_of(cluster, member));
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

fn colocations_of(cluster: &Cluster, leaf: ResourceId) -> impl Iterator<Item = &Colocation> {
    cluster.ancestry(leaf).flat_map(|own| &cluster[own].this_with).map(|&id| &cluster[id])
}
