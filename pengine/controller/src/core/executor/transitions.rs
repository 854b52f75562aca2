//! The transition that is running, and earlier ones whose agents have not ended.

use pengine::careful::{Plan, PlanStep, Precedence};
use serde::{Deserialize, Serialize};

use super::runner::TransitionRunner;
use crate::core::load::{Limits, Load};

/// All transitions that are running.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Transitions {
    current: Option<TransitionRunner>,
    /// Transitions that a newer one replaced while their agents were running.
    earlier: Vec<TransitionRunner>,
    /// How many transitions there were.
    count: u32,
}

/// The place of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionPlace {
    /// The number of the transition.
    pub transition: u32,
    /// The index in the transition.
    pub at: usize,
}

impl Transitions {
    /// No running transition, after this number of them.
    pub fn new(count: u32) -> Self {
        Self { current: None, earlier: Vec::new(), count }
    }

    /// How many transitions there were.
    pub fn count(&self) -> u32 {
        self.count
    }

    /// The numbers of those that are running.
    pub fn numbers(&self) -> Vec<u32> {
        self.all().map(TransitionRunner::number).collect()
    }

    /// Those that are running, the earliest first.
    pub fn all(&self) -> impl Iterator<Item = &TransitionRunner> {
        self.earlier.iter().chain(&self.current)
    }

    /// The newest transition, if it is running.
    pub fn current(&self) -> Option<&TransitionRunner> {
        self.current.as_ref()
    }

    /// Whether no transition is running.
    pub fn is_empty(&self) -> bool {
        self.current.is_none() && self.earlier.is_empty()
    }

    /// Whether a transition is running that a newer one has replaced.
    pub fn is_earlier(&self, number: u32) -> bool {
        self.earlier.iter().any(|runner| runner.number() == number)
    }

    /// The runner of an action's transition.
    pub fn runner(&self, place: ActionPlace) -> Option<&TransitionRunner> {
        self.current.iter().chain(&self.earlier).find(|runner| runner.number() == place.transition)
    }

    /// Starts the next transition.
    pub fn start(&mut self, plan: Plan, orderings: Vec<Precedence>, limits: Limits) {
        self.count += 1;
        self.current = Some(TransitionRunner::new(self.count, plan, orderings, limits));
    }

    /// Makes room for a new transition. Agents of the current one continue.
    pub fn replace_current(&mut self) {
        self.earlier.extend(self.current.take());
    }

    /// Starts no further actions of the current transition. Returns whether it was running normally until now.
    pub fn abort(&mut self, cause: &str) -> bool {
        let running = self.current.as_mut().filter(|runner| runner.abort_cause().is_none());
        running.map(|runner| runner.abort(cause)).is_some()
    }

    /// Starts no further actions of any transition, not even notifications.
    pub fn halt(&mut self, cause: &str) {
        self.current.iter_mut().chain(&mut self.earlier).for_each(|runner| runner.halt(cause));
    }

    /// The notifications of replaced transitions that wait for room on their nodes.
    pub fn waiting_notifications(&self) -> impl Iterator<Item = &PlanStep> {
        self.current.iter().chain(&self.earlier).flat_map(TransitionRunner::ready_steps)
    }

    /// Starts the next action that may start.
    pub fn start_action(&mut self, load: &Load) -> Option<ActionPlace> {
        // What earlier transitions still owe comes first.
        let mut runners = self.earlier.iter_mut().chain(&mut self.current);
        runners.find_map(|runner| Some(ActionPlace { transition: runner.number(), at: runner.start_next(load)? }))
    }

    /// Ends an action.
    pub fn end_action(&mut self, place: ActionPlace, success: bool) {
        let mut runners = self.current.iter_mut().chain(&mut self.earlier);
        if let Some(runner) = runners.find(|runner| runner.number() == place.transition) {
            runner.end_action(place.at, success);
        }
    }

    /// Removes the earlier transitions that have ended, and returns them.
    pub fn take_ended_earlier(&mut self) -> Vec<TransitionRunner> {
        self.earlier.extract_if(.., |runner| runner.is_over()).collect()
    }

    /// Removes the current transition if it has ended, and returns it.
    pub fn take_ended_current(&mut self) -> Option<TransitionRunner> {
        self.current.take_if(|runner| runner.is_over())
    }
}
