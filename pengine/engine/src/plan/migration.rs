//! Live migration: a resource moves to another node without a stop (ACT section 11).

use crate::actions::{ensure_action, order_tasks};
use crate::model::{ActionKey, OrderingKinds, ResourceId, SchedulerState, Task};

/// Returns whether a resource that moves can migrate (ACT-74).
#[must_use]
pub fn is_possible(run: &SchedulerState<'_>, id: ResourceId) -> bool {
    let resource = &run[id];
    let is_clean = |node: Option<crate::model::NodeId>| node.is_some_and(|node| !run[node].unclean);
    resource.may_migrate
        && resource.managed
        && !resource.failed
        && !resource.start_pending
        && is_clean(run.cluster.current_node(id))
        && is_clean(resource.assigned)
}

/// Plans the migration from the current to the assigned node (ACT-76). If the first half is done already, only the second is
/// planned.
pub fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    let (Some(source), Some(target)) = (run.cluster.current_node(id), run[id].assigned) else { return };
    let is_half_done = run[id].partial_migration.is_some();
    let start = ensure_action(run, id, ActionKey::once(Task::Start), Some(target), true);
    let stop = ensure_action(run, id, ActionKey::once(Task::Stop), Some(source), true);
    let migrate_to = (!is_half_done).then(|| ensure_action(run, id, ActionKey::once(Task::MigrateTo), Some(source), true));
    let migrate_from = ensure_action(run, id, ActionKey::once(Task::MigrateFrom), Some(target), true);
    run[start].pseudo = true;
    let requirement = run[start].requirement;
    for action in [Some(start), Some(stop), migrate_to, Some(migrate_from)].into_iter().flatten() {
        run[action].migratable = true;
    }
    let inherits = migrate_to.unwrap_or(migrate_from);
    run[inherits].requirement = requirement;

    let blocked = OrderingKinds::SEQUENCE | OrderingKinds::UNMIGRATABLE_THEN_BLOCKS;
    if is_half_done {
        order_tasks(run, (id, Task::Monitor), (id, Task::MigrateFrom), OrderingKinds::SEQUENCE);
    } else {
        order_tasks(run, (id, Task::Monitor), (id, Task::MigrateTo), OrderingKinds::SEQUENCE);
        order_tasks(run, (id, Task::MigrateTo), (id, Task::MigrateFrom), blocked);
    }
    order_tasks(run, (id, Task::MigrateFrom), (id, Task::Stop), blocked);
    order_tasks(run, (id, Task::MigrateFrom), (id, Task::Start), blocked | OrderingKinds::UNRUNNABLE_FIRST_REVIVES);

    let (from, to) = (run[source].name.clone(), run[target].name.clone());
    for action in [migrate_to, Some(migrate_from)].into_iter().flatten() {
        let meta = &mut run[action].meta;
        meta.insert("migrate_source", from.clone());
        meta.insert("migrate_target", to.clone());
    }
    if let Some(migrate_to) = migrate_to
        && !run[id].is_connection
    {
        run[migrate_to].meta.insert("record-pending", "true");
    }
}
