//! Pairing instances of two collectives (INST-62).

use rustc_hash::FxHashMap;

use crate::model::{InstancesByNode, Kind, NodeId, PairingPhase, ResourceId, Role, SchedulerState};
use crate::place::colocation::attribute_view::AttributeView;
use crate::place::colocation::effect::is_blocked;
use crate::place::node_order::sorted;

impl PairingPhase {
    fn node_of(self, run: &SchedulerState<'_>, resource: ResourceId) -> Option<NodeId> {
        match self {
            PairingPhase::Current => run.cluster.single_active_node(resource),
            PairingPhase::Next => run.cluster.single_assigned_node(resource),
        }
    }

    fn role_of(self, run: &SchedulerState<'_>, resource: ResourceId) -> Role {
        match self {
            PairingPhase::Current => run.cluster.role_of(resource),
            PairingPhase::Next => run.cluster.next_role_of(resource),
        }
    }
}

/// Returns the instance of a clone or bundle that a resource is paired with (INST-62). Two nodes match if the attribute has the
/// same value on both; without `attribute` only the same node matches.
#[must_use]
pub fn compatible_instance(
    run: &SchedulerState<'_>,
    resource: ResourceId,
    collective: ResourceId,
    role: Option<Role>,
    phase: PairingPhase,
    attribute: Option<&str>,
) -> Option<ResourceId> {
    let candidates: Vec<(ResourceId, NodeId)> = candidates(run, collective, role, phase).collect();
    let matches = |instance: ResourceId, at: NodeId, node: NodeId| {
        at == node || attribute.is_some_and(|attribute| AttributeView::new(run, attribute, instance).is_same(at, node))
    };
    let on = |node: NodeId| candidates.iter().find(|&&(instance, at)| matches(instance, at, node)).map(|&(instance, _)| instance);
    if candidates.is_empty() { None } else { first_fit(run, resource, phase, on) }
}

/// Returns the instances that a resource may be paired with, and their nodes.
fn candidates(
    run: &SchedulerState<'_>,
    collective: ResourceId,
    role: Option<Role>,
    phase: PairingPhase,
) -> impl Iterator<Item = (ResourceId, NodeId)> {
    let instances = match &run[collective].kind {
        Kind::Bundle(bundle) => bundle.replicas.iter().filter_map(|replica| replica.container).collect(),
        _ => run[collective].children.clone(),
    };
    let fits =
        move |instance: &ResourceId| role.is_none_or(|role| phase.role_of(run, *instance) == role) && !is_blocked(run, *instance);
    instances.into_iter().filter(fits).filter_map(move |instance| Some((instance, phase.node_of(run, instance)?)))
}

/// Returns the instance on the resource's node. If the resource has no node, its allowed nodes are tried, best first.
fn first_fit(
    run: &SchedulerState<'_>,
    resource: ResourceId,
    phase: PairingPhase,
    on: impl Fn(NodeId) -> Option<ResourceId>,
) -> Option<ResourceId> {
    match phase.node_of(run, resource) {
        Some(node) => on(node),
        None => sorted(run, &run.cluster.allowed[resource], None).into_iter().find_map(on),
    }
}

impl InstancesByNode {
    /// Notes where the instances of a clone or bundle are at this moment.
    #[must_use]
    pub fn new(run: &SchedulerState<'_>, collective: ResourceId, phase: PairingPhase) -> Self {
        let mut first_on = FxHashMap::default();
        for (instance, node) in candidates(run, collective, None, phase) {
            first_on.entry(node).or_insert(instance);
        }
        Self { phase, first_on }
    }

    /// Returns the instance that a resource is paired with (INST-62).
    #[must_use]
    pub fn of(&self, run: &SchedulerState<'_>, resource: ResourceId) -> Option<ResourceId> {
        if self.first_on.is_empty() {
            return None;
        }
        first_fit(run, resource, self.phase, |node| self.first_on.get(&node).copied())
    }
}
