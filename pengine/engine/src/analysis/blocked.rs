//! Finds the changes that a plan wants but can't make, and the resource that is in their way.

use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, VecDeque};

use rustc_hash::FxHashMap;

use crate::analysis::careful::held_primaries::held_moves;
use crate::model::{ActionId, Cluster, LossPolicy, Resource, ResourceId, Role, Task, TicketUse};
use crate::schedule::Schedule;

/// A change of a primitive that waits for another one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct BlockedChange {
    /// The primitive.
    pub resource: String,
    /// What should happen to it: `start`, `stop`, `restart`, `move`, `promote` or `demote`.
    pub change: &'static str,
    /// Where it is, or else where it should be.
    pub node: String,
    /// The primitive that is in the way.
    pub by: String,
    /// Why that one is in the way.
    pub obstacle: Blocker,
}

/// Why a primitive is in the way of a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Blocker {
    /// The cluster doesn't manage it.
    Unmanaged,
    /// It has failed, and the cluster leaves it alone.
    Blocked,
    /// It has to start first, and has no node.
    Stopped,
    /// It has lost a ticket, and its `loss-policy` is `freeze`.
    Frozen,
}

impl Blocker {
    /// Why the cluster leaves an active primitive alone.
    pub(super) fn of(cluster: &Cluster, id: ResourceId) -> Self {
        let freezes = |usage: &TicketUse| {
            usage.loss_policy == LossPolicy::Freeze && cluster.tickets.get(usage.ticket).is_some_and(|ticket| !ticket.granted)
        };
        match (cluster[id].blocked, cluster[id].failed) {
            (true, true) => Self::Blocked,
            (true, false) if ticket_uses(cluster, id).any(freezes) => Self::Frozen,
            _ => Self::Unmanaged,
        }
    }
}

/// The tickets that a primitive needs, itself or as a part.
pub(super) fn ticket_uses(cluster: &Cluster, id: ResourceId) -> impl Iterator<Item = &TicketUse> {
    cluster.ancestry(id).flat_map(|at| &cluster[at].tickets).map(|&usage| &cluster[usage])
}

impl Schedule<'_> {
    /// The changes that wait for another primitive. Those that wait for quorum or for fencing are not among them.
    pub(crate) fn blocked_changes(&self) -> Vec<BlockedChange> {
        let cluster = &self.run.cluster;
        let blockers = self.blockers();
        let change = |(id, resource): (ResourceId, &Resource)| {
            let waiting = |task: Task| {
                let mut actions =
                    resource.actions.iter().filter(|&&action| self.run[action].task == task && !self.run[action].optional);
                actions.find_map(|action| blockers.get(action).copied().filter(|&(by, _)| by != id))
            };
            let (present, next) = (resource.active_on.first().copied(), resource.assigned);
            let (change, (by, obstacle)) = match (present, next) {
                (None, Some(_)) => ("start", waiting(Task::Start)?),
                (None, None) => return None,
                (Some(_), None) => ("stop", waiting(Task::Stop)?),
                (Some(present), Some(next)) if present != next => ("move", waiting(Task::Stop)?),
                _ if resource.next_role == Role::Promoted && resource.role != Role::Promoted => {
                    ("promote", waiting(Task::Promote)?)
                }
                _ if resource.role == Role::Promoted && resource.next_role != Role::Promoted => {
                    ("demote", waiting(Task::Demote)?)
                }
                _ => ("restart", waiting(Task::Stop)?),
            };
            let node = cluster[present.or(next)?].name.clone();
            Some(BlockedChange { resource: resource.xml_id.clone(), change, node, by: cluster[by].xml_id.clone(), obstacle })
        };
        let moves = held_moves(cluster).into_iter().map(|(resource, node, by)| BlockedChange {
            resource: cluster[resource].xml_id.clone(),
            change: "move",
            node: cluster[node].name.clone(),
            by: cluster[by].xml_id.clone(),
            obstacle: Blocker::of(cluster, by),
        });
        let managed = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && resource.managed);
        managed.filter_map(change).chain(moves).collect()
    }

    /// The primitives that the cluster leaves alone, and that changes of others wait for. An action may also be in the transition, and
    /// wait there for one that isn't.
    pub(crate) fn stuck_behind(&self) -> BTreeMap<String, Blocker> {
        let blockers = self.blockers();
        let absent = self.selection.absent().into_iter().filter_map(|action| blockers.get(&action).copied());
        let absent = absent.map(|(by, obstacle)| (self.run[by].xml_id.clone(), obstacle));
        let changes = self.blocked_changes().into_iter().filter(|change| change.by != change.resource);
        absent
            .chain(changes.map(|change| (change.by, change.obstacle)))
            .filter(|(_, obstacle)| *obstacle != Blocker::Stopped)
            .collect()
    }

    /// For each action that can't run because of a primitive, the nearest such primitive.
    pub(super) fn blockers(&self) -> FxHashMap<ActionId, (ResourceId, Blocker)> {
        let graph = &self.run.plan.graph;
        let origin = |id: ActionId| {
            let action = &self.run[id];
            let (owner, resource) =
                action.resource.map(|owner| (owner, &self.run[owner])).filter(|(_, owner)| owner.is_primitive())?;
            let is_active = !resource.active_on.is_empty();
            let obstacle = match action.task {
                Task::Stop | Task::Demote if is_active && (resource.blocked && resource.failed || !resource.managed) => {
                    Blocker::of(&self.run.cluster, owner)
                }
                Task::Start if !is_active && !resource.managed => Blocker::Unmanaged,
                Task::Start if !is_active && resource.assigned.is_none() => Blocker::Stopped,
                _ => return None,
            };
            Some((id, (owner, obstacle)))
        };
        let mut waiting: VecDeque<_> = graph.node_indices().filter_map(origin).collect();
        let (mut found, stuck) = (FxHashMap::default(), self.stuck_actions());
        while let Some((action, blocker)) = waiting.pop_front() {
            let later = graph.neighbors(action).filter(|&then| !self.run[then].runnable || stuck.contains_key(&then));
            for then in later.filter(|&then| !self.is_left_to_fencing(then)) {
                if let Entry::Vacant(free) = found.entry(then) {
                    waiting.push_back((then, *free.insert(blocker)));
                }
            }
        }
        found
    }

    /// Whether a primitive has to stop for good on members that are to be fenced. No agent is called there, so it runs until the fencing
    /// succeeds, even if it needs no fencing and its stop is not ordered after one.
    pub(crate) fn runs_until_fencing(&self, leaf: ResourceId) -> bool {
        let (run, nodes) = (&self.run, &self.run[leaf].active_on);
        run[leaf].managed
            && run[leaf].assigned.is_none()
            && !nodes.is_empty()
            && nodes.iter().all(|&node| run[node].unclean && run[node].online)
    }

    /// Whether an action takes down a resource that is active only on nodes which are to be fenced. Nothing can be in the way of that: the
    /// next plan goes on from the fencing.
    pub(crate) fn is_left_to_fencing(&self, action: ActionId) -> bool {
        let run = &self.run;
        let nodes = run[action].resource.map_or(&[][..], |owner| &run[owner].active_on);
        matches!(run[action].task, Task::Stop | Task::Demote) && !nodes.is_empty() && nodes.iter().all(|&node| run[node].unclean)
    }
}
