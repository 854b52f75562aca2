//! A decision as the steps that a controller carries out.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::{PlanStep, StepWork, UnawaitedStart, Verb, probes_first};
use crate::cib::Cib;
use crate::model::{Action, ActionKey, Places, Task};
use crate::schedule::Schedule;
use crate::transition::Transition;

/// The numbers of actions, and the pairs of them that are ordered.
type ActionsAndOrder = (BTreeSet<u32>, Vec<(u32, u32)>);

/// The number of a step, and the index of a step that waits for it.
pub type Precedence = (u32, usize);

/// The steps that a controller carries out.
#[derive(Debug, Clone, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Plan {
    /// The steps, each with those that it waits for.
    pub steps: Vec<PlanStep>,
    /// How many agents may run at once; 0 is no limit.
    pub batch_limit: usize,
    /// How many live migrations one node may take part in; 0 is no limit.
    pub migration_limit: usize,
    /// The primitives that swap their nodes by live migration without waiting for each other, because no third node has room.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub swapping: Vec<String>,
    /// The remote and guest nodes whose connections a promotion doesn't wait for, by primitive.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unawaited_remotes: Places,
    /// The starts under way that a promotion doesn't wait for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unawaited_starts: Vec<UnawaitedStart>,
    /// The notifications that starting replicas get after their starts, if the steps that these wait for have succeeded.
    #[cfg_attr(feature = "serde", serde(default))]
    pub late_notifications: Vec<PlanStep>,
}

/// The inputs of the steps of a plan, by the numbers of the steps.
#[derive(Debug)]
pub struct Inputs<'p>(BTreeMap<u32, &'p [u32]>);

impl Inputs<'_> {
    /// The numbers of some steps and of all that they wait for.
    #[must_use]
    pub fn reach(&self, steps: &[u32]) -> BTreeSet<u32> {
        let mut waiting = steps.to_vec();
        let mut found = BTreeSet::new();
        while let Some(step) = waiting.pop() {
            if found.insert(step) {
                waiting.extend(self.0.get(&step).copied().unwrap_or_default());
            }
        }
        found
    }
}

impl Schedule<'_> {
    /// The steps that a controller of ours carries out for this decision.
    #[doc(hidden)]
    #[must_use]
    pub fn to_plan(&self) -> Plan {
        let futile = self.futile_stops();
        self.with_health_checks(self.with_default_timeouts_marked(self.all_steps()))
            .without_premature_monitors()
            .without(|step| futile.contains(&step.id))
    }

    /// The numbers of the steps of [`Self::to_plan`], and its [orderings](Plan::orderings) as pairs of numbers. None if the transition
    /// needs neither, which is much cheaper to find out. Pacemaker's controller has no such orderings, and carries out futile stops.
    pub(crate) fn filtered_plan(&self, is_own: bool) -> Option<ActionsAndOrder> {
        let has = |is_meant: &dyn Fn(&Action) -> bool| {
            self.selection.chosen.iter().map(|&id| &self.run[id]).any(|action| !action.pseudo && is_meant(action))
        };
        let has_task = |task: Task| has(&|action| action.task == task);
        let waits_for_probes =
            || has(&|action| action.key == ActionKey::once(Task::Monitor)) && (has_task(Task::Stop) || has_task(Task::Promote));
        let is_needed = has_task(Task::Demote)
            || (is_own
                && (has_task(Task::Fence) || waits_for_probes() || (has_task(Task::Stop) && !self.futile_stops().is_empty())));
        let plan = is_needed.then(|| if is_own { self.to_plan() } else { self.all_steps().without_premature_monitors() })?;
        let orderings = if is_own { plan.orderings(self.run.cib) } else { Vec::new() };
        let orderings = orderings.into_iter().filter_map(|(first, then)| Some((first, plan.steps.get(then)?.id))).collect();
        Some((plan.steps.iter().map(|step| step.id).collect(), orderings))
    }

    /// The whole transition as a plan.
    pub(crate) fn all_steps(&self) -> Plan {
        Plan {
            swapping: self.selection.swapping.iter().map(|&leaf| self.run[leaf].id.clone()).collect(),
            unawaited_remotes: probes_first::unawaited_remotes(self.run.cib, &self.run.cluster),
            unawaited_starts: self.unawaited_starts(),
            ..self.transition().into()
        }
    }
}

impl From<Transition> for Plan {
    fn from(mut transition: Transition) -> Self {
        let synapses = std::mem::take(&mut transition.synapses);
        let limit = |name| transition.option(name).and_then(|text| text.parse().ok()).unwrap_or(0);
        Self {
            steps: synapses.into_iter().map(|synapse| PlanStep::of(synapse, &transition)).collect(),
            batch_limit: limit("batch-limit"),
            migration_limit: limit("migration-limit"),
            swapping: Vec::new(),
            unawaited_remotes: Places::new(),
            unawaited_starts: Vec::new(),
            late_notifications: Vec::new(),
        }
    }
}

impl Plan {
    /// The orderings that our clusters keep to beside the inputs of the steps.
    #[must_use]
    pub fn orderings(&self, cib: &Cib) -> Vec<Precedence> {
        [probes_first::orderings(self, cib), self.fencing_before_stops()].concat()
    }

    /// The plan without some of its steps, and without all that wait for them.
    #[must_use]
    pub fn without(mut self, is_left_out: impl Fn(&PlanStep) -> bool) -> Self {
        if self.steps.iter().any(&is_left_out) {
            let mut left_out = self.with_dependents(is_left_out);
            self.steps.retain(|step| !left_out.contains(&step.id));
            for late in std::mem::take(&mut self.late_notifications) {
                if late.inputs.iter().any(|input| left_out.contains(input)) {
                    left_out.insert(late.id);
                } else {
                    self.late_notifications.push(late);
                }
            }
            // Milestones alone do nothing.
            if self.steps.iter().all(|step| matches!(step.work, StepWork::Milestone)) {
                self.steps.clear();
                self.late_notifications.clear();
            }
        }
        self
    }

    /// The steps with this verb, milestones among them.
    pub fn steps_of(&self, verb: Verb) -> impl Iterator<Item = &PlanStep> {
        self.steps.iter().filter(move |step| step.verb == verb)
    }

    /// Those of them that call an agent.
    pub fn calls_of(&self, verb: Verb) -> impl Iterator<Item = &PlanStep> {
        self.steps_of(verb).filter(|step| step.call().is_some())
    }

    /// Where agents do something.
    pub(super) fn places_of(&self, verb: Verb) -> Places {
        let mut found = Places::new();
        for step in self.calls_of(verb) {
            found.entry(step.primitive().to_owned()).or_default().extend(step.node().map(str::to_owned));
        }
        found
    }

    /// The inputs of all steps.
    #[must_use]
    pub fn inputs(&self) -> Inputs<'_> {
        Inputs(self.steps.iter().map(|step| (step.id, step.inputs.as_slice())).collect())
    }

    /// The numbers of the steps that match, and of all that wait for them.
    pub fn with_dependents(&self, is_meant: impl Fn(&PlanStep) -> bool) -> BTreeSet<u32> {
        let mut dependents: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        for step in &self.steps {
            for &input in &step.inputs {
                dependents.entry(input).or_default().push(step.id);
            }
        }
        let mut waiting: VecDeque<u32> = self.steps.iter().filter(|step| is_meant(step)).map(|step| step.id).collect();
        let mut found = BTreeSet::new();
        while let Some(step) = waiting.pop_front() {
            if found.insert(step) {
                waiting.extend(dependents.remove(&step).unwrap_or_default());
            }
        }
        found
    }
}
