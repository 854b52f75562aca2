//! What a colocation changes at this moment, if anything (COLO-44, COLO-54).

use crate::model::{Colocation, ResourceId, Role, SchedulerState};

/// What a colocation changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColocationEffect {
    /// Nothing.
    Nothing,
    /// Where the dependent runs.
    Location,
    /// Which role the dependent gets.
    Role,
}

/// Returns what a colocation of two primitives changes at this moment.
pub(super) fn effect(
    run: &SchedulerState<'_>,
    dependent: ResourceId,
    primary: ResourceId,
    colocation: &Colocation,
) -> ColocationEffect {
    if run[primary].unassigned {
        return ColocationEffect::Nothing;
    }
    match effect_if_unassigned(run, dependent, primary, colocation) {
        ColocationEffect::Location if !run[dependent].unassigned => ColocationEffect::Nothing,
        effect => effect,
    }
}

/// Returns what a colocation would change if neither resource were assigned (COLO-90).
pub fn effect_if_unassigned(
    run: &SchedulerState<'_>,
    dependent: ResourceId,
    primary: ResourceId,
    colocation: &Colocation,
) -> ColocationEffect {
    let (dependent, primary) = (role_view(run, dependent), role_view(run, primary));
    let chooses_role = matches!(colocation.dependent_role, Some(Role::Unpromoted | Role::Promoted));
    let in_promotable = run[dependent].parent.is_some_and(|parent| run[parent].promotable);
    if chooses_role && in_promotable && !run[dependent].unassigned {
        return ColocationEffect::Role;
    }
    let differs = |role: Option<Role>, resource: ResourceId| role.is_some_and(|role| role != run[resource].next_role);
    if differs(colocation.dependent_role, dependent) || differs(colocation.primary_role, primary) {
        return ColocationEffect::Nothing;
    }
    ColocationEffect::Location
}

/// Returns the resource whose role counts. For a container that is the resource inside.
pub(super) fn role_view(run: &SchedulerState<'_>, resource: ResourceId) -> ResourceId {
    if !run[resource].replica_container {
        return resource;
    }
    run.cluster.replica_of(resource).and_then(|replica| replica.child).unwrap_or(resource)
}

/// Returns whether the dependent's scores count for the primary (COLO-44).
pub fn has_influence(run: &SchedulerState<'_>, colocation: &Colocation, primary: ResourceId) -> bool {
    let dependent = colocation.dependent;
    let active = run[primary].active_on.len();
    let connects_bundle = run[dependent].is_connection && run.cluster.bundle_of(dependent).is_some();
    if connects_bundle && !run[primary].failed && active == 1 {
        return false;
    }
    colocation.influence || active == 0
}

/// Returns whether a resource or one of its parts is blocked.
pub fn is_blocked(run: &SchedulerState<'_>, resource: ResourceId) -> bool {
    run[resource].blocked || run[resource].children.iter().any(|&child| is_blocked(run, child))
}
