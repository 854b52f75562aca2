//! Orderings of probes. A probe may find that the resource is active. So the stops that this would cause wait for the probe
//! (ORD-60).

use crate::actions::relate;
use crate::model::{ActionId, ActionKey, Ordering, OrderingKinds, PairingPhase, ResourceId, SchedulerState, Side, Task};
use crate::place::compatible_instances::compatible_instance;
use crate::plan::ordering::apply::resource_of;
use petgraph::Direction::{Incoming, Outgoing};
use petgraph::visit::EdgeRef;
use rustc_hash::FxHashSet;
use smallvec::SmallVec;

/// Orders all probes.
pub(super) fn order_all(run: &mut SchedulerState<'_>) {
    let restarts = RestartReachability::find(run);
    for id in run.cluster.all_resources() {
        if run[id].is_primitive() {
            for probe in run.plan.with_key(id, ActionKey::probe()).to_vec() {
                order_before_restarts(run, id, probe, &restarts);
            }
        }
    }
    for index in 0..run.plan.orderings.len() {
        let ordering = run.plan.orderings[index];
        order_like_stop(run, ordering);
    }
}

/// The actions from which orderings lead to a restart: a start with a stop, or a promotion with a demotion. Most walks would find
/// none, and this saves them.
struct RestartReachability {
    reaches: Vec<bool>,
}

impl RestartReachability {
    fn find(run: &SchedulerState<'_>) -> Self {
        let mut reaches = vec![false; run.plan.graph.node_count()];
        let mut open: Vec<ActionId> = run.plan.graph.node_indices().filter(|&at| restart_of(run, at).next().is_some()).collect();
        for &at in &open {
            reaches[at.index()] = true;
        }
        while let Some(at) = open.pop() {
            for edge in run.plan.graph.edges_directed(at, Incoming) {
                let from = edge.source();
                if !reaches[from.index()] && leads_on(run, from, at, edge.weight().after) {
                    reaches[from.index()] = true;
                    open.push(from);
                }
            }
        }
        Self { reaches }
    }
}

/// Returns the stops that belong to a start, or the demotions that belong to a promotion. Pseudo-actions don't count.
fn restart_of<'r>(run: &'r SchedulerState<'_>, action: ActionId) -> impl Iterator<Item = ActionId> + 'r {
    let undone = match run[action].task {
        Task::Start => Some(Task::Stop),
        Task::Promote => Some(Task::Demote),
        _ => None,
    };
    let found = undone.zip(run[action].resource).filter(|&(_, resource)| run[resource].is_primitive());
    let found = found.map_or(&[][..], |(undone, resource)| run.plan.with_key(resource, ActionKey::once(undone)));
    found.iter().copied().filter(|&at| !run[at].pseudo)
}

/// Returns whether a walk may go on from one action to the next, whatever the probe is.
fn leads_on(run: &SchedulerState<'_>, from: ActionId, to: ActionId, kinds: OrderingKinds) -> bool {
    kinds.contains(OrderingKinds::FIRST_IMPLIES_THEN) || is_member_of(run, to, from)
}

/// Returns whether an action belongs to a primitive or group inside the other action's resource.
fn is_member_of(run: &SchedulerState<'_>, member: ActionId, collective: ActionId) -> bool {
    let (Some(member), Some(collective)) = (run[member].resource, run[collective].resource) else { return false };
    let is_part = run[member].is_primitive() || run[member].is_group();
    is_part && !run[collective].is_primitive() && run[member].parent == Some(collective)
}

/// Orders the stops that a probe may cause after the probe (step 1 of ORD-60).
fn order_before_restarts(run: &mut SchedulerState<'_>, resource: ResourceId, probe: ActionId, restarts: &RestartReachability) {
    let top = run.cluster.top_of(resource);
    let followers: SmallVec<(ActionId, OrderingKinds), 4> =
        run.plan.graph.edges_directed(probe, Outgoing).map(|edge| (edge.target(), edge.weight().after)).collect();
    for (then, kinds) in followers {
        let is_top_start =
            run[then].task == Task::Start && run[then].resource == Some(top) && (run[top].is_clone() || run[top].is_bundle());
        if is_top_start && !run[probe].runnable && !kinds.contains(OrderingKinds::UNRUNNABLE_BLOCKS) {
            block_inactive_instances(run, top, probe, then);
        }
        if restarts.reaches.get(then.index()).copied().unwrap_or(true) {
            ProbeWalk { resource, probe, seen: FxHashSet::default() }.go(run, then, restarts);
        }
    }
}

fn block_inactive_instances(run: &mut SchedulerState<'_>, top: ResourceId, probe: ActionId, start: ActionId) {
    let followers: Vec<ActionId> = run.plan.graph.neighbors_directed(start, Outgoing).collect();
    for then in followers {
        let Some(resource) = run[then].resource else { continue };
        if run[then].task == Task::Start && run.cluster.top_of(resource) == top && run[resource].active_on.is_empty() {
            relate(run, probe, then, OrderingKinds::SEQUENCE | OrderingKinds::UNRUNNABLE_BLOCKS);
        }
    }
}

/// The walk from a probe over the actions that would restart.
struct ProbeWalk {
    resource: ResourceId,
    probe: ActionId,
    seen: FxHashSet<ActionId>,
}

impl ProbeWalk {
    /// Walks depth first, with a list in place of recursion.
    fn go(&mut self, run: &mut SchedulerState<'_>, start: ActionId, restarts: &RestartReachability) {
        let mut open = vec![start];
        while let Some(at) = open.pop() {
            if !self.seen.insert(at) {
                continue;
            }
            if run[at].resource != Some(self.resource) {
                for stop in restart_of(run, at).collect::<Vec<_>>() {
                    relate(run, self.probe, stop, OrderingKinds::SEQUENCE);
                }
            }
            let next: Vec<ActionId> = run
                .plan
                .graph
                .edges_directed(at, Outgoing)
                .filter(|edge| restarts.reaches.get(edge.target().index()).copied().unwrap_or(true))
                .filter(|edge| self.goes_on(run, at, edge.target(), edge.weight().after))
                .map(|edge| edge.target())
                .collect();
            open.extend(next.into_iter().rev());
        }
    }

    fn goes_on(&self, run: &SchedulerState<'_>, from: ActionId, to: ActionId, kinds: OrderingKinds) -> bool {
        if kinds.contains(OrderingKinds::FIRST_IMPLIES_THEN) {
            return true;
        }
        let Some(collective) = run[from].resource.filter(|_| is_member_of(run, to, from)) else { return false };
        if run[self.resource].parent == Some(collective) {
            return false;
        }
        let interleaves = !run[collective].is_group() && run[collective].meta("interleave").is_some_and(crate::cib::is_true);
        !interleaves || compatible_instance(run, self.resource, collective, None, PairingPhase::Next, None) == run[to].resource
    }
}

/// Orders the actions that wait for a resource's stop after its probes too (step 2 of ORD-60).
fn order_like_stop(run: &mut SchedulerState<'_>, ordering: Ordering) {
    let is_stop = match ordering.first {
        Side::Key(_, key) => key == ActionKey::once(Task::Stop),
        Side::Action(action) => run[action].key == ActionKey::once(Task::Stop),
    };
    let Some(resource) = resource_of(run, ordering.first).filter(|_| is_stop && !ordering.kinds.is_empty()) else { return };
    let then_resource = resource_of(run, ordering.then);
    let stops_launcher = match ordering.then {
        Side::Key(then, key) => run[resource].launcher == Some(then) && key.task == Task::Stop,
        Side::Action(then) => run[then].task == Task::Stop && run[resource].launcher == then_resource && then_resource.is_some(),
    };
    if then_resource == Some(resource) || stops_launcher {
        return;
    }
    let probes = run.plan.with_key(resource, ActionKey::probe()).to_vec();
    if probes.is_empty() {
        return;
    }
    let thens = match ordering.then {
        Side::Action(action) => vec![action],
        Side::Key(then, key) => run.plan.with_key(then, key).to_vec(),
    };
    let kinds = kinds_for_probe(ordering.kinds);
    for probe in probes {
        for &then in &thens {
            if !need_not_wait(run, probe, then) {
                relate(run, probe, then, kinds);
            }
        }
    }
}

fn kinds_for_probe(kinds: OrderingKinds) -> OrderingKinds {
    if kinds == OrderingKinds::REQUIRED_ON_SAME_NODE || kinds == OrderingKinds::LOAD {
        return kinds;
    }
    OrderingKinds::SEQUENCE | (kinds & (OrderingKinds::UNLESS_MIGRATABLE | OrderingKinds::SAME_NODE))
}

/// Returns whether an action doesn't have to wait for a probe: the unfencing of the probe's node, or the shutdown of another
/// node.
fn need_not_wait(run: &SchedulerState<'_>, probe: ActionId, then: ActionId) -> bool {
    let (probe, then) = (&run[probe], &run[then]);
    match then.task {
        Task::Fence => then.meta.get("stonith_action").is_some_and(|word| word == "on") && then.node == probe.node,
        Task::Shutdown => then.node != probe.node,
        _ => false,
    }
}
