//! The selection of the actions that go into the graph, and their order (GRAPH sections 3 and 4).

pub mod inputs;
pub mod progress;

use smol_str::SmolStr;

use crate::actions::{ensure_named_action, meta};
use crate::model::{Action, ActionId, Kind, NodeId, ResourceId, SchedulerState, Task, parameters};
use crate::plan::notify;
use crate::plan::ordering::flags::refresh_collective;
use crate::plan::selection::inputs::Selection;

/// The graph's attribute that says how often a stop may fail.
pub const FAILED_STOP_OFFSET: &str = "INFINITY";

/// Selects the actions that go into the graph (PLACE-1 phase 26).
pub fn select(run: &mut SchedulerState<'_>) -> Selection {
    let mut selector = Selector::default();
    for top in run.cluster.top.clone() {
        selector.add_resource(run, top);
    }
    add_maintenance_action(run);
    for index in (0..run.plan.graph.node_count()).rev() {
        selector.consider(run, ActionId::new(index));
    }
    selector.selection
}

/// Tells remote nodes that their maintenance state changed (GRAPH-9).
fn add_maintenance_action(run: &mut SchedulerState<'_>) {
    let changed = run.cluster.node_order.iter().any(|&node| run[node].changed_maintenance().is_some());
    if changed {
        let action = ensure_named_action(run, "maintenance_nodes");
        run[action].always_in_graph = true;
    }
}

#[derive(Default)]
struct Selector {
    selection: Selection,
}

impl Selector {
    fn add_resource(&mut self, run: &mut SchedulerState<'_>, id: ResourceId) {
        match run[id].kind {
            Kind::Primitive => self.add_own(run, id),
            Kind::Group(_) => {
                self.add_own(run, id);
                self.add_children(run, id);
            }
            Kind::Clone(_) => {
                refresh_collective(run, id);
                notify::create(run, id);
                self.add_children(run, id);
                self.add_own(run, id);
            }
            Kind::Bundle(_) => self.add_bundle(run, id),
        }
    }

    fn add_own(&mut self, run: &mut SchedulerState<'_>, id: ResourceId) {
        for index in (0..run[id].actions.len()).rev() {
            self.consider(run, run[id].actions[index]);
        }
    }

    fn add_children(&mut self, run: &mut SchedulerState<'_>, id: ResourceId) {
        for child in run[id].children.clone() {
            self.add_resource(run, child);
        }
    }

    /// Adds the parts of a bundle. Its own actions are added at the end, with all that are left.
    fn add_bundle(&mut self, run: &mut SchedulerState<'_>, id: ResourceId) {
        let Some(bundle) = run[id].bundle().cloned() else { return };
        if let Some(inner) = bundle.inner {
            self.add_resource(run, inner);
        }
        for replica in &bundle.replicas {
            if let (Some(connection), Some(container)) = (replica.connection, replica.container) {
                resolve_address(run, connection, container);
            }
            for part in [replica.ip, replica.container, replica.connection].into_iter().flatten() {
                self.add_resource(run, part);
            }
        }
    }

    /// Adds an action to the graph if it is needed and can run, and isn't there yet.
    fn consider(&mut self, run: &mut SchedulerState<'_>, id: ActionId) {
        self.selection.make_room(run.plan.graph.node_count());
        let inputs = self.selection.merge_inputs(run, id);
        if !self.selection.in_graph[id.index()] && belongs_in_graph(run, id) {
            self.selection.choose(run, id, inputs);
            settle_parameters(run, id);
        }
    }
}

/// Evaluates the parameters that are written with an action. The address of a connection may have been unknown until now.
fn settle_parameters(run: &mut SchedulerState<'_>, id: ActionId) {
    let Some(resource) = run[id].resource else { return };
    let node = run[id].node;
    if !has_parameters(run, id) {
        return;
    }
    let found = parameters(run, resource, node);
    if found.get("addr") == Some("#uname") {
        let resolved = parameters(run, resource, None).get("addr").map(SmolStr::new);
        let mut changed = (*found).clone();
        changed.insert("addr", resolved.unwrap_or_default());
        run[resource].parameters.set(node, changed.into());
    }
}

/// Returns whether an action belongs in the graph: it is needed, and somebody can carry it out (GRAPH-11).
fn belongs_in_graph(run: &SchedulerState<'_>, id: ActionId) -> bool {
    let action = &run[id];
    if !action.runnable || action.optional && !action.always_in_graph {
        return false;
    }
    let unmanaged = action.resource.is_some_and(|resource| !run[resource].managed);
    let recurs = || meta(run, id, "interval").is_some_and(|interval| interval != "0");
    if unmanaged && action.task != Task::Monitor && !recurs() {
        return false;
    }
    action.pseudo || matches!(action.task, Task::Fence | Task::Shutdown) || can_execute(run, action)
}

fn can_execute(run: &SchedulerState<'_>, action: &Action) -> bool {
    let Some(node) = action.node else { return false };
    action.on_dc || is_usable_guest(run, node) || run[node].is_online_clean()
}

fn is_usable_guest(run: &SchedulerState<'_>, node: NodeId) -> bool {
    run.cluster.is_guest(node) && !run[node].reset_needed
}

/// Gives a bundle's connection without address that of its container's host (GRAPH-8a).
fn resolve_address(run: &mut SchedulerState<'_>, connection: ResourceId, container: ResourceId) {
    let mut values = (*parameters(run, connection, None)).clone();
    if values.get("addr") != Some("#uname") {
        return;
    }
    if let Some(host) = run[container].assigned.or_else(|| run.cluster.current_node(container)) {
        values.insert("addr", run[host].name.clone());
        run[connection].parameters.set(None, values.into());
    }
}

/// Returns whether the resource's parameters are written with an action (GRAPH-51).
pub fn has_parameters(run: &SchedulerState<'_>, id: ActionId) -> bool {
    run[id].resource.is_some_and(|resource| run[id].node.is_some() || run[resource].is_primitive())
}
