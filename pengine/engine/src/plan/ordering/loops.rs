//! Relations that would make a loop: between a guest's launcher and the resources inside, and through load (ORD-90, GRAPH section
//! 7).

use petgraph::Direction::Incoming;
use petgraph::graph::EdgeIndex;
use rustc_hash::FxHashSet;

use crate::model::{ActionId, OrderingKinds, SchedulerState, Task};
use crate::plan::selection::inputs::selects_input;

/// Disables these relations, newest action first.
pub(super) fn break_all(run: &mut SchedulerState<'_>) {
    for then in crate::plan::ordering::newest_first(run) {
        let mut walk = run.plan.graph.neighbors_directed(then, Incoming).detach();
        while let Some((edge, first)) = walk.next(&run.plan.graph) {
            let kinds = run.plan.graph[edge].before;
            let is_migration = run[then].task == Task::MigrateTo && run[then].resource.is_some();
            if crosses_guest(run, kinds, first, then)
                || kinds == OrderingKinds::LOAD && is_migration && closes_loop(run, edge, first, then)
            {
                run.plan.graph[edge].before = OrderingKinds::empty();
            }
        }
    }
}

/// Returns whether the first action is inside the guest that the later action's resource launches.
fn crosses_guest(run: &SchedulerState<'_>, kinds: OrderingKinds, first: ActionId, then: ActionId) -> bool {
    let Some(resource) = run[then].resource.filter(|&resource| !run[resource].launched.is_empty()) else { return false };
    let Some(node) = run[first].node.filter(|_| run[first].resource.is_some()) else { return false };
    !kinds.contains(OrderingKinds::GUEST_ALLOWED) && run[node].is_remote_kind() && run.cluster.launcher_of(node) == Some(resource)
}

/// Returns whether the inputs of `first` lead back to `origin` (GRAPH-31).
fn closes_loop(run: &mut SchedulerState<'_>, edge: EdgeIndex, first: ActionId, origin: ActionId) -> bool {
    if !check_input(run, edge, first, origin) {
        return false;
    }
    let mut seen = FxHashSet::default();
    let mut open = vec![first];
    while let Some(at) = open.pop() {
        if at == origin {
            return true;
        }
        if !seen.insert(at) {
            continue;
        }
        let mut walk = run.plan.graph.neighbors_directed(at, Incoming).detach();
        while let Some((edge, before)) = walk.next(&run.plan.graph) {
            if check_input(run, edge, before, at) {
                open.push(before);
            }
        }
    }
    false
}

/// Returns whether a relation would be an input of the graph, and disables one that never can be.
fn check_input(run: &mut SchedulerState<'_>, edge: EdgeIndex, first: ActionId, then: ActionId) -> bool {
    let mut kinds = run.plan.graph[edge].before;
    let selected = selects_input(run, &mut kinds, first, then, false);
    run.plan.graph[edge].before = kinds;
    selected
}
