//! The actions that take a primitive from its current role to its next one (ACT section 9).

use smallvec::SmallVec;

use crate::actions::{actions_on_node, ensure_action, ensure_fencing_action, order_after_unfencing, relate, set_reason};
use crate::model::{ActionKey, MultipleActive, NodeId, OrderingKinds, Reason, ResourceId, Role, SchedulerState, Task};
use crate::plan::{migration, recurring};

/// How a primitive changes its node and role.
struct RoleChange {
    current: Option<NodeId>,
    assigned: Option<NodeId>,
    moving: bool,
    migrates: bool,
    need_stop: bool,
    need_promote: bool,
}

/// Plans all actions of a primitive.
pub fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    if run[id].next_role == Role::Unknown {
        run[id].next_role = if run[id].assigned.is_some() { Role::Started } else { Role::Stopped };
    }
    for source in run[id].dangling_sources.clone() {
        let stop = ensure_action(run, id, ActionKey::once(Task::Stop), Some(source), false);
        run[stop].aborts_migration = true;
    }
    let mut change = begin_role_change(run, id);
    if run[id].start_pending {
        let start = ensure_action(run, id, ActionKey::once(Task::Start), change.assigned, true);
        run[start].always_in_graph = true;
    }
    if !change.moving {
        check_in_place(run, id, &mut change);
    }
    plan_restart(run, id, &change);
    let (role, next) = (run[id].role, run[id].next_role);
    step_towards(run, id, role, next, change.assigned, false);
    recurring::create(run, id);
    if change.migrates {
        migration::create(run, id);
    }
}

/// Finds out whether a primitive moves, goes on with a migration, or is active on several nodes. A migration that can't go on is
/// forgotten (ACT-50.3 to 5).
fn begin_role_change(run: &mut SchedulerState<'_>, id: ResourceId) -> RoleChange {
    let (current, assigned) = (run.cluster.current_node(id), run[id].assigned);
    let moving = current.is_some() && assigned.is_some() && current != assigned && run[id].next_role >= Role::Started;
    let mut change = RoleChange {
        current,
        assigned,
        moving,
        migrates: moving && migration::is_possible(run, id),
        need_stop: moving,
        need_promote: false,
    };
    if let Some(migration) = run[id].partial_migration {
        let continues = change.migrates
            && run[id].active_on.len() == 2
            && current == Some(migration.source)
            && assigned == Some(migration.target);
        change.need_stop = true;
        if !continues {
            change.migrates = false;
            run[id].aborted_migration = run[id].partial_migration.take();
            run[id].stop_unexpected = false;
        }
        return change;
    }
    let multiply_active = run.cluster.active_count(id) > 1;
    let policy = run[id].multiple_active;
    run[id].stop_unexpected = multiply_active && policy == MultipleActive::StopUnexpected;
    if multiply_active && matches!(policy, MultipleActive::StopStart | MultipleActive::StopUnexpected) {
        change.need_stop = true;
    }
    change
}

/// Finds out whether a primitive that keeps its node has to restart or to be promoted again (ACT-50.7).
fn check_in_place(run: &mut SchedulerState<'_>, id: ResourceId, change: &mut RoleChange) {
    let resource = &run[id];
    if resource.failed && resource.must_stop {
        change.need_stop = true;
    } else if resource.failed {
        change.need_promote = resource.next_role == Role::Promoted;
    } else if resource.blocked {
        change.need_stop = true;
    } else if resource.role > Role::Started && change.current.is_some() && change.assigned.is_some() {
        let start = ensure_action(run, id, ActionKey::once(Task::Start), change.assigned, true);
        change.need_stop |= !run[start].optional;
    }
}

/// Plans a stop and a start, with demotion and promotion. They are optional unless the primitive has to stop (ACT-52).
fn plan_restart(run: &mut SchedulerState<'_>, id: ResourceId, change: &RoleChange) {
    let role = run[id].role;
    run[id].restarting = true;
    step_towards(run, id, role, Role::Stopped, change.assigned, !change.need_stop);
    let mut reached = Role::Stopped;
    // The next role is read at each step, because planning a start may lower it (ACT-12).
    while reached != role && role <= run[id].next_role && !run[id].blocked {
        let Some((next, task)) = next_step(reached, role) else { break };
        let required = change.need_stop || task == Task::Promote && change.need_promote;
        take_step(run, id, task, change.assigned, !required);
        reached = next;
    }
    run[id].restarting = false;
}

/// Returns the next role on the way to another one, and the task that leads there, or nothing at the end (ACT-51).
fn next_step(from: Role, to: Role) -> Option<(Role, Task)> {
    Some(match (from, to) {
        (Role::Unknown | Role::Started | Role::Unpromoted, Role::Stopped | Role::Unknown) => (Role::Stopped, Task::Stop),
        (Role::Unknown, _) => (Role::Stopped, Task::Stop),
        (Role::Stopped, Role::Started) => (Role::Started, Task::Start),
        (Role::Stopped, Role::Unpromoted | Role::Promoted) => (Role::Unpromoted, Task::Start),
        (Role::Started | Role::Unpromoted, Role::Promoted) => (Role::Promoted, Task::Promote),
        (Role::Unpromoted, Role::Started) => (Role::Stopped, Task::Stop),
        (Role::Promoted, _) => (Role::Unpromoted, Task::Demote),
        _ => return None,
    })
}

fn step_towards(run: &mut SchedulerState<'_>, id: ResourceId, from: Role, to: Role, node: Option<NodeId>, optional: bool) {
    let mut role = from;
    while role != to {
        let Some((next, task)) = next_step(role, to) else { return };
        take_step(run, id, task, node, optional);
        role = next;
    }
}

fn take_step(run: &mut SchedulerState<'_>, id: ResourceId, task: Task, node: Option<NodeId>, optional: bool) {
    match task {
        Task::Start => start(run, id, node, optional),
        Task::Promote => promote(run, id, node, optional),
        Task::Demote => demote(run, id, optional),
        _ => stop(run, id, optional),
    }
}

/// Returns whether a primitive stays on this node while it stops on others.
fn is_expected_node(run: &SchedulerState<'_>, id: ResourceId, node: Option<NodeId>) -> bool {
    let resource = &run[id];
    resource.stop_unexpected
        && resource.restarting
        && resource.next_role > Role::Stopped
        && node.is_some()
        && node == resource.assigned
}

/// Stops a primitive on every node where it is active (ACT-54).
fn stop(run: &mut SchedulerState<'_>, id: ResourceId, mut optional: bool) {
    for node in SmallVec::<NodeId, 4>::from(run[id].active_on.as_slice()) {
        if is_expected_node(run, id, Some(node)) {
            continue;
        }
        if let Some(migration) = run[id].partial_migration {
            if node == migration.target && run[id].assigned == Some(node) {
                continue;
            }
            optional = false;
        }
        let stop = ensure_action(run, id, ActionKey::once(Task::Stop), Some(node), optional);
        if run[id].assigned.is_none() {
            set_reason(run, stop, Reason::NodeAvailability, true);
        } else if run[id].stop_unexpected && run[id].restarting {
            set_reason(run, stop, Reason::MultiplyActive, true);
        }
        if !run[id].managed {
            run[stop].runnable = false;
        }
        if run[id].needs_unfencing() {
            let unfence = ensure_fencing_action(run, node, Some("on"), true, None, false);
            relate(run, stop, unfence, OrderingKinds::THEN_IMPLIES_FIRST);
        }
    }
}

/// Starts a primitive. A start that can't run stays optional (ACT-55).
fn start(run: &mut SchedulerState<'_>, id: ResourceId, node: Option<NodeId>, optional: bool) {
    let start = ensure_action(run, id, ActionKey::once(Task::Start), node, true);
    if let Some(node) = node {
        order_after_unfencing(run, id, node, start, OrderingKinds::FIRST_IMPLIES_THEN);
    }
    if run[start].runnable && !optional {
        run[start].optional = false;
    }
    if is_expected_node(run, id, node) {
        run[start].pseudo = true;
    }
}

/// Promotes a primitive, if every start on that node can run (ACT-56).
fn promote(run: &mut SchedulerState<'_>, id: ResourceId, node: Option<NodeId>, optional: bool) {
    let Some(node) = node else { return };
    let starts = actions_on_node(run, id, ActionKey::once(Task::Start), node);
    if starts.iter().all(|&start| run[start].runnable) {
        let promote = ensure_action(run, id, ActionKey::once(Task::Promote), Some(node), optional);
        if is_expected_node(run, id, Some(node)) {
            run[promote].pseudo = true;
        }
        return;
    }
    for promote in actions_on_node(run, id, ActionKey::once(Task::Promote), node) {
        run[promote].runnable = false;
    }
}

/// Demotes a primitive on every node where it is active (ACT-57).
fn demote(run: &mut SchedulerState<'_>, id: ResourceId, optional: bool) {
    for node in run[id].active_on.clone() {
        if !is_expected_node(run, id, Some(node)) {
            ensure_action(run, id, ActionKey::once(Task::Demote), Some(node), optional);
        }
    }
}
