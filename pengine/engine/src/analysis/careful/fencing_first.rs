//! Makes stops wait for fencing if the resource can start again only after it, because fencing may fail for a long time.

use std::collections::BTreeSet;

use super::{Plan, PlanStep, Precedence, Verb};

impl Plan {
    /// These orderings. A node that shuts down doesn't wait.
    pub(crate) fn fencing_before_stops(&self) -> Vec<Precedence> {
        let is_fencing = |step: &PlanStep| step.fencing().is_some_and(|order| !order.unfences());
        let fencing: Vec<u32> = self.steps.iter().filter(|step| is_fencing(step)).map(|step| step.id).collect();
        if fencing.is_empty() {
            return Vec::new();
        }
        let after = self.with_dependents(is_fencing);
        let before = self.inputs().reach(&fencing);
        let later = self.steps.iter().filter(|step| after.contains(&step.id));
        let come_back: BTreeSet<&str> = later.filter(|step| step.verb.brings_up()).map(PlanStep::primitive).collect();
        let leaving: BTreeSet<Option<&str>> = self.steps_of(Verb::Shutdown).map(PlanStep::node).collect();
        let has_to_wait = |step: &PlanStep| {
            step.verb.takes_down()
                && come_back.contains(step.primitive())
                && !leaving.contains(&step.node())
                && !after.contains(&step.id)
                && !before.contains(&step.id)
        };
        let waiting = self.steps.iter().enumerate().filter(|(_, step)| has_to_wait(step));
        waiting.flat_map(|(index, _)| fencing.iter().map(move |&fencing| (fencing, index))).collect()
    }
}
