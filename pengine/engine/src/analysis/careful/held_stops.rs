//! Keeps what a resource needs by a mandatory order, as long as the cluster may not stop that resource (NODE-82).
//!
//! The scheduler protects only the members of a group in this way. With an order, it takes a file system from under a service in
//! maintenance, and mounts it on another node.

use std::collections::BTreeMap;

use super::held_primaries;
use crate::agent::{Need, has_need};
use crate::analysis::stuck::Stuck;
use crate::cib::NoQuorumPolicy;
use crate::model::{ActionId, ActionKey, Cluster, NodeId, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task};
use crate::schedule::Schedule;

/// One resource has to be stopped or demoted before another one is.
#[derive(Clone, Copy)]
struct StopOrder {
    dependent_task: Task,
    needed: ResourceId,
    needed_task: Task,
}

/// An active primitive below one that the cluster leaves alone.
struct Support {
    leaf: ResourceId,
    node: NodeId,
    /// The primitive that the cluster leaves alone.
    holder: ResourceId,
    /// What must not happen to it: a stop, or already a demotion.
    task: Task,
}

/// Whether the plan takes down anything that such a resource needs.
pub(super) fn has_any(run: &SchedulerState<'_>) -> bool {
    let is_taken_down = |support: &Support| {
        let mut actions = run.plan.on_node(support.leaf, ActionKey::once(support.task), support.node);
        actions.any(|action| !run[action].optional)
    };
    supports(run).iter().any(is_taken_down)
}

impl Schedule<'_> {
    /// The decision without these stops, and without the stops of healthy resources that could not start again because of that. None if
    /// there are none.
    pub(super) fn with_held_stops(&self) -> Option<Self> {
        if !has_any(&self.run) {
            return None;
        }
        let with_primaries = self.with_supporting_primaries();
        let before = with_primaries.as_ref().unwrap_or(self);
        let stuck_before = before.stuck_actions();
        let mut held: Option<Self> = None;
        // Each round holds further stops, and a stop is held only once, so this ends.
        loop {
            let latest = held.as_ref().unwrap_or(before);
            let mut precautions = latest.run.precautions.clone();
            let stuck = latest.stuck_actions();
            let mut stops = latest.harmful_stops(&stuck);
            if stops.is_empty() && held.is_some() {
                stops = latest.stranding_stops(&stuck, before, &stuck_before);
            }
            for Support { leaf, node, holder, .. } in stops {
                let place = (latest.run[leaf].id.clone(), latest.run[node].name.clone());
                precautions.held_stops.entry(place).or_insert_with(|| latest.run[holder].id.clone());
            }
            if precautions == latest.run.precautions {
                return held.or(with_primaries);
            }
            held = Some(self.again_with(precautions));
        }
    }

    /// A blocked demotion would not keep the scheduler from promoting another instance. So a primary gets a hold instead.
    fn with_supporting_primaries(&self) -> Option<Self> {
        let (run, stuck) = (&self.run, self.stuck_actions());
        let mut holds = run.precautions.holds.clone();
        for Support { leaf, node, holder, task } in supports(run) {
            if run[leaf].role == Role::Promoted && self.running_action(&stuck, leaf, task, node).is_some() {
                let hold = held_primaries::of_instance(&run.cluster, leaf, node, holder);
                holds.extend(hold.filter(|new| !holds.iter().any(|old| old.primary == new.primary && old.node == new.node)));
            }
        }
        (holds != run.precautions.holds).then(|| self.again_with(run.precautions.clone().holding(holds)))
    }

    fn harmful_stops(&self, stuck: &Stuck) -> Vec<Support> {
        let run = &self.run;
        let mut found = supports(run);
        found.retain(|&Support { leaf, node, task, .. }| {
            let resource = &run[leaf];
            // An address that has failed is of more use after a restart. A restart of storage kills what uses it.
            let is_storage = has_need(run.cluster.definitions.get(resource.xml).attr("type").unwrap_or_default(), Need::Storage);
            let is_repair = resource.failed && resource.assigned == Some(node) && !is_storage;
            // After a live migration, the stop only cleans up.
            let migrates = |stop: ActionId| run[stop].migratable || run.cluster.migration_target(leaf).is_some();
            let is_plain_stop = task == Task::Stop && resource.role != Role::Promoted && !is_repair;
            let stop = self.running_action(stuck, leaf, Task::Stop, node);
            is_plain_stop && stop.is_some_and(|stop| !migrates(stop))
        });
        found
    }

    /// The stops of healthy primitives that would have gone on running, or started again, if nothing were held.
    fn stranding_stops(&self, stuck: &Stuck, before: &Self, stuck_before: &Stuck) -> Vec<Support> {
        let (run, blockers) = (&self.run, self.blockers());
        let first_holder = run.precautions.held_stops.values().find_map(|holder| run.cluster.find(holder));
        let mut found = Vec::new();
        for (leaf, resource) in run.cluster.resources.iter().filter(|(_, at)| at.is_primitive() && at.role != Role::Promoted) {
            let Some(node) = run.cluster.healthy_node(leaf).filter(|&node| !run[node].shutting_down) else { continue };
            if self.ends_stopped(stuck, leaf, node) && !before.ends_stopped(stuck_before, leaf, node) {
                let blocker = resource.actions.iter().filter_map(|action| blockers.get(action)).find(|(by, _)| !run[*by].managed);
                let holder = blocker.map(|&(by, _)| by).filter(|&by| run.cluster.is_active(by)).or(first_holder);
                found.extend(holder.map(|holder| Support { leaf, node, holder, task: Task::Stop }));
            }
        }
        found
    }

    fn ends_stopped(&self, stuck: &Stuck, leaf: ResourceId, node: NodeId) -> bool {
        let starts = self.run[leaf].assigned.and_then(|target| self.running_action(stuck, leaf, Task::Start, target));
        self.running_action(stuck, leaf, Task::Stop, node).is_some() && starts.is_none()
    }

    /// An action that the transition will carry out.
    fn running_action(&self, stuck: &Stuck, leaf: ResourceId, task: Task, node: NodeId) -> Option<ActionId> {
        let mut actions = self.run.plan.on_node(leaf, ActionKey::once(task), node);
        actions.find(|&action| self.is_in_transition(action) && !stuck.contains_key(&action))
    }
}

/// All that the unmanaged and blocked primitives need, directly or through others.
fn supports(run: &SchedulerState<'_>) -> Vec<Support> {
    let cluster = &run.cluster;
    let mut open = Vec::new();
    for (leaf, resource) in cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.managed) {
        let nodes = resource.active_on.iter().filter(|&&node| !cluster[node].unclean);
        open.extend(nodes.map(|&node| (leaf, node, leaf)));
    }
    // Without quorum, another partition may start the same resources. Running twice is the greater harm.
    let may_go_on = matches!(cluster.options.no_quorum_policy, NoQuorumPolicy::Ignore | NoQuorumPolicy::Freeze);
    if open.is_empty() || !(cluster.has_quorum || may_go_on) {
        return Vec::new();
    }
    let (orders, mut found) = (stop_orders(run), BTreeMap::new());
    while let Some((dependent, home, holder)) = open.pop() {
        for (leaf, task) in needs(cluster, &orders, dependent) {
            for &node in cluster[leaf].active_on.iter().filter(|&&node| may_hold(cluster, leaf, node, home)) {
                if found.insert((leaf, node, task == Task::Stop), Support { leaf, node, holder, task }).is_none() {
                    open.push((leaf, node, holder));
                }
            }
        }
    }
    found.into_values().collect()
}

/// The primitives that must stay up for this one, each with the task that takes it down.
fn needs(cluster: &Cluster, orders: &BTreeMap<ResourceId, Vec<StopOrder>>, dependent: ResourceId) -> Vec<(ResourceId, Task)> {
    let mut found = Vec::new();
    for order in cluster.ancestry(dependent).filter_map(|part| orders.get(&part)).flatten() {
        if order.dependent_task == Task::Stop || cluster[dependent].role == Role::Promoted {
            let leaves = cluster.leaves(order.needed).into_iter();
            let concerned = leaves.filter(|&leaf| order.needed_task == Task::Stop || cluster[leaf].role == Role::Promoted);
            found.extend(concerned.map(|leaf| (leaf, order.needed_task)));
        }
    }
    // The group protects its members itself, but an order may name one of them.
    if let Some(group) = cluster[dependent].parent.filter(|&group| cluster[group].group().is_some_and(|group| group.ordered)) {
        let earlier = cluster[group].children.iter().take_while(|&&member| member != dependent);
        found.extend(earlier.filter(|&&member| cluster.is_active(member)).last().map(|&member| (member, Task::Stop)));
    }
    found
}

/// Whether a primitive has to stay on a node for a dependent on `home`.
fn may_hold(cluster: &Cluster, leaf: ResourceId, node: NodeId, home: NodeId) -> bool {
    // A client on another node gains nothing from a server that has failed or must leave, and other instances can serve it.
    let serves_from_afar = || cluster.is_single(leaf) && cluster.healthy_node(leaf).is_some() && !cluster[node].shutting_down;
    cluster[leaf].managed
        && cluster[node].is_online_clean()
        && held_primaries::has_tickets(cluster, cluster.top_of(leaf))
        && (node == home || serves_from_afar())
}

/// The stops and demotions that mandatory order constraints put before others, by the resource that goes down first.
fn stop_orders(run: &SchedulerState<'_>) -> BTreeMap<ResourceId, Vec<StopOrder>> {
    let mandatory =
        [OrderingKinds::THEN_IMPLIES_FIRST, OrderingKinds::FIRST_IMPLIES_THEN].map(|kind| kind | OrderingKinds::SEQUENCE);
    let takes_down = |key: ActionKey| key.notify.is_none() && matches!(key.task, Task::Stop | Task::Demote);
    let mut found: BTreeMap<ResourceId, Vec<StopOrder>> = BTreeMap::new();
    for ordering in run.plan.orderings.iter().filter(|ordering| mandatory.contains(&ordering.kinds)) {
        if let (Side::Key(dependent, first), Side::Key(needed, then)) = (ordering.first, ordering.then)
            && takes_down(first)
            && takes_down(then)
            && run.cluster.outermost_of(dependent) != run.cluster.outermost_of(needed)
        {
            found.entry(dependent).or_default().push(StopOrder { dependent_task: first.task, needed, needed_task: then.task });
        }
    }
    found
}
