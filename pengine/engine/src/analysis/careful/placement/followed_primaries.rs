//! Foresees the primaries for the units that have to run with them, or apart from them.
//!
//! The preferences of such a unit can move a primary in the scheduler's own run. If the unit then gets no room on the node that it prefers,
//! its pin takes that preference away, and the primary stays. The placer must not stop or move the unit for a switchover that never comes.

use std::collections::{BTreeMap, BTreeSet};

use super::fleet::{Fleet, UnitKind};
use super::modelling::foreseen_node;
use crate::model::{NodeId, ResourceId, Role, SchedulerState};

/// The nodes of the primaries, by promotable clone.
pub(super) type OtherPrimaries = BTreeMap<ResourceId, BTreeSet<NodeId>>;

/// The nodes on which a resource will have a role.
pub(super) fn nodes_in_role(
    run: &SchedulerState<'_>,
    resource: ResourceId,
    role: Option<Role>,
    others: &OtherPrimaries,
) -> BTreeSet<NodeId> {
    let foreseen = |role| foreseen_in_role(run, resource, role).into_iter().filter_map(|leaf| foreseen_node(run, leaf));
    match (others.get(&run.cluster.top_of(resource)), role) {
        (Some(primaries), Some(Role::Promoted)) => primaries.clone(),
        (Some(primaries), Some(Role::Unpromoted)) => foreseen(None).filter(|node| !primaries.contains(node)).collect(),
        _ => foreseen(role).collect(),
    }
}

/// The primitives of a resource that will have a role. A primary that keeps its node against the scheduler's own run also keeps its
/// role, so the promotions of that run don't count.
fn foreseen_in_role(run: &SchedulerState<'_>, resource: ResourceId, role: Option<Role>) -> Vec<ResourceId> {
    let mut leaves = run.cluster.leaves(resource);
    let is_primary = |leaf: ResourceId| run[leaf].role == Role::Promoted;
    let is_displaced = |leaf: ResourceId| is_primary(leaf) && foreseen_node(run, leaf) != run[leaf].assigned;
    if role == Some(Role::Promoted) && leaves.iter().any(|&leaf| is_displaced(leaf)) {
        leaves.retain(|&leaf| is_displaced(leaf) || is_primary(leaf) && run[leaf].next_role == Role::Promoted);
    } else {
        leaves.retain(|&leaf| role.is_none_or(|role| run[leaf].next_role == role));
    }
    leaves
}

/// The primaries that end up on other nodes than the placer has expected. Only clones count that a unit follows by role.
pub(super) fn unforeseen(fleet: &Fleet<'_>, run: &SchedulerState<'_>, placed: &SchedulerState<'_>) -> OtherPrimaries {
    let (cluster, mut found) = (&run.cluster, OtherPrimaries::new());
    let parts = fleet.units.iter().filter(|unit| unit.kind != UnitKind::Reserved).flat_map(|unit| unit.parts.iter());
    let colocations = parts.flat_map(|part| cluster.ancestry(part.leaf)).flat_map(|own| &cluster[own].this_with);
    let by_role = colocations.map(|&id| &cluster[id]).filter(|at| at.primary_role.is_some() && at.dependent_role.is_none());
    for clone in BTreeSet::from_iter(by_role.map(|at| cluster.top_of(at.primary))) {
        // That run may have further instances, so the clone is found by its name.
        let leaves = placed.cluster.find(&cluster[clone].id).into_iter().flat_map(|clone| placed.cluster.leaves(clone));
        let promoted = leaves.filter(|&leaf| placed[leaf].next_role == Role::Promoted);
        let nodes = BTreeSet::from_iter(promoted.filter_map(|leaf| placed[leaf].assigned));
        let foreseen = nodes_in_role(run, clone, Some(Role::Promoted), &OtherPrimaries::new());
        // A promotion that is merely put off is no reason to place anything in another way.
        if nodes.len() == foreseen.len() && nodes != foreseen {
            found.insert(clone, nodes);
        }
    }
    found
}
