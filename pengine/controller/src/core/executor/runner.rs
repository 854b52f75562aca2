//! Runs a transition: which of its actions may start, and when it has ended.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{Plan, PlanStep, Precedence, StepWork, Verb};
use serde::{Deserialize, Serialize};

use crate::core::Urgency;
use crate::core::load::{Demand, Limits, Load};

/// The priority of actions that belong to finished ones, such as notifications.
const INFINITE_PRIORITY: i32 = 1_000_000;

/// The priority of the probes and first monitors that no urgent action waits for.
const LEAST_PRIORITY: i32 = -INFINITE_PRIORITY;

/// The priority and the index of an action that may start.
type Ready = (Reverse<i32>, usize);
/// Such actions by the nodes that they need, the most urgent first.
type Queues = BTreeMap<Option<Demand>, BTreeSet<Ready>>;
/// Actions with their queues, the most urgent first.
type Heads = BTreeMap<Ready, (Urgency, Option<Demand>)>;

/// The state of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum ActionState {
    Waiting,
    Running,
    Ended,
}

/// A running transition.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct TransitionRunner {
    number: u32,
    plan: Plan,
    limits: Limits,
    states: Vec<ActionState>,
    /// The number of unfinished inputs of each step.
    missing: Vec<usize>,
    /// The steps that wait for an action, by its number.
    dependents: BTreeMap<u32, Vec<usize>>,
    /// The actions that may start, except for routine ones.
    ready: Queues,
    /// The probes and first monitors that may start. They have less room, and must not keep the others from being seen.
    #[serde(default)]
    ready_routine: Queues,
    /// The first action of each queue, so that a start need not look at the queues of all nodes. None if that has to be found out again.
    #[serde(skip)]
    heads: Option<Heads>,
    running: usize,
    done: usize,
    /// Why no new actions start, except notifications about finished ones.
    aborted: Option<String>,
    /// Not even notifications start.
    is_halted: bool,
}

impl TransitionRunner {
    /// A transition that has not started. `orderings` add to the inputs of the steps.
    #[must_use]
    pub fn new(number: u32, mut plan: Plan, orderings: Vec<Precedence>, limits: Limits) -> Self {
        put_idle_monitors_last(&mut plan, &orderings);
        let mut dependents: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for (at, step) in plan.steps.iter().enumerate() {
            for &input in &step.inputs {
                dependents.entry(input).or_default().push(at);
            }
        }
        let mut missing: Vec<usize> = plan.steps.iter().map(|step| step.inputs.len()).collect();
        for (first, at) in orderings {
            dependents.entry(first).or_default().push(at);
            missing[at] += 1;
        }
        let mut runner = Self {
            number,
            limits,
            states: vec![ActionState::Waiting; missing.len()],
            missing,
            dependents,
            ready: BTreeMap::new(),
            ready_routine: BTreeMap::new(),
            heads: None,
            running: 0,
            done: 0,
            aborted: None,
            is_halted: false,
            plan,
        };
        for at in 0..runner.missing.len() {
            if runner.missing[at] == 0 {
                runner.make_ready(at);
            }
        }
        runner
    }

    fn make_ready(&mut self, at: usize) {
        let priority = self.plan.steps[at].priority;
        if self.is_halted || self.aborted.is_some() && !self.only_notifies(priority, at) {
            return;
        }
        let (demand, urgency) = (Demand::of_step(&self.plan.steps[at]), urgency_of(&self.plan.steps[at]));
        self.change_queue(urgency, demand, |waiting| {
            waiting.insert((Reverse(priority), at));
        });
    }

    fn change_queue(&mut self, urgency: Urgency, demand: Option<Demand>, change: impl FnOnce(&mut BTreeSet<Ready>)) {
        let queues = if urgency == Urgency::Routine { &mut self.ready_routine } else { &mut self.ready };
        let waiting = queues.entry(demand.clone()).or_default();
        let old_head = waiting.first().copied();
        change(waiting);
        let new_head = waiting.first().copied();
        if new_head.is_none() {
            queues.remove(&demand);
        }
        if let Some(heads) = self.heads.as_mut().filter(|_| old_head != new_head) {
            if let Some(old) = old_head {
                heads.remove(&old);
            }
            heads.extend(new_head.map(|new| (new, (urgency, demand))));
        }
    }

    /// The transition's number.
    #[must_use]
    pub fn number(&self) -> u32 {
        self.number
    }

    /// The plan.
    #[must_use]
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The number of finished actions, and of all.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.states.len())
    }

    /// Why no new actions start. None if they do.
    #[must_use]
    pub fn abort_cause(&self) -> Option<&str> {
        self.aborted.as_deref()
    }

    /// A step of the plan.
    #[must_use]
    pub fn step(&self, at: usize) -> Option<&PlanStep> {
        self.plan.steps.get(at)
    }

    /// Starts no new actions, except notifications about finished ones. Running actions continue. The first cause is kept.
    pub fn abort(&mut self, cause: &str) {
        if self.aborted.is_some() {
            return;
        }
        self.aborted = Some(cause.to_owned());
        self.ready_routine.clear();
        self.heads = None;
        let ready = std::mem::take(&mut self.ready);
        for (queue, mut waiting) in ready {
            waiting.retain(|&(Reverse(priority), at)| self.only_notifies(priority, at));
            if !waiting.is_empty() {
                self.ready.insert(queue, waiting);
            }
        }
    }

    /// Starts no new actions at all.
    pub fn halt(&mut self, cause: &str) {
        self.abort(cause);
        self.is_halted = true;
        self.ready.clear();
        self.heads = None;
    }

    /// Whether a transition that has not started would begin an action that `counts`. Its actions may all wait for one that it doesn't have.
    #[must_use]
    pub fn can_act(&self, counts: impl Fn(&PlanStep) -> bool) -> bool {
        let mut missing = self.missing.clone();
        let mut open = Vec::from_iter((0..missing.len()).filter(|&at| missing[at] == 0));
        while let Some(step) = open.pop().and_then(|at| self.step(at)) {
            if !matches!(step.work, StepWork::Milestone) {
                if counts(step) {
                    return true;
                }
                continue;
            }
            for &waiting in self.dependents.get(&step.id).into_iter().flatten() {
                missing[waiting] -= 1;
                open.extend((missing[waiting] == 0).then_some(waiting));
            }
        }
        false
    }

    /// Whether no action runs, and none can start.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.running == 0 && self.ready.is_empty() && self.ready_routine.is_empty()
    }

    /// The actions that are running, if no other can start.
    pub fn last_running_steps(&self) -> Option<impl Iterator<Item = &PlanStep>> {
        let steps = self.plan.steps.iter().zip(&self.states);
        let running = steps.filter(|(_, state)| **state == ActionState::Running).map(|(step, _)| step);
        (self.ready.is_empty() && self.ready_routine.is_empty()).then_some(running)
    }

    /// Whether an action calls no agent, or only tells an instance about something that has ended (NODE-30).
    fn only_notifies(&self, priority: i32, at: usize) -> bool {
        let tells = |step: &PlanStep| priority >= INFINITE_PRIORITY && step.verb == Verb::Notify;
        self.step(at).is_some_and(|step| matches!(step.work, StepWork::Milestone) || tells(step))
    }

    /// The actions that wait only for room on their nodes.
    pub fn ready_steps(&self) -> impl Iterator<Item = &PlanStep> {
        self.ready.values().chain(self.ready_routine.values()).flatten().filter_map(|&(_, at)| self.step(at))
    }

    /// The actions that have succeeded or failed.
    pub fn ended_steps(&self) -> impl Iterator<Item = &PlanStep> {
        let steps = self.plan.steps.iter().zip(&self.states);
        steps.filter(|(_, state)| **state == ActionState::Ended).map(|(step, _)| step)
    }

    /// The steps that have not ended.
    pub fn open_steps(&self) -> impl Iterator<Item = &PlanStep> {
        let steps = self.plan.steps.iter().zip(&self.states);
        steps.filter(|(_, state)| **state != ActionState::Ended).map(|(step, _)| step)
    }

    /// Whether a probe has not ended yet.
    pub fn has_open_probes(&self) -> bool {
        self.open_steps().any(PlanStep::is_probe)
    }

    /// Whether all actions have succeeded.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.done == self.states.len()
    }

    /// Whether actions are left although nothing has failed or interrupted it. They wait for each other, or for an action that the
    /// transition doesn't have.
    #[must_use]
    pub fn is_stuck(&self) -> bool {
        self.is_over() && !self.is_complete() && self.aborted.is_none() && self.ended_steps().count() == self.done
    }

    /// Starts the most urgent action that may start, and returns its index.
    pub fn start_next(&mut self, load: &Load) -> Option<usize> {
        let heads = self
            .heads
            .get_or_insert_with(|| heads_of([(Urgency::Recovery, &self.ready), (Urgency::Routine, &self.ready_routine)]));
        let has_room = |Reverse(priority): Reverse<i32>, urgency: Urgency, demand: &Demand| {
            if urgency == Urgency::Routine && priority > LEAST_PRIORITY {
                load.has_room_for_awaited(demand, &self.limits)
            } else {
                load.has_room(demand, urgency, &self.limits)
            }
        };
        let (&next, (urgency, demand)) = heads
            .iter()
            .find(|(next, (urgency, demand))| demand.as_ref().is_none_or(|demand| has_room(next.0, *urgency, demand)))?;
        let (urgency, demand, (_, at)) = (*urgency, demand.clone(), next);
        self.change_queue(urgency, demand, |waiting| {
            waiting.remove(&next);
        });
        self.states[at] = ActionState::Running;
        self.running += 1;
        Some(at)
    }

    /// Ends an action. Actions that wait for it may start if it succeeded.
    pub fn end_action(&mut self, at: usize, success: bool) {
        if self.states.get(at) != Some(&ActionState::Running) {
            return;
        }
        self.states[at] = ActionState::Ended;
        self.running -= 1;
        if success {
            self.done += 1;
            self.release(at);
        }
    }

    fn release(&mut self, at: usize) {
        let Some(number) = self.step(at).map(|step| step.id) else { return };
        for waiting in self.dependents.remove(&number).unwrap_or_default() {
            self.missing[waiting] = self.missing[waiting].saturating_sub(1);
            if self.missing[waiting] == 0 {
                self.make_ready(waiting);
            }
        }
    }
}

fn heads_of(all: [(Urgency, &Queues); 2]) -> Heads {
    let mut heads = Heads::new();
    for (urgency, queues) in all {
        for (demand, waiting) in queues {
            heads.extend(waiting.first().map(|&first| (first, (urgency, demand.clone()))));
        }
    }
    heads
}

fn urgency_of(step: &PlanStep) -> Urgency {
    if step.verb == Verb::Monitor && step.call().is_some() { Urgency::Routine } else { Urgency::Recovery }
}

/// A node that joins has a probe for each resource. Those that a recovery waits for must not stand at the end of that queue (EXEC-38).
fn put_idle_monitors_last(plan: &mut Plan, orderings: &[Precedence]) {
    let is_urgent = |step: &PlanStep| urgency_of(step) > Urgency::Routine && !matches!(step.work, StepWork::Milestone);
    let mut urgent = Vec::from_iter(plan.steps.iter().filter(|step| is_urgent(step)).map(|step| step.id));
    urgent.extend(orderings.iter().filter(|&&(_, then)| plan.steps.get(then).is_some_and(is_urgent)).map(|&(first, _)| first));
    let awaited = plan.inputs().reach(&urgent);
    for step in &mut plan.steps {
        if urgency_of(step) == Urgency::Routine && !awaited.contains(&step.id) {
            step.priority = LEAST_PRIORITY;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use pengine::transition::{Details, ElementKind, GraphAction, Synapse, Transition};

    fn start(synapses: Vec<Synapse>, limits: Limits) -> TransitionRunner {
        let plan = Plan::from(Transition { synapses, ..Transition::default() });
        let Ok(cib) = pengine::Cib::parse("<cib validate-with='none'/>") else { unreachable!() };
        let orderings = plan.orderings(&cib);
        TransitionRunner::new(1, plan, orderings, limits)
    }

    /// An action of each node, by number from 1, with its inputs.
    fn runner(actions: &[(&str, &[u32])], limits: Limits) -> TransitionRunner {
        let synapse = |(at, (node, inputs)): (usize, &(&str, &[u32]))| Synapse {
            priority: 0,
            action: GraphAction {
                kind: ElementKind::Resource,
                id: u32::try_from(at).unwrap_or(0) + 1,
                attributes: vec![("on_node", (*node).into())],
                details: None,
            },
            inputs: inputs.to_vec(),
        };
        let synapses = actions.iter().enumerate().map(synapse).collect();
        start(synapses, limits)
    }

    const NONE: Limits = Limits { total: 0, node: 0, of_nodes: BTreeMap::new(), migrations: 0, are_estimates: false };

    fn all_that_can_begin(runner: &mut TransitionRunner) -> Vec<usize> {
        std::iter::from_fn(|| runner.start_next(&Load::default())).collect()
    }

    #[test]
    fn a_transition_whose_actions_wait_for_a_missing_one_can_not_act() {
        assert!(!runner(&[("a", &[9]), ("b", &[1])], NONE).can_act(|_| true));
        assert!(runner(&[("a", &[9]), ("b", &[])], NONE).can_act(|_| true));
    }

    /// NODE-27: an action begins when its inputs have succeeded, beside those that it doesn't depend on.
    #[test]
    fn an_action_begins_once_all_that_it_waits_for_is_done() {
        let mut runner = runner(&[("a", &[]), ("a", &[1]), ("b", &[1, 2]), ("b", &[])], NONE);
        assert_eq!(all_that_can_begin(&mut runner), [0, 3]);
        runner.end_action(0, true);
        assert_eq!(all_that_can_begin(&mut runner), [1]);
        runner.end_action(3, true);
        assert!(all_that_can_begin(&mut runner).is_empty() && !runner.is_over());
        runner.end_action(1, true);
        assert_eq!(all_that_can_begin(&mut runner), [2]);
        runner.end_action(2, true);
        assert!(runner.is_over() && runner.is_complete());
    }

    #[test]
    fn actions_after_a_failed_action_never_start() {
        let mut runner = runner(&[("a", &[]), ("a", &[1])], NONE);
        assert_eq!(all_that_can_begin(&mut runner), [0]);
        runner.end_action(0, false);
        assert!(all_that_can_begin(&mut runner).is_empty());
        assert!(runner.is_over() && !runner.is_complete());
    }

    #[test]
    fn starts_wait_for_probes() {
        let action = |id: u32, resource: &'static str, operation: &'static str, node: &'static str, inputs: &[u32]| Synapse {
            priority: 0,
            action: GraphAction {
                kind: ElementKind::Resource,
                id,
                attributes: vec![("operation", operation.into()), ("on_node", node.into())],
                details: Some(Box::new(Details { resource: Some(vec![("id", resource.into())]), ..Details::default() })),
            },
            inputs: inputs.to_vec(),
        };
        let synapses = vec![
            action(1, "db:1", "promote", "a", &[]),
            action(2, "db:0", "monitor", "b", &[]),
            action(3, "web", "monitor", "b", &[]),
            action(4, "db:2", "monitor", "c", &[1]),
            action(5, "", "do_shutdown", "b", &[]),
        ];
        let mut runner = start(synapses, NONE);
        assert_eq!(all_that_can_begin(&mut runner), [1, 2]);
        runner.end_action(1, true);
        assert_eq!(all_that_can_begin(&mut runner), [0]);
        runner.end_action(2, true);
        assert_eq!(all_that_can_begin(&mut runner), [4]);
        runner.end_action(0, true);
        assert_eq!(all_that_can_begin(&mut runner), [3]);
    }

    /// NODE-30: pseudo-actions of any priority and notifications go on after an interruption.
    #[test]
    fn instances_are_notified_of_what_was_done_before_an_abort() {
        let synapse = |(priority, kind, operation): (i32, ElementKind, &'static str), id: u32, inputs: &[u32]| Synapse {
            priority,
            action: GraphAction { kind, id, attributes: vec![("operation", operation.into())], details: None },
            inputs: inputs.to_vec(),
        };
        let synapses = vec![
            synapse((0, ElementKind::Resource, "start"), 1, &[]),
            synapse((0, ElementKind::Pseudo, "running"), 2, &[1]),
            synapse((INFINITE_PRIORITY, ElementKind::Resource, "notify"), 3, &[2]),
            synapse((0, ElementKind::Resource, "monitor"), 4, &[1]),
            synapse((INFINITE_PRIORITY, ElementKind::Resource, "start"), 5, &[1]),
        ];
        let mut runner = start(synapses.clone(), NONE);
        assert_eq!(all_that_can_begin(&mut runner), [0]);
        runner.abort("a promotion score changed");
        runner.end_action(0, true);
        assert!(!runner.is_over());
        assert_eq!(runner.start_next(&Load::default()), Some(1));
        runner.end_action(1, true);
        assert_eq!(all_that_can_begin(&mut runner), [2]);
        runner.end_action(2, true);
        assert!(runner.is_over());

        let mut halted = start(synapses, NONE);
        assert_eq!(all_that_can_begin(&mut halted), [0]);
        halted.halt("the daemon is shutting down");
        halted.end_action(0, true);
        assert!(halted.is_over());
    }

    /// NODE-29: an interruption ends no action that runs, and begins no other.
    #[test]
    fn an_aborted_transition_waits_for_what_is_under_way() {
        let mut runner = runner(&[("a", &[]), ("b", &[])], NONE);
        assert_eq!(runner.start_next(&Load::default()), Some(0));
        runner.abort("the configuration changed");
        runner.abort("later");
        assert!(!runner.is_over() && all_that_can_begin(&mut runner).is_empty());
        runner.end_action(0, true);
        assert!(runner.is_over() && !runner.is_complete());
        assert_eq!(runner.abort_cause(), Some("the configuration changed"));
    }
}
