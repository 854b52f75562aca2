//! The actions and orderings that only a careful decision has. Without precautions, all of these do nothing.

use std::collections::{BTreeMap, BTreeSet};

use petgraph::visit::EdgeRef;

use crate::actions::{create_unlisted_stop, ensure_action, ensure_fencing_action, order, relate};
use crate::model::{ActionId, ActionKey, NodeId, OrderingKinds, ResourceId, SchedulerState, Side, Stray, Task};

/// Plans the stops on the nodes where a probe has failed (NODE-81). No ordering finds such a stop by its key, so it restarts nothing.
pub fn create_stray_stops(run: &mut SchedulerState<'_>) {
    for index in 0..run.history.strays.len() {
        let Stray { resource, node, .. } = run.history.strays[index];
        if run[resource].managed && !run[node].unclean {
            run.history.strays[index].stop = Some(create_unlisted_stop(run, resource, node));
        } else if run[resource].blocked && !run[resource].must_stop {
            // A blocked resource has no start, and its dependents would stop for lack of one.
            ensure_action(run, resource, ActionKey::once(Task::Start), run[resource].assigned, true);
        }
    }
}

/// Lets a resource start or migrate only after it is known to be stopped on these nodes.
pub fn order_starts_after_strays(run: &mut SchedulerState<'_>) {
    for Stray { resource, node, stop } in run.history.strays.clone() {
        // A resource that needs no fencing doesn't wait for a lost node anyway, and a device may be needed for this very fencing.
        let awaits_fencing = run[node].unclean && run[node].online && !run[resource].fencing_device;
        let Some(first) = stop.or_else(|| awaits_fencing.then(|| ensure_fencing_action(run, node, None, true, None, false)))
        else {
            continue;
        };
        // These kinds make the start wait even for an action that can't run, and never make it required.
        let kinds = OrderingKinds::SEQUENCE | OrderingKinds::THEN_IMPLIES_FIRST;
        for task in [Task::Start, Task::MigrateTo] {
            order(run, Side::Action(first), Side::Key(resource, ActionKey::once(task)), kinds);
        }
    }
}

/// Gives the stops on such a node the order that groups and constraints give to the other stops of their resources.
pub fn order_stray_stops(run: &mut SchedulerState<'_>) {
    let mut by_node: BTreeMap<NodeId, BTreeMap<ResourceId, ActionId>> = BTreeMap::new();
    for stray in &run.history.strays {
        by_node.entry(stray.node).or_default().extend(stray.stop.map(|stop| (stray.resource, stop)));
    }
    for (node, mut stops) in by_node {
        for &resource in &run[node].running {
            let stop = run.plan.on_node(resource, ActionKey::once(Task::Stop), node).find(|&stop| !run[stop].optional);
            stops.extend(stop.map(|stop| (resource, stop)));
        }
        for (&resource, &stop) in &stops {
            for later in next_stops(run, resource, &stops) {
                relate(run, stop, later, OrderingKinds::SEQUENCE);
            }
        }
    }
}

/// The nearest of some stops whose resources have to stop after this one.
fn next_stops(run: &SchedulerState<'_>, resource: ResourceId, stops: &BTreeMap<ResourceId, ActionId>) -> Vec<ActionId> {
    let mut open = run.plan.with_key(resource, ActionKey::once(Task::Stop)).to_vec();
    let (mut seen, mut found) = (BTreeSet::new(), Vec::new());
    while let Some(action) = open.pop() {
        for edge in run.plan.graph.edges(action).filter(|edge| !edge.weight().before.is_empty()) {
            let then = edge.target();
            if !matches!(run[then].task, Task::Stop | Task::Stopped | Task::Demote | Task::Demoted) || !seen.insert(then) {
                continue;
            }
            match run[then].resource.filter(|&other| other != resource).and_then(|other| stops.get(&other)) {
                Some(&stop) => found.push(stop),
                None => open.push(then),
            }
        }
    }
    found
}

/// Blocks each held stop by the stop of the primitive that the cluster leaves alone, as a group does for its members (NODE-82).
pub fn block_held_stops(run: &mut SchedulerState<'_>) {
    let key = ActionKey::once(Task::Stop);
    for ((resource, node), holder) in run.precautions.held_stops.clone() {
        let place = run.cluster.find(&resource).zip(run.cluster.node_named(&node));
        let stop = place.and_then(|(resource, node)| run.plan.on_node(resource, key, node).next());
        let first = run.cluster.find(&holder).and_then(|holder| run.plan.with_key(holder, key).first().copied());
        if let Some((first, stop)) = first.zip(stop) {
            run[first].runnable = false;
            relate(run, first, stop, OrderingKinds::SEQUENCE | OrderingKinds::UNRUNNABLE_BLOCKS);
        }
    }
}
