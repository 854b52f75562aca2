//! What a plan wants to do with an instance, and whether that will happen.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::{Hindrance, Restraint, Wanted};
use crate::analysis::blocked::Blocker;
use crate::analysis::careful::starts_of_group;
use crate::analysis::explain::ExplainContext;
use crate::analysis::stuck::Stuck;
use crate::cib::Score;
use crate::model::{ActionId, Hold, NodeId, PinReason, Requires, ResourceId, Role, SchedulerState, Task, this_with};
use crate::schedule::Schedule;

/// What a controller knows beyond the CIB. The default is for a cluster that Pacemaker runs.
#[derive(Debug, Clone, Copy, Default)]
pub struct Circumstances {
    /// The controller is one of ours, and takes our precautions.
    pub is_careful: bool,
    /// No action runs and no decision is due, so whatever is still planned is not on its way.
    pub is_idle: bool,
    /// The last attempt to fence a node has failed.
    pub fencing_fails: bool,
}

/// A plan, with the lookups that say which of its actions will run.
pub(super) struct Progress<'s, 'c> {
    plan: &'s Schedule<'c>,
    circumstances: Circumstances,
    stuck: Stuck,
    after_fencing: Stuck,
    blockers: FxHashMap<ActionId, (ResourceId, Blocker)>,
    /// What is not managed, by its configured name, each with its nodes.
    restraints: BTreeMap<&'s str, Vec<(Vec<&'s str>, Restraint)>>,
    holds: &'s [Hold],
}

/// The resource for which the placer stops another one. That stop waits as long as the start does.
fn successor(run: &SchedulerState<'_>, id: ResourceId) -> Option<ResourceId> {
    match &run.precautions.pins.get(&run[id].xml_id)?.reason {
        PinReason::Yields(name) | PinReason::Preempted(name) => run.cluster.find(name),
        _ => None,
    }
}

impl<'s, 'c> Progress<'s, 'c> {
    /// `plain` is the plan without our precautions. Only it tells what the administrator has left unmanaged.
    pub(super) fn of(plan: &'s Schedule<'c>, plain: &'s Schedule<'_>, holds: &'s [Hold], circumstances: Circumstances) -> Self {
        let stuck = if circumstances.is_careful { plan.stuck_or_futile_actions() } else { plan.stuck_actions() };
        let fences = |action: &ActionId| plan.run[*action].task == Task::Fence;
        let after_fencing = plan.waiting_for(plan.selection.chosen.iter().copied().filter(fences).collect());
        let (context, mut restraints) = (ExplainContext::of(plain), BTreeMap::<&str, Vec<_>>::new());
        for (id, resource) in plain.run.cluster.resources.iter() {
            if !resource.managed {
                let nodes = resource.active_on.iter().map(|&node| plain.run[node].name.as_str()).collect();
                restraints.entry(&resource.xml_id).or_default().push((nodes, Restraint::of(&context, id)));
            }
        }
        Self { plan, circumstances, stuck, after_fencing, blockers: plan.blockers(), restraints, holds }
    }

    /// The hindrance that a primitive is because the cluster doesn't manage it, on this node if it is there.
    pub(super) fn held_by(&self, primitive: &str, node: Option<&str>) -> Hindrance {
        let cluster = &self.plan.run.cluster;
        if cluster.options.fencing_enabled && !cluster.has_fencing_device() {
            return Hindrance::NoFenceDevice;
        }
        let own = |name: &str| {
            let instances = self.restraints.get(name)?;
            let there = instances.iter().find(|(nodes, _)| node.map_or(nodes.is_empty(), |node| nodes.contains(&node)));
            Some(Hindrance::Held(name.to_owned(), there.or(instances.first())?.1.clone()))
        };
        let hold = || self.holds.iter().find(|hold| hold.left_alone.contains(primitive));
        own(primitive).or_else(|| own(&hold()?.dependent)).unwrap_or(Hindrance::Ordering)
    }

    /// What the plan wants to do with a managed instance, and the task that decides whether it happens.
    pub(super) fn change_of(&self, id: ResourceId) -> Option<(Wanted, Task)> {
        let (run, resource) = (&self.plan.run, &self.plan.run[id]);
        let name = |node: NodeId| run[node].name.clone();
        let must_stop = || self.actions(id, Task::Stop).any(|stop| !run[stop].optional);
        let may_start = || self.actions(id, Task::Start).any(|start| run[start].runnable);
        let present = resource.active_on.iter().copied().find(|&node| run[node].online);
        // Which instance of an anonymous clone gets a free node is chance, so the start of one from a lost node is listed, too.
        let is_replica = run.cluster.is_anonymous_clone(run.cluster.top_of(id));
        Some(match (present, resource.assigned) {
            _ if !resource.managed || resource.pending.is_some() => return None,
            (None, Some(next)) if resource.active_on.is_empty() || is_replica => (Wanted::Start(name(next)), Task::Start),
            (None, _) => return None,
            (Some(present), None) => (Wanted::Stop(name(present)), Task::Stop),
            (Some(present), Some(next)) if present != next => (Wanted::Move(name(present)), Task::Stop),
            (Some(node), Some(_)) => match (resource.role == Role::Promoted, resource.next_role == Role::Promoted) {
                (false, true) => (Wanted::Promotion(name(node)), Task::Promote),
                (true, false) => (Wanted::Demotion(name(node)), Task::Demote),
                _ if must_stop() && self.lacks_quorum(id) && !may_start() => (Wanted::Stop(name(node)), Task::Stop),
                _ if must_stop() => (Wanted::Restart(name(node)), Task::Stop),
                _ if run.history.changed_parameters.contains_key(&id) => (Wanted::Restart(name(node)), Task::ReloadAgent),
                _ => return None,
            },
        })
    }

    /// What keeps an action of an instance from running. None if it is on its way.
    pub(super) fn hindrance(&self, id: ResourceId, task: Task) -> Option<Hindrance> {
        let run = &self.plan.run;
        let Circumstances { is_idle, fencing_fails, .. } = self.circumstances;
        if self.actions(id, task).any(|action| self.can_run(action)) {
            // Our controller also lets a stop wait for fencing if the start has to.
            // The same holds for a demotion and the promotion of another instance.
            let mut tied = if task == Task::Demote { run.cluster.leaves(run.cluster.top_of(id)) } else { vec![id] };
            tied.extend(successor(run, id).into_iter().flat_map(|successor| run.cluster.leaves(successor)));
            let of_group = starts_of_group(run, id).filter(|_| self.circumstances.is_careful);
            let mut actions = tied.iter().flat_map(|&instance| &run[instance].actions).copied().chain(of_group);
            let waits =
                is_idle || self.plan.runs_until_fencing(id) || actions.any(|action| self.after_fencing.contains_key(&action));
            return self.fencing().filter(|_| fencing_fails && waits).or(is_idle.then_some(Hindrance::Postponed));
        }
        if self.lacks_quorum(id) && matches!(task, Task::Start | Task::Promote) {
            return Some(Hindrance::NoQuorum);
        }
        let own = self.actions(id, task).chain(self.actions(id, Task::Start)).chain(self.actions(id, Task::Stop));
        Some(match own.filter_map(|action| self.blockers.get(&action)).find(|(by, _)| *by != id) {
            Some(&(by, Blocker::Stopped)) => {
                self.fencing_before_stop(id, task).unwrap_or_else(|| Hindrance::Awaits(run[by].xml_id.clone()))
            }
            Some(&(by, _)) => self.held_by(&run[by].xml_id, run[by].active_on.first().map(|&node| run[node].name.as_str())),
            None => match run.cluster.ancestry(id).find(|&parent| !run[parent].managed) {
                Some(parent) => self.held_by(&run[parent].xml_id, None),
                None => self
                    .fencing_before_stop(id, task)
                    .or_else(|| self.fencing())
                    .or_else(|| self.pending_nodes(id))
                    .or_else(|| self.blocked_partner(id))
                    .unwrap_or(Hindrance::Ordering),
            },
        })
    }

    pub(super) fn lacks_quorum(&self, id: ResourceId) -> bool {
        let cluster = &self.plan.run.cluster;
        let is_ignored = cluster.options.no_quorum_policy == crate::cib::NoQuorumPolicy::Ignore;
        !cluster.has_quorum && !is_ignored && cluster[id].requires >= Requires::Quorum
    }

    /// Whether an operation that may change the state of an instance is running, or a probe is on its way.
    pub(super) fn is_unsettled(&self, id: ResourceId) -> bool {
        let run = &self.plan.run;
        // Only for our own controller is it known that the probes are being run.
        let is_probe = |monitor: &ActionId| self.circumstances.is_careful && run[*monitor].key.interval == 0;
        let mut probes = self.actions(id, Task::Monitor).filter(is_probe);
        let is_held_up = |probe: ActionId| self.circumstances.fencing_fails && self.after_fencing.contains_key(&probe);
        !self.circumstances.is_idle
            && (run[id].pending.is_some() || probes.any(|probe| self.can_run(probe) && !is_held_up(probe)))
    }

    /// The nodes that have to be fenced, if there are any.
    fn fencing(&self) -> Option<Hindrance> {
        let cluster = &self.plan.run.cluster;
        let unclean = cluster.node_order.iter().filter(|&&node| cluster[node].unclean);
        let nodes: Vec<String> = unclean.map(|&node| cluster[node].name.clone()).collect();
        (!nodes.is_empty()).then_some(Hindrance::Fencing(nodes))
    }

    /// The lost nodes whose resources have to stop before an instance can. Unlike a start, a stop waits for no other fencing.
    fn fencing_before_stop(&self, id: ResourceId, task: Task) -> Option<Hindrance> {
        let run = &self.plan.run;
        let is_last_action = task == Task::Stop && (run[id].assigned.is_none() || self.lacks_quorum(id));
        let (mut open, mut seen) = (Vec::from_iter(self.actions(id, task).filter(|_| is_last_action)), BTreeSet::new());
        while let Some(action) = open.pop() {
            let earlier = run.plan.graph.neighbors_directed(action, petgraph::Incoming);
            open.extend(earlier.filter(|&first| !run[first].optional && !self.can_run(first) && seen.insert(first)));
        }
        let lost = seen.into_iter().filter_map(|action| run[action].node).filter(|&node| run[node].unclean);
        let names: BTreeSet<&String> = lost.map(|node| &run[node].name).collect();
        (!names.is_empty()).then(|| Hindrance::Fencing(names.into_iter().cloned().collect()))
    }

    /// The pending nodes where a probe of an instance, or of another one of its clone, can't run.
    fn pending_nodes(&self, id: ResourceId) -> Option<Hindrance> {
        let run = &self.plan.run;
        let relatives = run.cluster.leaves(run.cluster.top_of(id));
        let probes = relatives.iter().flat_map(|&other| self.actions(other, Task::Monitor));
        let nodes = probes.filter(|&probe| run[probe].key.interval == 0).filter_map(|probe| run[probe].node);
        let names: BTreeSet<&String> = nodes.filter(|&node| run[node].pending).map(|node| &run[node].name).collect();
        (!names.is_empty()).then(|| Hindrance::PendingNodes(names.into_iter().cloned().collect()))
    }

    /// A blocked instance that a resource has to run with, on the node that the resource is assigned to.
    fn blocked_partner(&self, id: ResourceId) -> Option<Hindrance> {
        let run = &self.plan.run;
        let node = run[id].assigned?;
        let colocations = this_with(run, id).into_iter().map(|colocation| &run.cluster[colocation]);
        let mut partners = colocations.filter(|at| at.score == Score::INFINITY).flat_map(|at| run.cluster.leaves(at.primary));
        let partner = partners.find(|&leaf| run[leaf].blocked && run[leaf].active_on.contains(&node))?;
        Some(self.held_by(&run[partner].xml_id, Some(&run[node].name)))
    }

    fn can_run(&self, action: ActionId) -> bool {
        self.plan.is_in_transition(action) && !self.stuck.contains_key(&action)
    }

    fn actions(&self, id: ResourceId, task: Task) -> impl Iterator<Item = ActionId> {
        let run = &self.plan.run;
        run[id].actions.iter().copied().filter(move |&action| run[action].task == task)
    }
}
