//! What a forecast has to know about agents that refuse to start a former primary.

use pengine::wanted::{ConfigurationView, Wanted};
use pengine_control::{Step, StepKind};

use crate::core::rehearsed_agents::Place;
use crate::forecast::Obstruction;
use crate::verdict::{Issue, IssueKind, Verdict};

/// Whether a database lacks its primary only as long as its agent keeps the scores that it set at the last stop.
pub(super) fn awaits_promotion_score(after: &Verdict, actions: &[Step], view: &ConfigurationView) -> bool {
    let started = actions.iter().filter(|step| step.action == StepKind::Start).filter_map(|step| step.resource.as_deref());
    let lacks_primary = |primitive: &str| {
        let mut shortfalls = after.issues().iter().filter_map(Issue::shortfall);
        shortfalls
            .any(|found| found.resource == primitive && found.wanted == Wanted::Primary && found.hindrance.is_of_placement())
    };
    started.filter(|primitive| view.needs_repair_after_switchover(primitive)).any(lacks_primary)
}

/// The steps that call for a repair by hand, or that fail without one.
pub(super) fn repairs(actions: &[Step], after: &ConfigurationView, before: &Verdict) -> Vec<Step> {
    [former_primaries(actions, after), doubtful_starts(actions, before)].concat()
}

/// The primaries that their agents will refuse to start again: the demotions of switchovers, and a stop for each other demotion.
/// These agents stop the server to demote it.
fn former_primaries(actions: &[Step], view: &ConfigurationView) -> Vec<Step> {
    let of_kind = |kind| actions.iter().filter(move |step| step.action == kind);
    let needs_repair =
        |step: &&Step| step.resource.as_ref().is_some_and(|primitive| view.needs_repair_after_switchover(primitive));
    let repair = |demotion: &Step| {
        let Step { resource, node, .. } = demotion;
        let is_switchover = of_kind(StepKind::Promote).any(|step| step.resource == *resource && step.node != *node);
        if is_switchover { demotion.clone() } else { Step::new(StepKind::Stop, resource.as_deref(), node) }
    };
    of_kind(StepKind::Demote).filter(needs_repair).map(repair).collect()
}

/// What becomes of a database whose primary is refused a restart.
pub(super) fn refused_restart((primitive, node): &Place, actions: &[Step]) -> Obstruction {
    let promotion = actions.iter().find(|step| step.action == StepKind::Promote && step.resource.as_ref() == Some(primitive));
    Obstruction::FormerPrimary {
        primitive: primitive.clone(),
        node: node.clone(),
        successor: promotion.map(|step| step.node.clone()),
    }
}

/// The starts of failed instances that their agents refuse if these were the primary, unless somebody has repaired them.
fn doubtful_starts(actions: &[Step], before: &Verdict) -> Vec<Step> {
    let starts = before.issues().iter().filter_map(|issue| match &issue.what {
        IssueKind::MayNeedRepair { resource, node } => Some(Step::new(StepKind::Start, Some(resource), node)),
        _ => None,
    });
    starts.filter(|start| actions.contains(start)).collect()
}
