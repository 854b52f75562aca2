//! Keeps a clone serving while one of its replicas is still starting (NODE-96).
//!
//! The start of a replica can take hours if it copies a database, and a promotion or the recovery of another replica would
//! wait until then.

use std::collections::{BTreeMap, BTreeSet};

use super::assignments::{Assignment, Claim};
use crate::analysis::careful::{Plan, PlanStep, StepWork, Verb};
use crate::analysis::record::Entry;
use crate::cib::is_true;
use crate::model::{ActionId, ActionKey, BanReason, NodeId, NotifyPhase, Precautions, ResourceId, Role, SchedulerState, Task};
use crate::schedule::Schedule;

/// A start that is under way, and that the other replicas need not wait for.
#[derive(Debug, Clone)]
pub struct UnawaitedStart {
    primitive: String,
    node: String,
    /// The primitives of its clone.
    members: BTreeSet<String>,
    /// No two of their instances may start at once.
    is_ordered: bool,
    /// Those that are healthy, each with its node.
    serving: BTreeSet<(String, String)>,
    /// The primitives of the interleaved clones that start after it. Only their instances on the same node wait.
    paired: BTreeSet<String>,
    /// The numbers of the steps that need not wait for the starting replica.
    unhindered: BTreeSet<u32>,
    /// Those of the actions that are ordered after the start of the clone. The plan takes that for done, so they don't wait in it.
    followers: BTreeSet<u32>,
}

impl UnawaitedStart {
    /// Follows a plan whose steps get higher numbers, all below `end`.
    pub(super) fn renumber(&mut self, offset: u32, end: u32) {
        for numbers in [&mut self.unhindered, &mut self.followers] {
            *numbers = numbers.iter().map(|number| number + offset).filter(|&number| number < end).collect();
        }
    }

    /// Whether a step is for the clone, or for an interleaved one that follows it.
    fn concerns(&self, step: &PlanStep) -> bool {
        self.members.contains(step.primitive()) || self.paired.contains(step.primitive())
    }

    /// Whether a step has to wait for this start, whatever its inputs are.
    fn holds_up(&self, step: &PlanStep) -> bool {
        let (is_beside, starts) = (step.node() == Some(&self.node), step.verb == Verb::Start);
        is_beside && step.primitive() == self.primitive && step.verb != Verb::Notify
            || is_beside && starts && self.paired.contains(step.primitive())
            || self.is_ordered && starts && self.members.contains(step.primitive())
    }
}

/// The node on which a replica is starting beside others that were up before. Otherwise it may be a cold start, in which the slowest
/// replica can have the newest data.
pub(super) fn joining_node(run: &SchedulerState<'_>, leaf: ResourceId) -> Option<NodeId> {
    let (cluster, clone) = (&run.cluster, run.cluster.top_of(leaf));
    let node = cluster.healthy_node(leaf).filter(|_| cluster[leaf].start_pending && cluster.replica_rules(clone).has_any())?;
    let entries = |leaf: ResourceId, node: NodeId| run.history_on(leaf, node).into_iter().flat_map(Entry::all_in);
    let began = entries(leaf, node).find(Entry::is_pending)?.changed_at()?;
    let was_up = |entry: Entry<'_>| {
        entry.has_succeeded() && entry.reported_role() > Some(Role::Stopped) && entry.changed_at().is_some_and(|at| at < began)
    };
    let is_older = |other: ResourceId| {
        let is_up = cluster[other].xml_id == cluster[leaf].xml_id && !cluster[other].start_pending;
        cluster[other].role == Role::Promoted
            || is_up && cluster[other].active_on.iter().any(|&home| entries(other, home).any(was_up))
    };
    // Later results replace those that show the age of the others, so the assignment remembers it.
    let is_known = Assignment::of(cluster, leaf, node).is_some_and(|stored| stored.claim == Claim::Joining);
    (is_known || cluster.leaves(clone).into_iter().any(is_older)).then_some(node)
}

/// Lets the others compete for the promotion, whatever score a starting replica has.
pub(super) fn pass_over_starting_replicas(run: &SchedulerState<'_>, precautions: &mut Precautions) {
    for leaf in run.cluster.resources.ids().filter(|&leaf| run[run.cluster.top_of(leaf)].promotable) {
        let Some(node) = joining_node(run, leaf) else { continue };
        let bans = precautions.bans.entry(BanReason::Starting).or_default();
        bans.entry(run[leaf].xml_id.clone()).or_default().insert(run[node].name.clone());
    }
}

impl Schedule<'_> {
    pub(in crate::analysis::careful) fn unawaited_starts(&self) -> Vec<UnawaitedStart> {
        let (run, mut found) = (&self.run, Vec::new());
        for leaf in run.cluster.resources.ids() {
            let Some(node) = joining_node(run, leaf) else { continue };
            let clone = run.cluster.top_of(leaf);
            let chain = interleaved_chain(run, clone);
            let home =
                |member: ResourceId| Some((run[member].xml_id.clone(), run[run.cluster.healthy_node(member)?].name.clone()));
            found.push(UnawaitedStart {
                serving: run.cluster.leaves(clone).into_iter().filter_map(home).collect(),
                primitive: run[leaf].xml_id.clone(),
                node: run[node].name.clone(),
                members: primitives(run, &[clone]),
                is_ordered: run[clone].clone_config().is_some_and(|config| config.ordered),
                paired: primitives(run, &chain[1..]),
                unhindered: numbers(unhindered_actions(run, leaf, &chain)),
                followers: numbers(after_start(run, clone).filter(|&action| paired_clone(run, action).is_none())),
            });
        }
        found
    }
}

/// The actions of other resources that are ordered after the start of a clone.
fn after_start(run: &SchedulerState<'_>, clone: ResourceId) -> impl Iterator<Item = ActionId> {
    let keys = [ActionKey::once(Task::Running), ActionKey::notification(NotifyPhase::ConfirmedPost, Task::Running)];
    let started = keys.into_iter().flat_map(move |key| run.plan.with_key(clone, key).to_vec());
    let later = started.flat_map(|action| run.plan.graph.neighbors(action));
    later.filter(move |&action| run[action].resource.is_some_and(|other| run.cluster.top_of(other) != clone))
}

/// The interleaved clone whose starts begin with this action.
fn paired_clone(run: &SchedulerState<'_>, action: ActionId) -> Option<ResourceId> {
    let clone = run[action].resource.filter(|_| run[action].key.task == Task::Start)?;
    (run[clone].is_clone() && run[clone].meta("interleave").is_some_and(is_true)).then_some(clone)
}

/// A clone, and then the interleaved clones that start after it, directly or after each other.
fn interleaved_chain(run: &SchedulerState<'_>, clone: ResourceId) -> Vec<ResourceId> {
    let (mut chain, mut next) = (vec![clone], 0);
    while let Some(&first) = chain.get(next) {
        for then in after_start(run, first).filter_map(|action| paired_clone(run, action)) {
            if !chain.contains(&then) {
                chain.push(then);
            }
        }
        next += 1;
    }
    chain
}

/// The milestones before the promotions of the first clone, before the starts of the others, and before their notifications. Also the
/// stops of the other replicas, which in an ordered clone can follow that of the starting one.
fn unhindered_actions(run: &SchedulerState<'_>, leaf: ResourceId, chain: &[ResourceId]) -> impl Iterator<Item = ActionId> {
    let siblings = run[chain[0]].children.iter().filter(|&&instance| !run.cluster.leaves(instance).contains(&leaf));
    let mut keys = Vec::from_iter(siblings.map(|&instance| (instance, ActionKey::once(Task::Stop))));
    for (index, &clone) in chain.iter().enumerate() {
        let task = if index == 0 { Task::Promote } else { Task::Start };
        keys.extend([(clone, ActionKey::once(task)), (clone, ActionKey::notification(NotifyPhase::Pre, task))]);
        keys.extend([Task::Running, Task::Stopped].map(|done| (clone, ActionKey::notification(NotifyPhase::Post, done))));
    }
    keys.into_iter().flat_map(|(clone, key)| run.plan.with_key(clone, key).to_vec())
}

fn primitives(run: &SchedulerState<'_>, clones: &[ResourceId]) -> BTreeSet<String> {
    clones.iter().flat_map(|&clone| run.cluster.leaves(clone)).map(|leaf| run[leaf].xml_id.clone()).collect()
}

fn numbers(actions: impl Iterator<Item = ActionId>) -> BTreeSet<u32> {
    actions.filter_map(|action| u32::try_from(action.index() + 1).ok()).collect()
}

impl Plan {
    /// If the other replicas need not wait for a start that is under way, leaves out all steps of that instance, and all that really
    /// needs them. Returns whether it has.
    pub fn go_on_without_start(&mut self, primitive: &str, node: &str) -> bool {
        let position = self.unawaited_starts.iter().position(|start| start.primitive == primitive && start.node == node);
        let Some(start) = position.map(|position| self.unawaited_starts.remove(position)) else { return false };
        let mut rest = self.clone();
        let absent = rest.absent_primitives(&start);
        let unheard = rest.take_notifications(|step| step.node() == Some(node) && absent.contains(step.primitive()));
        let waiting = rest.with_dependents(|step| start.holds_up(step));
        for index in 0..rest.steps.len() {
            if start.unhindered.contains(&rest.steps[index].id) {
                rest.steps[index].inputs = rest.inputs_beside(&start, &rest.steps[index].inputs, &waiting);
            }
        }
        let mut left_out = rest.with_dependents(|step| start.holds_up(step) || start.followers.contains(&step.id));
        if rest.interrupts_service(&start, &left_out) {
            return false;
        }
        let premature = rest.premature_stops(&start, &left_out);
        left_out = rest.with_dependents(|step| left_out.contains(&step.id) || premature.contains(&step.id));
        rest.correct_notifications(&left_out, &absent, node);
        rest.notify_later(unheard.into_iter().filter(|step| step.primitive() == primitive));
        rest.notify_newcomers(&left_out, &start.members, (primitive, node));
        *self = rest.without(|step| left_out.contains(&step.id));
        true
    }

    /// The starting primitive, and those that have to start after it on its node. None of them could answer a notification there.
    fn absent_primitives(&self, start: &UnawaitedStart) -> BTreeSet<String> {
        let waiting = self.with_dependents(|step| start.holds_up(step));
        let starts = self.calls_of(Verb::Start).filter(|step| step.node() == Some(&start.node) && start.concerns(step));
        let later = starts.filter(|step| waiting.contains(&step.id)).map(|step| step.primitive().to_owned());
        later.chain([start.primitive.clone()]).collect()
    }

    /// Whether the other steps would stop or demote a healthy replica, while a start or promotion has to wait for the slow start.
    fn interrupts_service(&self, start: &UnawaitedStart, left_out: &BTreeSet<u32>) -> bool {
        let is_of_sibling = |step: &&PlanStep| start.members.contains(step.primitive()) && step.node() != Some(&start.node);
        let is_serving = |step: &PlanStep| {
            step.node().is_some_and(|node| start.serving.contains(&(step.primitive().to_owned(), node.to_owned())))
        };
        [(Verb::Stop, Verb::Start), (Verb::Demote, Verb::Promote)].into_iter().any(|(down, up)| {
            self.calls_of(down).any(|step| !left_out.contains(&step.id) && is_serving(step))
                && self.calls_of(up).filter(is_of_sibling).any(|step| left_out.contains(&step.id))
        })
    }

    /// The same inputs without the starting replica. A milestone that waits for it is replaced by what else it waits for.
    fn inputs_beside(&self, start: &UnawaitedStart, inputs: &[u32], waiting: &BTreeSet<u32>) -> Vec<u32> {
        let steps = BTreeMap::from_iter(self.steps.iter().filter(|step| waiting.contains(&step.id)).map(|step| (step.id, step)));
        let (mut open, mut seen, mut found) = (inputs.to_vec(), BTreeSet::new(), Vec::new());
        while let Some(input) = open.pop() {
            match steps.get(&input) {
                _ if !seen.insert(input) => {}
                Some(step) if matches!(step.work, StepWork::Milestone) => open.extend(&step.inputs),
                Some(step) if start.holds_up(step) || start.concerns(step) && step.node() == Some(&start.node) => {}
                _ => found.push(input),
            }
        }
        found
    }

    /// The stops of dependents that could start again only after the slow start, unless the clone's own steps need them.
    fn premature_stops(&self, start: &UnawaitedStart, left_out: &BTreeSet<u32>) -> Vec<u32> {
        let (mut own, mut delayed) = (Vec::new(), BTreeSet::new());
        for step in &self.steps {
            match (start.members.contains(step.primitive()), left_out.contains(&step.id)) {
                (true, false) => own.push(step.id),
                (false, true) if step.verb == Verb::Start && step.call().is_some() => _ = delayed.insert(step.primitive()),
                _ => {}
            }
        }
        let needed = self.inputs().reach(&own);
        let starts = self.calls_of(Verb::Start).filter(|step| !left_out.contains(&step.id));
        let restarted = BTreeSet::from_iter(starts.filter_map(PlanStep::place));
        let stops = self.calls_of(Verb::Stop).filter(|stop| delayed.contains(stop.primitive()) && !needed.contains(&stop.id));
        stops.filter(|stop| stop.place().is_none_or(|place| !restarted.contains(&place))).map(|stop| stop.id).collect()
    }
}
