//! Finding or creating an action. Each call also updates the action's flags (ACT section 2).

use crate::actions::{can_fence, meta, operation_settings, request_fencing};
use crate::cib::NoQuorumPolicy;
use crate::model::{
    Action, ActionId, ActionKey, FenceReason, NodeId, Reason, Requirement, ResourceId, Role, SchedulerState, Task,
};

/// Finds or creates a resource's action and updates its flags (ACT-8 to ACT-11).
pub fn ensure_action(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    key: ActionKey,
    node: Option<NodeId>,
    optional: bool,
) -> ActionId {
    let task = match key.notify {
        Some(crate::model::NotifyPhase::Pre | crate::model::NotifyPhase::Post) => Task::Notify,
        Some(_) => Task::Notified,
        None => key.task,
    };
    ensure_action_as(run, resource, key, task, node, optional)
}

/// As [`ensure_action`], for a cancel: its task differs from that of its key.
pub fn ensure_action_as(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    key: ActionKey,
    task: Task,
    node: Option<NodeId>,
    optional: bool,
) -> ActionId {
    let found = claim_first_on(run, resource, key, node);
    let action = found.unwrap_or_else(|| create_action(run, resource, key, task, node, optional));
    update_optional(run, resource, action, optional);
    run[action].has_own_parameters |= run[action].node.is_some();
    update_runnable(run, resource, action);
    action
}

/// Creates a required stop that is neither among the actions of its resource, nor found by its key.
pub fn create_unlisted_stop(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) -> ActionId {
    let key = ActionKey::once(Task::Stop);
    let operation = Some(operation_settings(run, resource, key, Task::Stop));
    let stop = Action {
        operation,
        optional: false,
        has_own_parameters: true,
        ..Action::new(Some(resource), Some(node), key, Task::Stop)
    };
    let id = run.plan.graph.add_node(stop);
    update_runnable(run, resource, id);
    id
}

fn create_action(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    key: ActionKey,
    task: Task,
    node: Option<NodeId>,
    optional: bool,
) -> ActionId {
    let operation = operation_settings(run, resource, key, task);
    let requirement = requirement(run, resource, task);
    let on_dc = task == Task::LrmDelete;
    let action =
        Action { operation: Some(operation), requirement, on_dc, optional, ..Action::new(Some(resource), node, key, task) };
    let id = run.plan.add(action);
    run[resource].actions.push(id);
    id
}

fn requirement(run: &SchedulerState<'_>, resource: ResourceId, task: Task) -> Requirement {
    use crate::model::Requires;
    if !matches!(task, Task::Start | Task::Promote) {
        return Requirement::Nothing;
    }
    match run[resource].requires {
        Requires::Nothing => Requirement::Nothing,
        Requires::Quorum => Requirement::Quorum,
        Requires::Fencing | Requires::Unfencing => Requirement::Fencing,
    }
}

/// Updates whether an action is optional. One-time actions of unmanaged resources are always optional (ACT-9).
fn update_optional(run: &mut SchedulerState<'_>, resource: ResourceId, id: ActionId, optional: bool) {
    let is_unmanaged = run[id].node.is_some() && !run[id].pseudo && !run[resource].managed;
    if is_unmanaged && meta(run, id, "interval").is_none() {
        run[id].optional = true;
    } else if !optional {
        run[id].optional = false;
    }
}

/// Updates whether an action can run (ACT-11). Each request does this, so an action may become runnable again and lose its
/// reason.
fn update_runnable(run: &mut SchedulerState<'_>, resource: ResourceId, id: ActionId) {
    if run[id].pseudo {
        return;
    }
    let Some(node) = run[id].node else {
        run[id].runnable = false;
        return;
    };
    if !run[id].on_dc && is_unreachable(run, node) {
        run[id].runnable = false;
        if run[resource].managed && run[id].task == Task::Stop && !run[node].unclean {
            request_fencing(run, node, FenceReason::StopUnrunnable, false);
        }
        return;
    }
    if !run[id].on_dc && run[node].pending {
        run[id].runnable = false;
        return;
    }
    if run[id].requirement == Requirement::Nothing {
        run[id].reason = None;
        run[id].runnable = !run.cluster.is_guest(node) || can_fence(run, node);
        return;
    }
    match quorum_policy(run, resource) {
        NoQuorumPolicy::Stop => make_unrunnable(run, id, Reason::NoQuorum),
        NoQuorumPolicy::Demote => {
            let next = &mut run[resource].next_role;
            *next = (*next).min(Role::Unpromoted);
            run[id].runnable = true;
        }
        NoQuorumPolicy::Freeze => {
            let role_rises = run.cluster.next_role_of(resource) > run.cluster.role_of(resource);
            if !run.cluster.is_active(resource) || role_rises {
                make_unrunnable(run, id, Reason::QuorumFreeze);
            }
        }
        _ => run[id].runnable = true,
    }
}

fn is_unreachable(run: &SchedulerState<'_>, node: NodeId) -> bool {
    !run[node].online && (!run.cluster.is_guest(node) || run[node].reset_needed)
}

fn make_unrunnable(run: &mut SchedulerState<'_>, id: ActionId, reason: Reason) {
    run[id].runnable = false;
    run[id].reason = Some(reason);
}

/// Returns the no-quorum policy for starting or promoting a resource (ACT-12).
fn quorum_policy(run: &SchedulerState<'_>, resource: ResourceId) -> NoQuorumPolicy {
    let has_role = matches!(run.cluster.role_of(resource), Role::Promoted | Role::Unpromoted);
    match run.cluster.options.no_quorum_policy {
        _ if run.cluster.has_quorum => NoQuorumPolicy::Ignore,
        // The policy applies only to instances of promotable clones that are running.
        NoQuorumPolicy::Demote if !has_role => NoQuorumPolicy::Stop,
        policy => policy,
    }
}

/// Returns the actions of a resource with this key on this node, oldest first. Actions without a node get this node (ACT-5).
pub fn claim_on_node(run: &mut SchedulerState<'_>, resource: ResourceId, key: ActionKey, node: NodeId) -> Vec<ActionId> {
    if run.plan.claim(resource, key, node) {
        run.collective_counts.mark_outdated(&run.cluster, resource);
    }
    run.plan.on_node(resource, key, node).collect()
}

/// Returns the oldest action of a resource with this key. If a node is given, actions without a node get it, and only actions
/// on it count (ACT-5).
pub fn claim_first_on(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    key: ActionKey,
    node: Option<NodeId>,
) -> Option<ActionId> {
    let Some(node) = node else { return run.plan.with_key(resource, key).first().copied() };
    if run.plan.claim(resource, key, node) {
        run.collective_counts.mark_outdated(&run.cluster, resource);
    }
    run.plan.on_node(resource, key, node).next()
}

/// Plans to clear a resource's fail count on a node (ACT-87).
pub fn clear_fail_count(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, reason: Reason) -> ActionId {
    let action = ensure_action(run, resource, ActionKey::once(Task::ClearFailcount), Some(node), false);
    run[action].meta.insert("op_no_wait", "true");
    set_reason(run, action, reason, true);
    action
}

/// Finds or creates a pseudo-action without resource. It is optional and runnable (ACT-13).
pub fn ensure_named_action(run: &mut SchedulerState<'_>, name: &str) -> ActionId {
    if let Some(&known) = run.plan.by_name.get(name) {
        return known;
    }
    let task = run.cluster.tasks.task(name);
    let action =
        Action { name: Some(name.into()), optional: true, pseudo: true, ..Action::new(None, None, ActionKey::once(task), task) };
    run.plan.add(action)
}

/// Finds or creates a pseudo-action of a group, clone or bundle. It has no node and is always runnable (ACT-13).
pub fn ensure_pseudo_action(run: &mut SchedulerState<'_>, resource: ResourceId, key: ActionKey, optional: bool) -> ActionId {
    let action = ensure_action(run, resource, key, None, optional);
    run[action].pseudo = true;
    run[action].runnable = true;
    action
}

/// Sets the reason of an action. An earlier reason stays unless `overwrite` is set.
pub fn set_reason(run: &mut SchedulerState<'_>, action: ActionId, reason: Reason, overwrite: bool) {
    if overwrite || run[action].reason.is_none() {
        run[action].reason = Some(reason);
    }
}
