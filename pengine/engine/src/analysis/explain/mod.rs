//! Explains decisions: where a resource runs and will run, what each of its scores consists of, why its actions are planned,
//! and what would change that.
//!
//! The answers come from the score trace and the plan of a run with
//! [`Settings::keep_causes`](crate::model::Settings::keep_causes), or from scheduling again with a change.
//! The module `report` turns them into text.

mod action;
mod change;
mod context;
mod diagnosis;
mod difference;
mod index;
mod outlook;
mod placement;
mod preference;
mod resource;
mod sheet;

pub use crate::model::AssignStep;
pub use action::{ActionExplanation, ActionLink, ActionReason, ActionReport, Verdict, explain_action};
pub use change::{Change, ChangeNote};
pub(super) use context::ExplainContext;
pub use context::{NodeCondition, Unknown};
#[cfg(feature = "check")]
pub(crate) use diagnosis::chains_against;
pub use diagnosis::{
    Answer, AttributeTest, Bond, Companion, Condition, Dependency, Diagnosis, FailureNote, Hint, LaterAction, LocationNote,
    MainCause, Measure, NodeObstacle, Obstacle, PromotionNote, Remedy, SettingNote, SettingPlace, diagnose,
};
pub use diagnosis::{
    Chain, DeviceObstacle, Effect, Fact, NewConstraint, NodeDiagnosis, NodeEvent, Reach, Rule, Subject, Tool, ValueList, Wait,
    chains, diagnose_node, diagnose_with,
};
pub(crate) use diagnosis::{Doubt, Doubts, Lever, Observation, Spot, Suspicion, Troubles};
#[cfg(feature = "check")]
pub(crate) use diagnosis::{hints_about, observations_about, unfenceable};
#[cfg(feature = "configure")]
pub(crate) use diagnosis::{owner_named, set_value};
pub use difference::{ActionNote, ClusterDifference, NodeDifference, ResourceDifference, ScoreDifference, explain_difference};
pub(crate) use outlook::{Caveats, Next, Outlook, Presence, Proviso};
pub use placement::{PlacementLink, PlacementReason};
pub use resource::{Explanation, NodeVerdict, Part, ResourceKind, explain};
pub use sheet::{CauseKind, ContributionNote, NodeScore, Relation, ScoreSheet};

/// The version of the output format. It grows when a field goes away or changes its meaning, not when one is added.
pub const FORMAT: u32 = 1;
