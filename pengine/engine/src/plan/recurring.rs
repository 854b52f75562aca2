//! Recurring actions: monitors that begin, go on, or are cancelled (ACT section 10).

use crate::actions::{actions_on_node, claim_on_node, ensure_action, ensure_action_as, order, order_tasks, relate};
use crate::model::{ActionId, ActionKey, Expectation, NodeId, Op, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task};

/// Plans the recurring actions of a primitive.
pub fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    if run[id].blocked || run[id].maintenance {
        return;
    }
    let runs_on =
        run[id].assigned.filter(|&node| !run[node].maintenance && (run[id].next_role != Role::Stopped || !run[id].managed));
    let start = runs_on.map(|node| (node, ensure_action(run, id, ActionKey::once(Task::Start), Some(node), true)));
    let ops = run[id].ops.clone();
    for op in ops.iter().filter(|op| recurs(op)) {
        match (role_of(op), start) {
            (Some(Role::Stopped), _) => create_inactive(run, id, op),
            (_, Some((node, start))) => create_active(run, id, op, node, start),
            _ => {}
        }
    }
}

pub fn role_of(op: &Op) -> Option<Role> {
    op.role.as_deref().and_then(Role::parse)
}

/// Returns whether an operation is a valid recurring one (ACT-62).
#[must_use]
pub fn recurs(op: &Op) -> bool {
    let known_role = op.role.is_none() || role_of(op).is_some();
    op.interval_ms > 0 && op.enabled && !op.duplicate && !op.id.is_empty() && op.task.may_recur() && known_role
}

/// Returns whether a recurring operation runs for an active resource with this role (ACT-63).
#[must_use]
pub fn is_for_role(op: &Op, role: Role) -> bool {
    role_of(op).map_or(role != Role::Promoted, |own| own == role)
}

/// Plans the monitor of an active resource on its node (ACT-63).
fn create_active(run: &mut SchedulerState<'_>, id: ResourceId, op: &Op, node: NodeId, start: ActionId) {
    let key = ActionKey::recurring(op.task, op.interval_ms);
    let markers = actions_on_node(run, id, key, node);
    let optional = run[start].optional && !markers.is_empty() && !markers.iter().any(|&marker| run[marker].reschedule);
    let next = run[id].next_role;
    if !is_for_role(op, next) {
        // The monitor is for another role. If it runs, it is cancelled.
        if optional {
            cancel_for_role(run, id, key, node);
        }
        return;
    }
    let monitor = ensure_action(run, id, key, Some(node), optional);
    if !run[start].runnable || !run[node].is_online_clean() {
        run[monitor].runnable = false;
    }
    if next == Role::Promoted {
        run[monitor].expects = Some(Expectation::Promoted);
    }
    if run[id].managed {
        order_monitor(run, id, monitor);
    }
}

fn order_monitor(run: &mut SchedulerState<'_>, id: ResourceId, monitor: ActionId) {
    let follows = OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::UNRUNNABLE_BLOCKS;
    let in_order = OrderingKinds::SEQUENCE | OrderingKinds::UNRUNNABLE_BLOCKS;
    let may_reload = run.plan.may_reload(id);
    let mut after = |task: Task, kinds: OrderingKinds| {
        order(run, Side::Key(id, ActionKey::once(task)), Side::Action(monitor), kinds);
    };
    after(Task::Start, follows);
    if may_reload {
        after(Task::ReloadAgent, follows);
    }
    let (role, next) = (run[id].role, run[id].next_role);
    let mut after = |task: Task| order(run, Side::Key(id, ActionKey::once(task)), Side::Action(monitor), in_order);
    if next == Role::Promoted {
        after(Task::Promote);
    } else if role == Role::Promoted {
        after(Task::Demote);
    }
}

/// Cancels a recurring action. If an action with its key exists, that one becomes the cancellation (ACT-36).
pub fn cancel(run: &mut SchedulerState<'_>, id: ResourceId, key: ActionKey, node: NodeId) -> ActionId {
    let cancel = ensure_action_as(run, id, key, Task::Cancel, Some(node), false);
    let operation = run.cluster.tasks.name(key.task).to_owned();
    let action = &mut run[cancel];
    action.task = Task::Cancel;
    action.meta.insert("operation", operation);
    action.meta.insert("interval", key.interval.to_string());
    cancel
}

/// Cancels a monitor for another role, before the action that changes the role.
fn cancel_for_role(run: &mut SchedulerState<'_>, id: ResourceId, key: ActionKey, node: NodeId) {
    let cancel = cancel(run, id, key, node);
    let changes = match (run[id].role, run[id].next_role) {
        (Role::Started | Role::Unpromoted, Role::Promoted) => Task::Promote,
        (Role::Started | Role::Unpromoted, Role::Stopped) => Task::Stop,
        (Role::Promoted, _) => Task::Demote,
        _ => return,
    };
    order(run, Side::Action(cancel), Side::Key(id, ActionKey::once(changes)), OrderingKinds::UNRUNNABLE_BLOCKS);
}

/// Plans the monitors that check on all other nodes that the resource doesn't run there (ACT-65).
fn create_inactive(run: &mut SchedulerState<'_>, id: ResourceId, op: &Op) {
    if !run[id].unique {
        return;
    }
    let key = ActionKey::recurring(op.task, op.interval_ms);
    for node in run.cluster.node_order.clone() {
        let exists = !actions_on_node(run, id, key, node).is_empty();
        if run[id].assigned == Some(node) {
            if exists {
                cancel_before_start(run, id, key, node);
            }
            continue;
        }
        let monitor = ensure_action(run, id, key, Some(node), exists);
        run[monitor].expects = Some(Expectation::Inactive);
        if run[id].managed {
            for probe in claim_on_node(run, id, ActionKey::probe(), node) {
                relate(run, probe, monitor, OrderingKinds::UNRUNNABLE_BLOCKS);
            }
        }
        order_after_stops(run, id, node, monitor);
        if !run[node].is_online_clean() {
            run[monitor].runnable = false;
        }
    }
}

fn cancel_before_start(run: &mut SchedulerState<'_>, id: ResourceId, key: ActionKey, node: NodeId) {
    let cancel = cancel(run, id, key, node);
    if matches!(run[id].next_role, Role::Started | Role::Unpromoted) {
        order(run, Side::Action(cancel), Side::Key(id, ActionKey::once(Task::Start)), OrderingKinds::UNRUNNABLE_BLOCKS);
    }
}

fn order_after_stops(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, monitor: ActionId) {
    for stop in actions_on_node(run, id, ActionKey::once(Task::Stop), node) {
        if !run[stop].optional && !run[monitor].optional && !run[id].managed {
            run[monitor].optional = true;
        }
        if !run[stop].runnable {
            run[monitor].runnable = false;
        }
        if run[id].managed {
            let kinds = OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::UNRUNNABLE_BLOCKS;
            order(run, Side::Action(stop), Side::Action(monitor), kinds);
        }
    }
}

/// Orders a stop before a cancellation (ACT-36).
pub fn stop_before_cancel(run: &mut SchedulerState<'_>, id: ResourceId, cancel: ActionId) {
    order(run, Side::Key(id, ActionKey::once(Task::Stop)), Side::Action(cancel), OrderingKinds::SEQUENCE);
}

/// Plans that a resource's history be deleted from a node, between its stop and its start (ACT-86).
pub fn clean_up(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) {
    if run[id].failed || !run[node].is_online_clean() {
        return;
    }
    ensure_action(run, id, ActionKey::once(Task::Delete), Some(node), false);
    order_tasks(run, (id, Task::Stop), (id, Task::Delete), OrderingKinds::SEQUENCE);
    order_tasks(run, (id, Task::Delete), (id, Task::Start), OrderingKinds::SEQUENCE);
}
