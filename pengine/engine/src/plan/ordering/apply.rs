//! Applying orderings. An ordering names actions by resource and task; a relation connects two actions of the plan (ORD section
//! 8).

use rustc_hash::FxHashMap;

use crate::actions::{ensure_action, relate};
use crate::model::{ActionId, ActionKey, Ordering, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task};

/// Applies every ordering in order of creation.
pub(super) fn relate_all(run: &mut SchedulerState<'_>) {
    let (mut firsts, mut thens, mut applied) = (Vec::new(), Vec::new(), AppliedOrderings::default());
    for index in 0..run.plan.orderings.len() {
        let ordering = run.plan.orderings[index];
        if is_repeated(run, ordering, &mut applied) {
            continue;
        }
        firsts.clear();
        add_firsts(run, ordering, &mut firsts);
        apply(run, ordering, &firsts, &mut thens);
    }
}

/// The orderings applied so far, and the number of actions on each side.
type AppliedOrderings = FxHashMap<Ordering, (usize, usize)>;

/// Returns whether the same ordering was applied to the same actions before, so that it would add no relation. The probes of
/// containers cause that: they are ordered with the starts of others for each node again (INST-77).
fn is_repeated(run: &SchedulerState<'_>, ordering: Ordering, applied: &mut AppliedOrderings) -> bool {
    let (Side::Key(first, first_key), Side::Key(then, then_key)) = (ordering.first, ordering.then) else { return false };
    let firsts = find(run, first, first_key).len();
    // Actions are never removed, so equal numbers mean the same actions.
    firsts > 1 && {
        let both = (firsts, find(run, then, then_key).len());
        applied.insert(ordering, both) == Some(both)
    }
}

/// Applies an ordering to these first actions. `thens` is only a buffer.
fn apply(run: &mut SchedulerState<'_>, ordering: Ordering, firsts: &[ActionId], thens: &mut Vec<ActionId>) {
    for &first in firsts {
        let mut kinds = ordering.kinds;
        thens.clear();
        add(run, ordering.then, thens);
        // A stop that ends a migration is no reason for a start (ACT-82).
        if run[first].aborts_migration && run[first].resource == resource_of(run, ordering.then) {
            kinds -= OrderingKinds::FIRST_IMPLIES_THEN;
        }
        for &then in &*thens {
            relate(run, first, then, kinds);
        }
    }
}

pub(super) fn resource_of(run: &SchedulerState<'_>, side: Side) -> Option<ResourceId> {
    match side {
        Side::Key(resource, _) => Some(resource),
        Side::Action(action) => run[action].resource,
    }
}

/// Adds the actions of one side, oldest first.
fn add(run: &SchedulerState<'_>, side: Side, actions: &mut Vec<ActionId>) {
    match side {
        Side::Action(action) => actions.push(action),
        Side::Key(resource, key) => actions.extend_from_slice(find(run, resource, key)),
    }
}

/// Returns the actions with a key. A deletion in the CIB and one on the node have the same key in orderings (ACT-4).
fn find<'r>(run: &'r SchedulerState<'_>, resource: ResourceId, key: ActionKey) -> &'r [ActionId] {
    let found = run.plan.with_key(resource, key);
    if found.is_empty() && key.task == Task::LrmDelete {
        return run.plan.with_key(resource, ActionKey::once(Task::Delete));
    }
    found
}

/// Adds the first actions of an ordering. If there is none, one is created without node, so that it can't run and blocks the
/// later actions (ORD-52).
fn add_firsts(run: &mut SchedulerState<'_>, ordering: Ordering, firsts: &mut Vec<ActionId>) {
    add(run, ordering.first, firsts);
    let Side::Key(resource, key) = ordering.first else { return };
    let is_settled = |task: Task, role: Role| key.task == task && key.notify.is_none() && run.cluster.role_of(resource) == role;
    let may_be_missing = || {
        resource_of(run, ordering.then) == Some(resource)
            || is_settled(Task::Stop, Role::Stopped)
            || is_settled(Task::Demote, Role::Unpromoted)
    };
    if firsts.is_empty() && !may_be_missing() {
        firsts.push(ensure_action(run, resource, key, None, true));
    }
}
