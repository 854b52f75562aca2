//! The outcome in a forecast. The socket's crate doesn't know the engine, so it carries the outcome as plain JSON.

use pengine::outcome::{self, Act, Groups, Outcome, Prediction};
use pengine_control::{Forecast, Step, StepKind};

const KINDS: [(Act, StepKind); 8] = [
    (Act::Start, StepKind::Start),
    (Act::Stop, StepKind::Stop),
    (Act::Promote, StepKind::Promote),
    (Act::Demote, StepKind::Demote),
    (Act::Migrate, StepKind::Migrate),
    (Act::Reload, StepKind::Reload),
    (Act::Fence, StepKind::Fence),
    (Act::Unfence, StepKind::Unfence),
];

/// What a forecast comes to. For a daemon of another version, only its actions may tell.
#[must_use]
pub fn outcome_of(forecast: &Forecast) -> Outcome {
    match forecast.outcome.clone().map(serde_json::from_value) {
        Some(Ok(outcome)) => outcome,
        Some(Err(_)) | None => Outcome::of_steps(&steps_of(forecast), Groups::default()),
    }
}

/// Gives a forecast its outcome.
pub fn set_outcome(forecast: &mut Forecast, outcome: &Outcome) {
    forecast.outcome = serde_json::to_value(outcome).ok();
    debug_assert!(forecast.outcome.is_some(), "an outcome has nothing that JSON can't hold");
}

pub(crate) fn steps_of(forecast: &Forecast) -> Vec<outcome::Step> {
    let step = |Step { action, resource, node, target, .. }: &Step| {
        let &(act, _) = KINDS.iter().find(|(_, kind)| kind == action)?;
        Some(outcome::Step::new(act, resource.as_ref().unwrap_or(node), target.as_ref().unwrap_or(node)))
    };
    forecast.actions.iter().chain(&forecast.killed).filter_map(step).collect()
}

/// The engine's prediction in the form of a dry run.
#[must_use]
pub fn of_prediction(prediction: &Prediction) -> Forecast {
    let action = |(at, step): (usize, &outcome::Step)| {
        let &(_, kind) = KINDS.iter().find(|(act, _)| *act == step.act)?;
        let resource = (!matches!(step.act, Act::Fence | Act::Unfence)).then_some(step.subject.as_str());
        if step.act != Act::Migrate {
            return Some(Step::new(kind, resource, &step.node));
        }
        let source = prediction.steps.iter().skip(at).find(|later| later.act == Act::Stop && later.subject == step.subject);
        Some(Step::new(kind, resource, &source.unwrap_or(step).node).to(&step.node))
    };
    let mut forecast = super::of_actions(prediction.steps.iter().enumerate().filter_map(action).collect());
    set_outcome(&mut forecast, &prediction.outcome);
    forecast
}
