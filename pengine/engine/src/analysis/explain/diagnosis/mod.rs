//! The short answer to "why?": the main cause, the way to it, and what helps.

mod answer;
mod cause;
mod chain;
mod doubts;
mod edits;
mod facts;
#[cfg(feature = "check")]
mod hints;
mod levers;
mod measure;
mod neighbours;
mod node;
mod observations;
mod planned;
mod remedy;
mod spot;
mod suspicion;
mod tool;
mod troubles;
mod waits;

pub use answer::Answer;
pub use cause::{
    AttributeTest, Bond, Companion, Dependency, FailureNote, Hint, LaterAction, LocationNote, MainCause, NodeObstacle, Obstacle,
    PromotionNote, SettingNote, SettingPlace,
};
#[cfg(feature = "check")]
pub(crate) use chain::chains_against;
pub use chain::{Chain, Effect, Fact, NodeEvent, Reach, Rule, Subject, chains};
pub(crate) use doubts::{Doubt, Doubts};
pub use edits::{NewConstraint, ValueList};
#[cfg(feature = "configure")]
pub(crate) use edits::{owner_named, set_value};
#[cfg(feature = "check")]
pub(crate) use hints::hints_about;
pub(crate) use levers::Lever;
pub use measure::{Condition, Measure};
pub use node::{NodeDiagnosis, diagnose_node};
pub(crate) use observations::Observation;
#[cfg(feature = "check")]
pub(crate) use observations::observations_about;
pub use remedy::Remedy;
pub(crate) use spot::Spot;
pub(crate) use suspicion::Suspicion;
pub use tool::Tool;
pub(crate) use troubles::Troubles;
#[cfg(feature = "check")]
pub(crate) use waits::unfenceable;
pub use waits::{DeviceObstacle, Wait};

use super::context::{ExplainContext, with_causes};
use super::resource::explain_schedule;
use super::{Explanation, Unknown};
use crate::analysis::careful::{Policy, decide};
use crate::analysis::outcome::Outcome;
use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule::Planner;

/// The explanation of a resource, with a short answer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Diagnosis {
    /// The details.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub explanation: Explanation,
    /// The facts behind what happens to the resource, the nearest first.
    pub chains: Vec<Chain>,
    /// What its actions wait for.
    pub waits: Vec<Wait>,
    /// The program that commands in the text are for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub tool: Tool,
    /// The short answer; `None` if nothing special decides.
    pub answer: Option<Answer>,
    /// What helps, the best first.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) remedies: Vec<Remedy>,
    /// Other primitives that change their places, too, because colocations connect them with the resource.
    pub companions: Vec<Companion>,
    /// Planned actions of other resources that wait for those of the resource.
    pub later: Vec<LaterAction>,
    /// What `check` finds about the resource and its constraints.
    pub hints: Vec<Hint>,
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub(crate) observations: Vec<Observation>,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) doubts: Doubts,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) troubles: Troubles,
    /// What the next transition does to the resource.
    #[doc(hidden)]
    #[cfg_attr(feature = "serde", serde(skip))]
    pub planned: Outcome,
    /// The caller has no evidence on the failures.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) lacks_evidence: bool,
    /// The bundle, if the resource is the clone that the scheduler makes of a bundle's primitive.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) implied_by: Option<String>,
}

/// Explains a resource, on all nodes or on one, and finds the main cause and remedies for it.
///
/// ```
/// # use pengine_engine as pengine;
/// # fn ask(cib: &pengine::Cib) -> Result<(), pengine::explain::Unknown> {
/// let diagnosis = pengine::explain::diagnose(cib, &pengine::Settings::default(), "web", None)?;
/// println!("{}", diagnosis.to_text());
/// # Ok(())
/// # }
/// ```
///
/// # Errors
///
/// If there is no such resource or node.
pub fn diagnose(cib: &Cib, settings: &Settings, resource: &str, node: Option<&str>) -> Result<Diagnosis, Unknown> {
    diagnose_with(&Planner::default(), cib, settings, resource, node)
}

/// The same, but faster if a planner has planned for this CIB.
///
/// # Errors
///
/// Those of [`diagnose`].
#[doc(hidden)]
pub fn diagnose_with(
    planner: &Planner,
    cib: &Cib,
    settings: &Settings,
    resource: &str,
    node: Option<&str>,
) -> Result<Diagnosis, Unknown> {
    let settings = with_causes(settings);
    let mut schedule = decide(cib, &settings, Policy::of(cib));
    let mut explanation = explain_schedule(&mut schedule, resource, node)?;
    let context = ExplainContext::of(&schedule);
    let asked = context.resource(resource)?;
    let chains = context.chains_of_resource(asked);
    let answer = context.answer(asked, &chains);
    // A precaution ends with its cause, so no change of the resource helps.
    let is_held = answer.as_ref().is_some_and(|answer| matches!(answer.cause, MainCause::Held { .. }));
    let mut remedies = if is_held { Vec::new() } else { context.remedies(asked, &chains) };
    let observations = context.observations(asked, &chains);
    // An agent that holds back an instance on purpose protects the data.
    if observations.iter().any(|observation| matches!(observation, Observation::AgentState { reading: Some(_), .. })) {
        let is_override = |step: &Measure| matches!(step, Measure::SetPromotionScore { .. } | Measure::SetTransient { .. });
        remedies.retain(|remedy| !remedy.measure.steps().iter().any(is_override));
    }
    explanation.change = if is_held { None } else { context.smallest_change(asked, node, &remedies, planner)? };
    let answer = answer.map(|answer| Answer { remedies: remedies.clone(), ..answer });
    let (companions, later) = (context.companions(asked), context.later_actions(asked));
    #[cfg(feature = "check")]
    let hints = hints::about(cib, settings.now, &context, asked);
    #[cfg(not(feature = "check"))]
    let hints = Vec::new();
    let mut waits = context.waits(asked);
    waits.extend(context.obstacles(asked, schedule.blocked_changes()));
    let bundle = context.run.cluster.bundle_of(asked).filter(|_| context.run[asked].clone_config().is_some());
    Ok(Diagnosis {
        explanation,
        chains,
        waits,
        tool: Tool::of(cib),
        answer,
        remedies,
        companions,
        later,
        hints,
        observations,
        planned: planned::outcome(&schedule, asked),
        lacks_evidence: false,
        doubts: context.doubts(asked),
        implied_by: bundle.map(|bundle| context.resource_name(bundle)),
        troubles: context.troubles(&context.run.cluster.leaves(asked)),
    })
}
