//! What the next transition does to a resource.

use std::collections::BTreeSet;

use crate::analysis::outcome::{Act, Groups, Outcome, Step};
use crate::model::{ActionId, ResourceId};
use crate::schedule::Schedule;

pub(super) fn outcome(schedule: &Schedule<'_>, asked: ResourceId) -> Outcome {
    let (run, stuck) = (&schedule.run, schedule.actions_that_never_run());
    let leaves: BTreeSet<ResourceId> = run.cluster.leaves(asked).into_iter().collect();
    let step = |&id: &ActionId| {
        let action = (!stuck.contains_key(&id)).then_some(&run[id])?;
        let (leaf, act) =
            (action.resource.filter(|leaf| leaves.contains(leaf))?, Act::of_operation(run.cluster.tasks.name(action.task))?);
        // A fencing stands in for a stop. A start without an agent only completes a migration.
        (!action.pseudo || matches!(act, Act::Stop | Act::Demote)).then_some(Step::new(
            act,
            run[leaf].printed_name(),
            &run[action.node?].name,
        ))
    };
    let mut steps: Vec<Step> = schedule.selection.chosen.iter().filter_map(step).collect();
    steps.sort_by_key(|step| step.act.place_in_transition());
    Outcome::of_steps(&steps, Groups::of(run.cib))
}
