//! Orderings between keys, which are kept until all actions exist, and relations between existing actions (ORD sections 4 and
//! 7).

use crate::model::{ActionId, ActionKey, Ordering, OrderingKinds, ResourceId, SchedulerState, Side, Task};

/// Relates two actions, unless one of these kinds already relates them (ORD-45). Returns whether the relation is new.
pub fn relate(run: &mut SchedulerState<'_>, first: ActionId, then: ActionId, kinds: OrderingKinds) -> bool {
    if kinds.is_empty() || first == then {
        return false;
    }
    let decisive = is_decisive(run, first, then, kinds);
    run.plan.relate(first, then, kinds, decisive)
}

/// Whether a relation can decide more than the order of two single actions. Most relations can't: a bundle with a thousand
/// replicas has half a million of them.
fn is_decisive(run: &SchedulerState<'_>, first: ActionId, then: ActionId, kinds: OrderingKinds) -> bool {
    let is_single = |action: ActionId| run[action].resource.is_none_or(|resource| run[resource].is_primitive());
    kinds != OrderingKinds::SEQUENCE || !is_single(first) || !is_single(then)
}

/// Adds an ordering, and the matching ones for live migration (ORD-14, ORD-15).
pub fn order(run: &mut SchedulerState<'_>, first: Side, then: Side, kinds: OrderingKinds) {
    run.plan.orderings.push(Ordering { first, then, kinds });
    let later = task_of(run, then).map(|(resource, _)| resource);
    if let Side::Key(resource, ActionKey { task: Task::ReloadAgent, .. }) = first {
        run.plan.awaits_reload |= later != Some(resource);
    }
    if later.is_some_and(|resource| run[resource].may_migrate) {
        let equivalents = migration_equivalents(run, first, then);
        run.plan.orderings.extend(equivalents);
    }
}

/// Adds an ordering between two one-time actions of resources.
pub fn order_tasks(run: &mut SchedulerState<'_>, first: (ResourceId, Task), then: (ResourceId, Task), kinds: OrderingKinds) {
    let side = |(resource, task): (ResourceId, Task)| Side::Key(resource, ActionKey::once(task));
    order(run, side(first), side(then), kinds);
}

/// Returns the resource and the task of one side, unless it is a notification.
fn task_of(run: &SchedulerState<'_>, side: Side) -> Option<(ResourceId, Task)> {
    match side {
        Side::Key(resource, key) if key.notify.is_none() => Some((resource, key.task)),
        Side::Key(..) => None,
        Side::Action(action) => Some((run[action].resource?, run[action].task)),
    }
}

/// Returns the orderings for live migration, if the later resource may migrate.
fn migration_equivalents(run: &SchedulerState<'_>, first: Side, then: Side) -> Vec<Ordering> {
    let (Some((a, first_task)), Some((b, then_task))) = (task_of(run, first), task_of(run, then)) else {
        return Vec::new();
    };
    let a_migrates = run[a].may_migrate;
    if a == b || run.cluster.is_ancestor(a, b) || run.cluster.is_ancestor(b, a) {
        return Vec::new();
    }
    let unless_migrating =
        if a_migrates { OrderingKinds::SEQUENCE | OrderingKinds::UNLESS_MIGRATABLE } else { OrderingKinds::SEQUENCE };
    let is_partial = run[b].partial_migration.is_some();
    let mut found = Vec::new();
    let mut add = |first: Task, then: Task, kinds: OrderingKinds| {
        let side = |resource, task| Side::Key(resource, ActionKey::once(task));
        found.push(Ordering { first: side(a, first), then: side(b, then), kinds });
    };
    match (first_task, then_task) {
        (Task::Start, Task::Start) => {
            if a_migrates {
                add(Task::MigrateFrom, Task::MigrateTo, OrderingKinds::SEQUENCE);
            }
            add(Task::Start, Task::MigrateTo, unless_migrating);
        }
        (Task::Stop, Task::Stop) => {
            add(Task::Stop, Task::MigrateTo, unless_migrating);
            if is_partial {
                add(Task::Stop, Task::MigrateFrom, unless_migrating);
            }
        }
        (Task::Promote, Task::Start) => add(Task::Promote, Task::MigrateTo, OrderingKinds::SEQUENCE),
        (Task::Demote, Task::Stop) => {
            add(Task::Demote, Task::MigrateTo, OrderingKinds::SEQUENCE);
            if is_partial {
                add(Task::Demote, Task::MigrateFrom, OrderingKinds::SEQUENCE);
            }
        }
        _ => {}
    }
    found
}
