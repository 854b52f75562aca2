//! Keeps a clone serving while one of its replicas is still starting (NODE-96).
//!
//! The start of a replica can take hours if it copies a database, and a promotion or the recovery of another replica would
//! wait until then.

use std::collections::{BTreeMap, BTreeSet};

use super::assignments::{Assignment, Claim};
use crate::analysis::careful::{Plan, PlanStep, StepWork, Verb};
use crate::analysis::record::Entry;
use crate::model::{ActionId, ActionKey, BanReason, NodeId, Precautions, ResourceId, Role, SchedulerState, Task};
use crate::schedule::Schedule;

/// A start that is under way, and that the other replicas need not wait for.
#[derive(Debug, Clone)]
pub struct UnawaitedStart {
    primitive: String,
    node: String,
    /// The primitives of its clone.
    members: BTreeSet<String>,
    /// Those that are healthy, each with its node.
    serving: BTreeSet<(String, String)>,
    /// The numbers of the milestones with which the clone's promotions begin.
    promotions: BTreeSet<u32>,
    /// Those of the actions that are ordered after the start of the clone. The plan takes that for done, so they don't wait in it.
    followers: BTreeSet<u32>,
}

impl UnawaitedStart {
    /// Follows a plan whose steps get higher numbers, all below `end`.
    pub(super) fn renumber(&mut self, offset: u32, end: u32) {
        for numbers in [&mut self.promotions, &mut self.followers] {
            *numbers = numbers.iter().map(|number| number + offset).filter(|&number| number < end).collect();
        }
    }
}

/// The node on which a replica is starting beside others that were up before. Otherwise it may be a cold start, in which the slowest
/// replica can have the newest data.
pub(super) fn joining_node(run: &SchedulerState<'_>, leaf: ResourceId) -> Option<NodeId> {
    let (cluster, clone) = (&run.cluster, run.cluster.top_of(leaf));
    // Each notification has to reach all instances, and one that is starting could not answer.
    // In an ordered clone, no two instances may start at once.
    let is_ordered = || cluster[clone].clone_config().is_some_and(|config| config.ordered);
    let is_suitable = cluster[leaf].start_pending && !cluster[leaf].notify && !is_ordered();
    let node = cluster.healthy_node(leaf).filter(|_| is_suitable && cluster.replica_rules(clone).has_any())?;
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
            let promotions = run.plan.with_key(clone, ActionKey::once(Task::Promote));
            let started = run.plan.with_key(clone, ActionKey::once(Task::Running));
            let followers = started.iter().flat_map(|&action| run.plan.graph.neighbors(action));
            let is_of_other = |&action: &ActionId| run[action].resource.is_some_and(|other| run.cluster.top_of(other) != clone);
            let home =
                |member: ResourceId| Some((run[member].xml_id.clone(), run[run.cluster.healthy_node(member)?].name.clone()));
            found.push(UnawaitedStart {
                serving: run.cluster.leaves(clone).into_iter().filter_map(home).collect(),
                primitive: run[leaf].xml_id.clone(),
                node: run[node].name.clone(),
                members: run.cluster.leaves(clone).into_iter().map(|member| run[member].xml_id.clone()).collect(),
                promotions: numbers(promotions.iter().copied()),
                followers: numbers(followers.filter(is_of_other)),
            });
        }
        found
    }
}

fn numbers(actions: impl Iterator<Item = ActionId>) -> BTreeSet<u32> {
    actions.filter_map(|action| u32::try_from(action.index() + 1).ok()).collect()
}

impl Plan {
    /// If the other replicas need not wait for a start that is under way, leaves out all steps of that instance, and all that waits for them
    /// except the promotion. Returns whether it has.
    pub fn go_on_without_start(&mut self, primitive: &str, node: &str) -> bool {
        let position = self.unawaited_starts.iter().position(|start| start.primitive == primitive && start.node == node);
        let Some(start) = position.map(|position| self.unawaited_starts.remove(position)) else { return false };
        let is_of_instance = |step: &PlanStep| step.primitive() == primitive && step.node() == Some(node);
        let waiting = self.with_dependents(is_of_instance);
        let mut replaced = Vec::new();
        for index in 0..self.steps.len() {
            if start.promotions.contains(&self.steps[index].id) {
                let inputs = self.inputs_beside(&start, &self.steps[index].inputs, &waiting);
                replaced.push((index, std::mem::replace(&mut self.steps[index].inputs, inputs)));
            }
        }
        let mut left_out = self.with_dependents(|step| is_of_instance(step) || start.followers.contains(&step.id));
        if self.interrupts_service(&start, &left_out) {
            for (index, inputs) in replaced {
                self.steps[index].inputs = inputs;
            }
            return false;
        }
        left_out.extend(self.premature_stops(&start, &left_out));
        *self = std::mem::take(self).without(|step| left_out.contains(&step.id));
        true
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
                Some(step) if start.members.contains(step.primitive()) && step.node() == Some(&start.node) => {}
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
        let stops = self.calls_of(Verb::Stop).filter(|stop| delayed.contains(stop.primitive()) && !needed.contains(&stop.id));
        stops.map(|stop| stop.id).collect()
    }
}
