//! Leaves out the monitors that expect a primary before its promotion.
//!
//! If an ordering restarts a primary, the scheduler may leave the promotion to its next plan, and still plan the monitor for the
//! promoted role. That monitor would report a failure of a healthy instance.

use std::collections::BTreeSet;

use super::{Plan, PlanStep, Verb};

/// The exit status of an agent whose instance is promoted.
const RUNNING_PROMOTED: i32 = 8;

impl Plan {
    /// The instances that are demoted and started again, and not promoted, each with its node.
    #[must_use]
    pub fn restarted_primaries(&self) -> BTreeSet<(&str, &str)> {
        let places = |verb| -> BTreeSet<(&str, &str)> { self.calls_of(verb).filter_map(PlanStep::place).collect() };
        let demoted = places(Verb::Demote);
        if demoted.is_empty() { demoted } else { &(&demoted & &places(Verb::Start)) - &places(Verb::Promote) }
    }

    /// The plan without the monitors that expect one of these to be promoted.
    pub(super) fn without_premature_monitors(self) -> Self {
        let restarted = self.restarted_primaries();
        let is_premature = |step: &&PlanStep| {
            step.place().is_some_and(|place| restarted.contains(&place))
                && step.call().is_some_and(|call| call.interval_ms > 0 && call.expected == RUNNING_PROMOTED)
        };
        let premature: BTreeSet<u32> = self.steps.iter().filter(is_premature).map(|step| step.id).collect();
        self.without(|step| premature.contains(&step.id))
    }
}
