//! A primitive's own orderings (ACT-29 to ACT-31).

use crate::actions::{ensure_fencing_action, ensure_named_action, order};
use crate::cib::{PlacementStrategy, Score, compare_names};
use crate::model::{Action, ActionKey, Cause, NodeId, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task, ban_where};
use crate::plan::ordering::implicit::{colocate_parts, link};

/// The name of the action that marks that the stops on a node are done, without the name of the node.
const LOAD_STOPPED: &str = "load_stopped_";

/// Creates them. An unmanaged primitive has none.
pub(super) fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    if !run[id].managed {
        return;
    }
    let restart = OrderingKinds::SEQUENCE | OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::RESTART;
    link(run, id, Task::Stop, id, Task::Start, restart);
    if run.cluster.is_promotable(id) || run[id].role == Role::Promoted {
        link(run, id, Task::Demote, id, Task::Stop, OrderingKinds::PROMOTED_THEN_IMPLIES_FIRST);
        link(run, id, Task::Start, id, Task::Promote, OrderingKinds::UNRUNNABLE_BLOCKS);
    }
    let cancels = OrderingKinds::SAME_NODE | OrderingKinds::THEN_CANCELS_FIRST;
    link(run, id, Task::LrmDelete, id, Task::Monitor, cancels);
    if run.cluster.unfencing && run[id].needs_unfencing() && !run[id].fencing_device {
        order_around_unfencing(run, id);
    }
    if !run[id].utilization.is_empty() && run.cluster.options.placement_strategy != PlacementStrategy::Default {
        order_around_load(run, id);
    }
    if let Some(launcher) = run[id].launcher {
        follow_launcher(run, id, launcher);
    }
    if run[id].is_connection || run[id].fencing_device {
        ban_remote_kind(run, id);
    }
}

/// Returns the nodes of a resource's table, sorted by name.
fn nodes_by_name(run: &SchedulerState<'_>, id: ResourceId) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = run.cluster.allowed[id].iter().map(|(node, _)| node).collect();
    nodes.sort_by(|&a, &b| compare_names(&run[a].name, &run[b].name));
    nodes
}

/// Orders a stop before the unfencing of the node, and the unfencing before a start (FENCE-12).
fn order_around_unfencing(run: &mut SchedulerState<'_>, id: ResourceId) {
    for node in nodes_by_name(run, id) {
        let unfence = ensure_fencing_action(run, node, Some("on"), true, None, false);
        let key = |task| Side::Key(id, ActionKey::once(task));
        order(run, key(Task::Stop), Side::Action(unfence), OrderingKinds::SEQUENCE | OrderingKinds::SAME_NODE);
        let follows = OrderingKinds::FIRST_IMPLIES_SAME_NODE_THEN | OrderingKinds::SAME_NODE;
        order(run, Side::Action(unfence), key(Task::Start), follows);
    }
}

/// Orders stops before starts on the same node, so that the capacity is free before another resource needs it (PLACE-94).
fn order_around_load(run: &mut SchedulerState<'_>, id: ResourceId) {
    let key = |task| Side::Key(id, ActionKey::once(task));
    for node in run[id].active_on.clone() {
        let load = load_stopped(run, node);
        order(run, key(Task::Stop), Side::Action(load), OrderingKinds::LOAD);
    }
    for node in nodes_by_name(run, id) {
        let load = load_stopped(run, node);
        order(run, Side::Action(load), key(Task::Start), OrderingKinds::LOAD);
        order(run, Side::Action(load), key(Task::MigrateTo), OrderingKinds::LOAD);
    }
}

pub(super) fn load_stopped(run: &mut SchedulerState<'_>, node: NodeId) -> crate::model::ActionId {
    let action = ensure_named_action(run, &format!("{LOAD_STOPPED}{}", run[node].name));
    run[action].node = Some(node);
    run[action].optional = false;
    action
}

/// Whether an action marks that the stops on a node are done. Such an action is in every plan, whatever the resources do.
pub fn is_load_stopped(action: &Action) -> bool {
    action.name.as_deref().is_some_and(|name| name.starts_with(LOAD_STOPPED))
}

/// Orders and colocates a resource with the one that launches it (ACT-30, and lines 7 to 10 of ACT-29).
fn follow_launcher(run: &mut SchedulerState<'_>, id: ResourceId, launcher: ResourceId) {
    if run[id].is_connection {
        if !run[id].allows_nested_remote {
            ban_remote_kind(run, launcher);
        }
        link(run, launcher, Task::Monitor, id, Task::Stop, OrderingKinds::SEQUENCE);
    } else {
        let connection = if run[launcher].is_connection { Some(launcher) } else { run.cluster.guest_connection_of(launcher) };
        if let Some(node) = connection.and_then(|connection| run.cluster.node_of_connection(connection)) {
            ban_where(run, id, Cause::Container(launcher), |_, at| at != node);
            return;
        }
    }
    let follows = OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::UNRUNNABLE_BLOCKS;
    link(run, launcher, Task::Start, id, Task::Start, follows);
    link(run, id, Task::Stop, launcher, Task::Stop, OrderingKinds::THEN_IMPLIES_FIRST);
    let score = if run[id].allows_nested_remote { Score::new(10_000) } else { Score::INFINITY };
    colocate_parts(run, "#resource-with-container", id, launcher, score, true);
}

/// Bans a resource from remote and guest nodes (PLACE-26).
fn ban_remote_kind(run: &mut SchedulerState<'_>, id: ResourceId) {
    ban_where(run, id, Cause::NestedRemote, |run, node| run.cluster.is_connected_remote_kind(node));
}
