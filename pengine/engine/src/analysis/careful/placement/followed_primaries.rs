//! Foresees the primaries for the units that have to run with them, or apart from them.
//!
//! The preferences of such a unit can move a primary in the scheduler's own run. If the unit then gets no room on the node that it prefers,
//! its pin takes that preference away, and the primary stays. The placer must not stop or move the unit for a switchover that never comes.

use std::collections::{BTreeMap, BTreeSet};

use super::fleet::{Fleet, UnitKind};
use super::modelling::foreseen_node;
use crate::model::{Cluster, Colocation, NodeId, Places, ResourceId, Role, SchedulerState};
use crate::schedule::Schedule;

/// The nodes of the primaries, by promotable clone.
pub(super) type OtherPrimaries = BTreeMap<ResourceId, BTreeSet<NodeId>>;

pub(super) fn by_name(cluster: &Cluster, primaries: &OtherPrimaries) -> Places {
    let names = |nodes: &BTreeSet<NodeId>| nodes.iter().map(|&node| cluster[node].name.clone()).collect();
    primaries.iter().map(|(&clone, nodes)| (cluster[clone].id.clone(), names(nodes))).collect()
}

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

/// Whether a primitive follows a primary that the placer expects on another node than the scheduler's own run.
pub(super) fn follows_other_primaries(run: &SchedulerState<'_>, leaf: ResourceId, others: &OtherPrimaries) -> bool {
    let cluster = &run.cluster;
    let colocations = cluster.colocations_of(leaf);
    let mut clones = colocations.filter(|at| at.primary_role == Some(Role::Promoted)).map(|at| cluster.top_of(at.primary));
    clones.any(|clone| nodes_in_role(run, clone, Some(Role::Promoted), others) != promoted_in(run, &cluster[clone].id))
}

/// The colocations by which units follow the role of a clone.
fn role_colocations<'c>(fleet: &Fleet<'c>) -> impl Iterator<Item = &'c Colocation> {
    let cluster = fleet.cluster;
    let parts = fleet.units.iter().filter(|unit| unit.kind != UnitKind::Reserved).flat_map(|unit| unit.parts.iter());
    let colocations = parts.flat_map(|part| cluster.colocations_of(part.leaf));
    colocations.filter(|at| at.primary_role.is_some() && at.dependent_role.is_none())
}

/// The nodes on which a run promotes a clone. A run with pins may have further instances, so the clone is found by its name.
pub(super) fn promoted_in(run: &SchedulerState<'_>, clone: &str) -> BTreeSet<NodeId> {
    let leaves = run.cluster.find(clone).into_iter().flat_map(|clone| run.cluster.leaves(clone));
    leaves.filter(|&leaf| run[leaf].next_role == Role::Promoted).filter_map(|leaf| run[leaf].assigned).collect()
}

/// The primaries that end up on other nodes than the placer has expected. Only clones count that a unit follows by role.
pub(super) fn unforeseen(fleet: &Fleet<'_>, run: &SchedulerState<'_>, placed: &SchedulerState<'_>) -> OtherPrimaries {
    let (cluster, mut found) = (&run.cluster, OtherPrimaries::new());
    for clone in BTreeSet::from_iter(role_colocations(fleet).map(|at| cluster.top_of(at.primary))) {
        let nodes = promoted_in(placed, &cluster[clone].id);
        let foreseen = nodes_in_role(run, clone, Some(Role::Promoted), &OtherPrimaries::new());
        // A promotion that is merely put off is no reason to place anything in another way.
        if nodes.len() == foreseen.len() && nodes != foreseen {
            found.insert(clone, nodes);
        }
    }
    found
}

/// The primitives that follow a clone whose replica has lost its room only in the scheduler's own run. That run could not promote the
/// replica, so it doesn't tell where they belong.
fn misled_followers<'c>(fleet: &Fleet<'c>, run: &SchedulerState<'_>) -> Vec<&'c str> {
    let (cluster, mut found) = (fleet.cluster, Vec::new());
    let is_displaced = |leaf: ResourceId| run[leaf].role == Role::Unpromoted && foreseen_node(run, leaf) != run[leaf].assigned;
    for colocation in role_colocations(fleet) {
        if cluster.leaves(colocation.primary).into_iter().any(is_displaced) {
            found.extend(cluster.leaves(colocation.dependent).into_iter().map(|leaf| cluster[leaf].xml_id.as_str()));
        }
    }
    found
}

impl Schedule<'_> {
    /// The primaries that belong on other nodes than the placer has expected for a decision.
    pub(super) fn other_primaries(&self, fleet: &Fleet<'_>, placed: &Self) -> OtherPrimaries {
        let (found, followers) = (unforeseen(fleet, &self.run, &placed.run), misled_followers(fleet, &self.run));
        if !found.is_empty() || followers.is_empty() {
            return found;
        }
        // The pins of the followers would only confirm what was expected. All others give the replicas their room back.
        unforeseen(fleet, &self.run, &placed.without_pins(&followers).run)
    }

    fn without_pins(&self, resources: &[&str]) -> Self {
        let mut precautions = self.run.precautions.clone();
        for &resource in resources {
            precautions.pins.remove(resource);
        }
        self.again_with(precautions)
    }
}
