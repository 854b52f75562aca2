//! Probes. They find out whether a resource is active on a node that has no history of it (ACT section 8, INST section 13).

use rustc_hash::{FxHashMap, FxHashSet};

use crate::actions::{ensure_action, order, order_after_unfencing, order_tasks, request_fencing};
use crate::model::{
    ActionId, ActionKey, Discovery, Expectation, FenceReason, Kind, NodeId, OrderingKinds, Replica, ResourceId, Role,
    SchedulerState, Side, Task,
};
use crate::plan::remote;

/// Plans all probes (PLACE-1 phase 20).
pub fn create_all(run: &mut SchedulerState<'_>) {
    if !run.cluster.options.enable_startup_probes {
        return;
    }
    let mut progress = ProbesSoFar::default();
    for node in run.cluster.node_order.clone() {
        if !run[node].online {
            if run.cluster.is_remote(node) && remote::is_failed(run, node) {
                request_fencing(run, node, FenceReason::ConnectionUnrecoverable, false);
            }
        } else if !run[node].unclean && run[node].probes {
            for top in run.cluster.top.clone() {
                create(run, top, node, &mut progress);
            }
        }
    }
}

/// What is known from the nodes before: the instance of each anonymous clone that is probed, and the orderings that exist.
#[derive(Default)]
struct ProbesSoFar {
    /// The clones whose instances are in the maps below.
    seen: FxHashSet<ResourceId>,
    known: FxHashMap<(ResourceId, NodeId), ResourceId>,
    assigned: FxHashMap<(ResourceId, NodeId), ResourceId>,
    /// Containers whose probes were ordered before the starts of others.
    ordered: FxHashSet<ResourceId>,
}

impl ProbesSoFar {
    /// Returns the first instance known on the node, else the first one assigned to it, else the first of all (INST-75).
    fn instance_on(&mut self, run: &SchedulerState<'_>, clone: ResourceId, node: NodeId) -> Option<ResourceId> {
        if self.seen.insert(clone) {
            self.index_instances(run, clone);
        }
        let at = (clone, node);
        self.known.get(&at).or_else(|| self.assigned.get(&at)).or(run[clone].children.first()).copied()
    }

    fn index_instances(&mut self, run: &SchedulerState<'_>, clone: ResourceId) {
        for &child in &run[clone].children {
            for leaf in run.cluster.leaves(child) {
                for node in run[leaf].known_on.iter() {
                    self.known.entry((clone, node)).or_insert(child);
                }
            }
            if let Some(node) = run.cluster.single_assigned_node(child) {
                self.assigned.entry((clone, node)).or_insert(child);
            }
        }
    }
}

/// Plans the probes of a resource on a node. Returns whether there is one.
fn create(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, progress: &mut ProbesSoFar) -> bool {
    match &run[id].kind {
        Kind::Primitive => create_primitive(run, id, node).is_some(),
        Kind::Group(_) => create_each(run, &run[id].children.clone(), node, progress),
        Kind::Clone(_) => create_clone(run, id, node, progress),
        Kind::Bundle(bundle) => {
            let per_host = bundle.replicas_per_host;
            create_bundle(run, &bundle.replicas.clone(), per_host, node, progress);
            false
        }
    }
}

fn create_each(run: &mut SchedulerState<'_>, ids: &[ResourceId], node: NodeId, progress: &mut ProbesSoFar) -> bool {
    ids.iter().fold(false, |any, &id| create(run, id, node, progress) | any)
}

/// Plans the probe of a primitive, unless its state is known or doesn't matter (ACT-44 to ACT-46).
fn create_primitive(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) -> Option<ActionId> {
    if !is_wanted(run, id, node) || !order_after_guest(run, id, node) {
        return None;
    }
    let probe = ensure_action(run, id, ActionKey::probe(), Some(node), false);
    // Probes of unmanaged resources are required, too.
    run[probe].optional = false;
    order_after_unfencing(run, id, node, probe, OrderingKinds::SEQUENCE);
    let expected = match run[id].active_on.contains(&node) {
        false => Some(Expectation::Inactive),
        true if run[id].role == Role::Promoted => Some(Expectation::Promoted),
        true => None,
    };
    if expected.is_some() {
        run[probe].expects = expected;
    }
    order_before_start(run, id, probe);
    Some(probe)
}

/// Returns whether a resource has to be probed on a node (ACT-44.1 to 7).
fn is_wanted(run: &SchedulerState<'_>, id: ResourceId, node: NodeId) -> bool {
    let resource = &run[id];
    if run[node].is_remote_kind() && (resource.fencing_device || resource.is_connection) {
        return false;
    }
    if run.cluster.is_guest(node) && run.cluster.guest_connection_of(id).is_some() {
        return false;
    }
    if resource.launcher.is_some() && !resource.is_connection || resource.removed || resource.known_on.contains(node) {
        return false;
    }
    let entry = run.cluster.allowed[id].get(node);
    let top = run.cluster.top_of(id);
    if (resource.exclusive_discovery || run[top].exclusive_discovery)
        && entry.is_none_or(|entry| entry.discovery != Discovery::Exclusive)
    {
        return false;
    }
    entry.map_or(run[node].discovery, |entry| entry.discovery) != Discovery::Never
}

/// Orders a start after what happens to the guest it is on. Returns true if the guest runs and goes on running, so that there is
/// nothing to wait for (ACT-44.8 and 9).
fn order_after_guest(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) -> bool {
    let Some(launcher) = run.cluster.launcher_of(node).filter(|_| run[node].is_remote_kind()) else { return true };
    let top = run.cluster.top_of(id);
    if run.cluster.role_of(launcher) == Role::Stopped {
        if run[launcher].assigned.is_some_and(|host| !run[launcher].known_on.contains(host)) {
            order_tasks(run, (launcher, Task::Monitor), (top, Task::Start), OrderingKinds::SEQUENCE);
        }
        return false;
    }
    if guest_will_stop(run, launcher, node) {
        order_tasks(run, (launcher, Task::Stop), (top, Task::Start), OrderingKinds::SEQUENCE);
        return false;
    }
    true
}

fn guest_will_stop(run: &SchedulerState<'_>, launcher: ResourceId, node: NodeId) -> bool {
    let (guest, host) = (&run[node], &run[launcher]);
    let moves = host.role > Role::Stopped && host.assigned.is_some_and(|assigned| !host.active_on.contains(&assigned));
    guest.reset_needed || guest.unclean || host.failed || host.next_role == Role::Stopped || moves
}

/// Orders a start after the probes on all nodes. In a clone, the start of the whole clone waits (ACT-46, INST-76).
fn order_before_start(run: &mut SchedulerState<'_>, id: ResourceId, probe: ActionId) {
    let top = run.cluster.top_of(id);
    let starts = if run[top].is_clone() { top } else { id };
    let mut kinds = OrderingKinds::SEQUENCE;
    if !run[probe].runnable && run[starts].active_on.is_empty() {
        kinds |= OrderingKinds::UNRUNNABLE_BLOCKS;
    }
    order(run, Side::Action(probe), Side::Key(starts, ActionKey::once(Task::Start)), kinds);
    if run.plan.may_reload(starts) {
        let reload = Side::Key(starts, ActionKey::once(Task::ReloadAgent));
        order(run, Side::Action(probe), reload, OrderingKinds::SEQUENCE);
    }
}

/// Plans the probes of a clone: each instance of a unique clone, one instance of an anonymous clone (INST-75).
fn create_clone(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, progress: &mut ProbesSoFar) -> bool {
    if run[id].exclusive_discovery
        && run.cluster.allowed[id].get(node).is_none_or(|entry| entry.discovery != Discovery::Exclusive)
    {
        run.cluster.allowed.table_mut(id).remove(node);
        return false;
    }
    run.cluster.sort_instances(id);
    if run[id].unique {
        return create_each(run, &run[id].children.clone(), node, progress);
    }
    progress.instance_on(run, id, node).is_some_and(|child| create(run, child, node, progress))
}

/// Plans the probes of a bundle's parts (INST-77).
fn create_bundle(run: &mut SchedulerState<'_>, replicas: &[Replica], per_host: u32, node: NodeId, progress: &mut ProbesSoFar) {
    for replica in replicas {
        if let Some(ip) = replica.ip {
            create(run, ip, node, progress);
        }
        if let Some(child) = replica.child
            && replica.node == Some(node)
        {
            create(run, child, node, progress);
        }
        let Some(container) = replica.container else { continue };
        if create(run, container, node, progress) && per_host == 1 {
            order_before_other_containers(run, replicas, container, progress.ordered.insert(container));
        }
        if let Some(connection) = replica.connection
            && let Some(probe) = create_primitive(run, connection, node)
        {
            let start = Side::Key(container, ActionKey::once(Task::Start));
            order(run, start, Side::Action(probe), OrderingKinds::NESTED_PROBE);
        }
    }
}

/// Orders the starts of the other containers after a container's probe, because a node can have only one of them.
fn order_before_other_containers(run: &mut SchedulerState<'_>, replicas: &[Replica], probed: ResourceId, is_first: bool) {
    let start = ActionKey::once(Task::Start);
    for other in replicas.iter().filter_map(|replica| replica.container).filter(|&other| other != probed) {
        // A repeated ordering changes nothing, unless its start is created only when orderings are applied.
        if !is_first && !run[other].may_migrate && !run.plan.with_key(other, start).is_empty() {
            continue;
        }
        order_tasks(run, (probed, Task::Monitor), (other, Task::Start), OrderingKinds::SEQUENCE | OrderingKinds::SAME_NODE);
    }
}
