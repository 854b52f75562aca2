//! Corrects a forecast for agents that refuse to start a former primary, which the agents of a rehearsal never do.

use pengine::wanted::ConfigurationView;
use pengine_control::{Forecast, ResourceStatus, Step, StepKind};

use crate::completion::Observation;
use crate::core::document::base_name;
use crate::verdict::{Issue, IssueKind, Verdict};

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

/// The planned start of a former primary, which its agent will refuse.
pub(super) struct RefusedRestart {
    start: Step,
    reason: String,
    /// The promotion that takes place instead, if only one replica can get it.
    successor: Option<Step>,
}

impl RefusedRestart {
    /// Takes the start out of a forecast, and replaces the promotion that depends on it.
    pub(super) fn correct(self, forecast: &mut Forecast) {
        let Self { start, reason, successor } = self;
        let promotion = Step::new(StepKind::Promote, start.resource.as_deref(), &start.node);
        forecast.miss.get_or_insert(reason);
        forecast.actions.retain(|step| *step != start && *step != promotion);
        forecast.actions.extend(successor);
        forecast.summary =
            [Forecast::new(forecast.actions.clone(), Vec::new(), Vec::new()).summary, forecast.killed.clone()].concat();
    }
}

/// Finds the restart of a primary that fails. While another instance runs, the agent keeps the lock that forbids the start.
pub(super) fn refused_restart(forecast: &Forecast, before: &Observation) -> Option<RefusedRestart> {
    forecast.repairs.iter().filter(|step| step.action == StepKind::Stop).find_map(|Step { resource, node, .. }| {
        let resource = resource.as_deref()?;
        let is_replica = |instance: &ResourceStatus| {
            base_name(&instance.id) == resource && instance.node.as_ref().is_some_and(|at| at != node)
        };
        let is_outdated = |issue: &Issue| matches!(issue.what, IssueKind::OutdatedReplicas { .. }) && issue.subject() == resource;
        let lacks_successor = before.verdict.issues().iter().any(is_outdated);
        let outcome = match lacks_successor {
            true => "No replica is up to date, so there is no primary afterwards",
            false => "A replica takes over instead",
        };
        let start = Step::new(StepKind::Start, Some(resource), node);
        let is_refused = forecast.actions.contains(&start) && before.status.resources.iter().any(is_replica);
        let reason =
            format!("{resource} does not start on {node} again, because its agent refuses to start a former primary. {outcome}");
        let replicas = before
            .status
            .resources
            .iter()
            .filter(|instance| is_replica(instance))
            .filter_map(|instance| instance.node.as_deref());
        let successor = match replicas.collect::<Vec<_>>()[..] {
            [only] if !lacks_successor => Some(Step::new(StepKind::Promote, Some(resource), only)),
            _ => None,
        };
        is_refused.then_some(RefusedRestart { start, reason, successor })
    })
}

/// The starts of failed instances that their agents refuse if these were the primary, unless somebody has repaired them.
fn doubtful_starts(actions: &[Step], before: &Verdict) -> Vec<Step> {
    let starts = before.issues().iter().filter_map(|issue| match &issue.what {
        IssueKind::MayNeedRepair { resource, node } => Some(Step::new(StepKind::Start, Some(resource), node)),
        _ => None,
    });
    starts.filter(|start| actions.contains(start)).collect()
}
