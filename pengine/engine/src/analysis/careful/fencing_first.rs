//! Makes stops wait for fencing if the resource can start again only after it, because fencing may fail for a long time. For the same
//! reason, an instance keeps its monitor while a change of its role waits for fencing.

use std::collections::BTreeSet;

use super::{Plan, PlanStep, Precedence, StepWork, Verb};
use crate::model::{ActionId, ResourceId, SchedulerState, Task};

/// The start of the group that a primitive is in. If that waits for fencing, so does the stop of the group, and with it that of each member.
pub(crate) fn starts_of_group<'r>(run: &'r SchedulerState<'_>, member: ResourceId) -> impl Iterator<Item = ActionId> + 'r {
    let group = run[member].parent.filter(|&parent| run[parent].is_group());
    group.into_iter().flat_map(|group| &run[group].actions).copied().filter(|&action| run[action].task == Task::Start)
}

/// The resource that a step is about. The milestones of groups and clones have it only in their names, such as `site_stop_0`.
fn subject(step: &PlanStep) -> &str {
    match step.key.rsplitn(3, '_').nth(2) {
        Some(resource) if step.instance().is_none() => resource,
        _ => step.primitive(),
    }
}

impl Plan {
    /// These orderings. A node that shuts down doesn't wait.
    pub(super) fn fencing_before_stops(&self) -> Vec<Precedence> {
        let is_fencing = |step: &PlanStep| step.fencing().is_some_and(|order| !order.unfences());
        let fencing: Vec<u32> = self.steps.iter().filter(|step| is_fencing(step)).map(|step| step.id).collect();
        if fencing.is_empty() {
            return Vec::new();
        }
        let after = self.with_dependents(is_fencing);
        let before = self.inputs().reach(&fencing);
        let later = self.steps.iter().filter(|step| after.contains(&step.id));
        let come_back: BTreeSet<&str> = later.filter(|step| step.verb.brings_up()).map(subject).collect();
        let leaving: BTreeSet<Option<&str>> = self.steps_of(Verb::Shutdown).map(PlanStep::node).collect();
        let has_to_wait = |step: &PlanStep| {
            step.verb.takes_down()
                && come_back.contains(subject(step))
                && !leaving.contains(&step.node())
                && !after.contains(&step.id)
                && !before.contains(&step.id)
        };
        let waiting = self.steps.iter().enumerate().filter(|(_, step)| has_to_wait(step));
        let mut orderings: Vec<Precedence> =
            waiting.flat_map(|(index, _)| fencing.iter().map(move |&fencing| (fencing, index))).collect();
        for &fencing in &fencing {
            let after = self.with_dependents(|step| step.id == fencing);
            let role_changes = self.calls_of(Verb::Promote).chain(self.calls_of(Verb::Demote));
            let places: BTreeSet<_> =
                role_changes.filter(|step| after.contains(&step.id) || has_to_wait(step)).map(PlanStep::place).collect();
            let is_early_cancellation = |step: &PlanStep| {
                matches!(step.work, StepWork::CancelRecurring { .. })
                    && places.contains(&step.place())
                    && !before.contains(&step.id)
            };
            let cancellations = self.steps.iter().enumerate().filter(|(_, step)| is_early_cancellation(step));
            orderings.extend(cancellations.map(|(index, _)| (fencing, index)));
        }
        orderings
    }
}
