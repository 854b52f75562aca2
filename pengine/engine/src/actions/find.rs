//! Finding actions, and their meta-attributes.

use crate::model::{ActionId, ActionKey, NodeId, ResourceId, SchedulerState, Task};

/// Returns a meta-attribute of an action: one that the plan added, or one of its operation.
#[must_use]
pub fn meta<'r>(run: &'r SchedulerState<'_>, action: ActionId, name: &str) -> Option<&'r str> {
    let added = run[action].meta.get(name);
    let configured = || run.plan.operations[run[action].operation?].meta.get(name);
    added.or_else(configured)
}

/// Returns the actions of a resource with this key on this node, oldest first.
#[must_use]
pub fn actions_on_node(run: &SchedulerState<'_>, resource: ResourceId, key: ActionKey, node: NodeId) -> Vec<ActionId> {
    run.plan.on_node(resource, key, node).collect()
}

/// Returns a resource's newest action with this task, on this node if one is given (ACT-5).
#[must_use]
pub fn newest_action(run: &SchedulerState<'_>, resource: ResourceId, task: Task, node: Option<NodeId>) -> Option<ActionId> {
    let matches = |&&id: &&ActionId| run[id].task == task && (node.is_none() || run[id].node == node);
    actions_with_task(run, resource, task).iter().rev().find(matches).copied()
}

/// Returns all actions of a resource that can have this task, oldest first. Some of them may have another one.
pub fn actions_with_task<'r>(run: &'r SchedulerState<'_>, resource: ResourceId, task: Task) -> &'r [ActionId] {
    if task.is_settled() { run.plan.with_task(resource, task) } else { &run[resource].actions }
}

/// Returns the oldest action of a resource with this key, on this node if one is given.
#[must_use]
pub fn first_on(run: &SchedulerState<'_>, resource: ResourceId, key: ActionKey, node: Option<NodeId>) -> Option<ActionId> {
    match node {
        Some(node) => run.plan.on_node(resource, key, node).next(),
        None => run.plan.with_key(resource, key).first().copied(),
    }
}
