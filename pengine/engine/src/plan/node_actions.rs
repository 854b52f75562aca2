//! Fencing and shutdown of nodes, and what they mean for the resources there (FENCE sections 4 to 7).

use rustc_hash::FxHashMap;

use crate::actions::{can_fence, claim_on_node, ensure_fencing_action, newest_action, order, relate};
use crate::model::{
    Action, ActionId, ActionKey, FenceReason, NodeId, NodeKind, OrderingKinds, Reason, Requirement, ResourceId, SchedulerState,
    Side, Task,
};
use crate::plan::notify;

/// The fencings and shutdowns planned so far. Those of the designated controller come last.
#[derive(Default)]
struct NodeActions {
    fencings: Vec<ActionId>,
    shutdowns: Vec<ActionId>,
    controller: Option<ActionId>,
    stops: Option<FxHashMap<NodeId, Vec<ActionId>>>,
}

/// Plans fencing and shutdown for every node in order (PLACE-1 phase 24).
pub fn create_all(run: &mut SchedulerState<'_>) {
    // A cluster that manages no resource fences no node (STATE-72).
    let any_managed = run.precautions.beyond.is_some() || run.cluster.all_resources().into_iter().any(|id| run[id].managed);
    let mut planned = NodeActions::default();
    for node in run.cluster.node_order.clone() {
        if run.cluster.is_guest(node) {
            if run[node].reset_needed && any_managed && can_fence(run, node) {
                fence_guest(run, node);
            }
        } else if run[node].unclean && any_managed && can_fence(run, node) {
            planned.fence(run, node);
        } else if run[node].kind == NodeKind::Member && run[node].online && run[node].shutting_down {
            planned.shut_down(run, node);
        }
    }
    planned.order_before_controller(run);
}

impl NodeActions {
    /// Plans to fence a node. Unless `concurrent-fencing` is set, each fencing waits for the one before it (FENCE-20).
    fn fence(&mut self, run: &mut SchedulerState<'_>, node: NodeId) {
        let reason = Reason::Fence(FenceReason::NodeUnclean);
        let fencing = ensure_fencing_action(run, node, None, false, Some(reason), false);
        order_resources(run, node, fencing);
        if run.cluster.dc == Some(node) {
            self.controller = Some(fencing);
            return;
        }
        if let Some(&previous) = self.fencings.last()
            && !run.cluster.options.concurrent_fencing
        {
            relate(run, previous, fencing, OrderingKinds::SEQUENCE);
        }
        self.fencings.push(fencing);
    }

    /// Plans a node's shutdown. It waits for the stops on the node, and makes them required (FENCE-40).
    fn shut_down(&mut self, run: &mut SchedulerState<'_>, node: NodeId) {
        let mut action = Action {
            name: Some(format!("do_shutdown-{}", run[node].name).into()),
            ..Action::new(None, Some(node), ActionKey::once(Task::Shutdown), Task::Shutdown)
        };
        action.meta.insert("op_no_wait", "true");
        let shutdown = run.plan.graph.add_node(action);
        if !run[node].maintenance {
            let stops = self.stops.get_or_insert_with(|| stops_by_node(run));
            for &stop in stops.get(&node).map_or(&[][..], Vec::as_slice).iter().rev() {
                let Some(resource) = run[stop].resource.map(|id| &run[id]) else { continue };
                if !resource.maintenance && (resource.managed || resource.blocked) {
                    run[stop].optional = false;
                    let kinds = OrderingKinds::SEQUENCE | OrderingKinds::UNRUNNABLE_BLOCKS;
                    order(run, Side::Action(stop), Side::Action(shutdown), kinds);
                }
            }
        }
        if run.cluster.dc == Some(node) {
            self.controller = Some(shutdown);
        } else {
            self.shutdowns.push(shutdown);
        }
    }

    /// Orders the other nodes' actions before that of the designated controller (FENCE-23).
    fn order_before_controller(&self, run: &mut SchedulerState<'_>) {
        let Some(controller) = self.controller else { return };
        if run[controller].task == Task::Shutdown {
            for &shutdown in self.shutdowns.iter().rev() {
                relate(run, shutdown, controller, OrderingKinds::SEQUENCE);
            }
        }
        let chained = !run.cluster.options.concurrent_fencing;
        for &fencing in self.fencings.iter().rev().take(if chained { 1 } else { usize::MAX }) {
            relate(run, fencing, controller, OrderingKinds::SEQUENCE);
        }
    }
}

/// Returns all stops by node, oldest first.
fn stops_by_node(run: &SchedulerState<'_>) -> FxHashMap<NodeId, Vec<ActionId>> {
    let mut stops: FxHashMap<NodeId, Vec<ActionId>> = FxHashMap::default();
    for id in run.plan.graph.node_indices() {
        if let (Task::Stop, Some(node)) = (&run[id].task, run[id].node) {
            stops.entry(node).or_default().push(id);
        }
    }
    stops
}

/// Plans to fence a guest. The stop of its launcher does that, so the fencing itself is a pseudo-action (FENCE-35).
fn fence_guest(run: &mut SchedulerState<'_>, node: NodeId) {
    let Some(connection) = run[node].connection else { return };
    let Some(launcher) = run[connection].launcher else { return };
    let stop = newest_action(run, launcher, Task::Stop, None);
    let word = if newest_action(run, launcher, Task::Start, None).is_some() { "reboot" } else { "off" };
    let reason = Reason::Fence(FenceReason::GuestUnclean);
    let fencing = ensure_fencing_action(run, node, Some(word), false, Some(reason), false);
    run[fencing].pseudo = true;
    run[fencing].runnable = true;
    let follows = OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IMPLIES_THEN;
    match stop {
        Some(stop) if run[stop].pseudo => {
            if let Some(host) = run[stop].node {
                let host_fencing = ensure_fencing_action(run, host, None, false, None, false);
                relate(run, host_fencing, fencing, follows);
            }
        }
        Some(stop) => {
            relate(run, stop, fencing, follows);
        }
        None => {
            if let Some(stop) = newest_action(run, connection, Task::Stop, None) {
                relate(run, stop, fencing, OrderingKinds::SEQUENCE);
            }
        }
    }
    order_resources(run, node, fencing);
}

/// Orders every managed primitive's actions with a fencing action (FENCE section 5).
fn order_resources(run: &mut SchedulerState<'_>, target: NodeId, fencing: ActionId) {
    for id in run.cluster.all_resources() {
        if run[id].is_primitive() && run[id].managed {
            order_starts(run, id, target, fencing);
            imply_stops(run, id, target, fencing);
            imply_demotes(run, id, target, fencing);
        }
    }
}

/// Orders starts after fencing. A resource that requires fencing waits for every fencing. One that requires quorum waits only if
/// it may be active on that node unnoticed (FENCE-26).
fn order_starts(run: &mut SchedulerState<'_>, id: ResourceId, target: NodeId, fencing: ActionId) {
    if run.precautions.stopped_on_lost.get(&run[id].xml_id).is_some_and(|nodes| nodes.contains(&run[target].name)) {
        return;
    }
    let parent = run[id].parent.filter(|&parent| run.cluster.is_anonymous_clone(parent));
    let is_known = run[id].known_on.contains(target) || parent.is_some_and(|parent| run[parent].known_on.contains(target));
    for action in run[id].actions.clone().into_iter().rev() {
        match run[action].requirement {
            Requirement::Nothing => {}
            Requirement::Fencing => {
                relate(run, fencing, action, OrderingKinds::SEQUENCE);
            }
            Requirement::Quorum => {
                if run[action].task == Task::Start && run.cluster.allowed[id].contains(target) && !is_known {
                    relate(run, fencing, action, OrderingKinds::SEQUENCE | OrderingKinds::UNRUNNABLE_BLOCKS);
                }
            }
        }
    }
}

/// Fencing stops everything on the node, so the stops there become pseudo-actions (FENCE-27 to FENCE-31).
fn imply_stops(run: &mut SchedulerState<'_>, id: ResourceId, target: NodeId, fencing: ActionId) {
    let stops = claim_on_node(run, id, ActionKey::once(Task::Stop), target);
    if stops.is_empty() {
        return;
    }
    let implies_order = run[id].needs_fencing() || run.cluster.is_guest(target);
    let top = run.cluster.top_of(id);
    let top_stop = newest_action(run, top, Task::Stop, None).filter(|_| implies_order);
    for stop in stops {
        run[stop].pseudo = true;
        run[stop].runnable = true;
        if implies_order && run.cluster.bundle_of(id).is_none() {
            relate(run, fencing, stop, OrderingKinds::GUEST_ALLOWED);
        }
        if let Some(top_stop) = top_stop {
            relate(run, fencing, top_stop, OrderingKinds::GUEST_ALLOWED);
        }
        if run[id].notify {
            notify::create_after_fencing(run, id, stop, fencing);
        }
    }
}

/// Fencing demotes everything on the node, so the demotions there become pseudo-actions (FENCE-32).
fn imply_demotes(run: &mut SchedulerState<'_>, id: ResourceId, target: NodeId, fencing: ActionId) {
    for demote in claim_on_node(run, id, ActionKey::once(Task::Demote), target) {
        if run[target].is_online_clean() && !run[id].failed {
            continue;
        }
        run[demote].pseudo = true;
        run[demote].runnable = true;
        let implies_order = run[id].needs_fencing() || run.cluster.is_guest(target);
        if implies_order && run.cluster.bundle_of(id).is_none() {
            relate(run, fencing, demote, OrderingKinds::SEQUENCE | OrderingKinds::GUEST_ALLOWED);
        }
    }
}
