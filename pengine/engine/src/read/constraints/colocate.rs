//! Creates a colocation together with its orderings.

use crate::actions::order;
use crate::model::{ActionKey, Colocation, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task, add_colocation};

/// Adds a colocation to the lists of both resources, with the orderings that it needs (COLO-19).
pub fn colocate(run: &mut SchedulerState<'_>, colocation: Colocation) {
    let Some(id) = add_colocation(run, colocation) else { return };
    let Colocation { dependent, primary, dependent_role, primary_role, score, .. } = run[id];
    if score.is_minus_infinite() {
        order_apart(run, (dependent, dependent_role), (primary, primary_role));
        order_apart(run, (primary, primary_role), (dependent, dependent_role));
    }
}

/// Orders the resource that leaves a node before the one that comes there (COLO-25).
fn order_apart(run: &mut SchedulerState<'_>, leaves: (ResourceId, Option<Role>), comes: (ResourceId, Option<Role>)) {
    let losing: &[Task] = match leaves.1 {
        Some(Role::Promoted) => &[Task::Demote],
        Some(Role::Unpromoted) => &[Task::Stop, Task::Promote],
        _ => &[Task::Stop],
    };
    let gaining: &[Task] = match comes.1 {
        Some(Role::Promoted) => &[Task::Promote],
        Some(Role::Unpromoted) => &[Task::Start, Task::Demote],
        _ => &[Task::Start],
    };
    let key = |resource: ResourceId, task: Task| Side::Key(resource, ActionKey::once(task));
    for loss in losing {
        for gain in gaining {
            order(run, key(leaves.0, *loss), key(comes.0, *gain), OrderingKinds::REQUIRED_ON_SAME_NODE);
        }
    }
}
