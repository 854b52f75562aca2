//! Giving a resource its node, or none, and taking it back (PLACE-75 to PLACE-79).

use crate::model::{Action, Expectation, MissingPartner, NodeId, ResourceId, Role, SchedulerState, Task, is_usable};
use crate::place::assignment::AssignmentMode;
use crate::place::score_lines::note_utilization;
use crate::place::utilization;

/// Takes the node away from a resource that found no partner among `others`. The resource stops (PLACE-77). Returns whether it
/// had a node.
pub fn force_unassigned(run: &mut SchedulerState<'_>, resource: ResourceId, others: ResourceId) -> bool {
    if !run[resource].is_primitive() {
        let children = run[resource].children.clone();
        return children.into_iter().fold(false, |changed, child| force_unassigned(run, child, others) | changed);
    }
    let assigned = run[resource].assigned;
    if let Some(trace) = &mut run.score_trace {
        trace.record_missing_partner(resource, MissingPartner { others, node: assigned });
    }
    let changed = assigned.is_some();
    leave_without_node(run, resource, AssignmentMode::Final);
    changed
}

/// Gives a primitive the chosen node, unless it can't run there (PLACE-76). Returns the node that it has now.
pub(super) fn commit(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: Option<NodeId>,
    mode: AssignmentMode,
) -> Option<NodeId> {
    let accepted = node.filter(|&node| accepts(run, resource, node));
    let Some(node) = accepted else {
        leave_without_node(run, resource, mode);
        return None;
    };
    let score = run.cluster.allowed[resource].score(node).unwrap_or_default();
    assign_node(run, resource, node);
    run[resource].assigned_score = score;
    Some(node)
}

/// Leaves a primitive on its node, whatever its scores are (PLACE-65.9).
pub(super) fn pin(run: &mut SchedulerState<'_>, resource: ResourceId, node: Option<NodeId>, mode: AssignmentMode) {
    match node {
        Some(node) => {
            assign_node(run, resource, node);
            // For colocations the node's own score counts, not the one in the resource's table (COLO-62).
            run[resource].assigned_score = run[node].score;
        }
        None => leave_without_node(run, resource, mode),
    }
}

/// Returns whether a resource can run on a node. A guest node may still be offline, because its guest may be started.
fn accepts(run: &SchedulerState<'_>, resource: ResourceId, node: NodeId) -> bool {
    let entry = run.cluster.allowed[resource].get(node);
    entry.is_some_and(|entry| is_usable(run, node, entry) || (run.cluster.is_guest(node) && !entry.score.is_negative()))
}

fn assign_node(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    unassign(run, resource);
    set_unassigned(run, resource, false);
    run[resource].assigned = Some(node);
    if let Some(entry) = run.cluster.allowed.table_mut(resource).get_mut(node) {
        entry.count += 1;
    }
    run[node].assigned += 1;
    utilization::take(run, resource, node);
    note_utilization(run, resource, node);
}

/// Leaves a resource without node. If that is final, the resource stops (PLACE-77).
pub(super) fn leave_without_node(run: &mut SchedulerState<'_>, resource: ResourceId, mode: AssignmentMode) {
    unassign(run, resource);
    set_unassigned(run, resource, false);
    if mode == AssignmentMode::Tentative {
        return;
    }
    run[resource].next_role = Role::Stopped;
    for id in run[resource].actions.clone() {
        let action = &mut run[id];
        match action.task {
            Task::Stop => action.optional = false,
            Task::Start => action.runnable = false,
            _ if action.key.interval != 0 && !expects_inactive(action) => action.runnable = false,
            _ => {}
        }
    }
}

/// Returns whether a monitor expects the resource to be stopped. Such a monitor still runs if the resource has no node.
fn expects_inactive(action: &Action) -> bool {
    action.expects == Some(Expectation::Inactive)
}

/// Takes the node away from a resource and from all that it consists of (PLACE-78).
pub(super) fn unassign(run: &mut SchedulerState<'_>, resource: ResourceId) {
    set_unassigned(run, resource, true);
    for child in run[resource].children.clone() {
        unassign(run, child);
    }
    if let Some(node) = run[resource].assigned.take() {
        run.collective_counts.note_unassigned(&run.cluster, resource);
        let count = &mut run[node].assigned;
        *count = count.saturating_sub(1);
        utilization::give_back(run, resource, node);
    }
}

/// Notes whether a resource still has to be assigned.
pub(super) fn set_unassigned(run: &mut SchedulerState<'_>, resource: ResourceId, unassigned: bool) {
    if std::mem::replace(&mut run[resource].unassigned, unassigned) != unassigned {
        run.colocated_utilization.note(&run.cluster, resource, unassigned);
    }
}
