//! Judges whether a cluster has carried out a change. `--wait` judges the real cluster, and a dry run judges its rehearsal.
//!
//! A change is carried out if none of its actions has failed or is left undone, and its command has reached its goal.

mod blame;
mod goal;
mod miss;

use std::collections::BTreeSet;

pub use blame::is_same;
use blame::{Blame, Weight};
use goal::Goals;
pub use miss::{Deviation, Miss};
use pengine::record::is_instance;
use pengine::wanted::{ConfigurationView, Shortfall, Wanted};
use pengine::{Cib, Settings, base_name};
use pengine_control::{Change, ClusterStatus, Failure, Forecast, ResourceChange, StepKind};

use crate::verdict::{Issue, IssueKind, Verdict};

/// A cluster at one moment.
#[derive(Debug, Clone, Default)]
pub struct Observation {
    /// What runs where.
    pub status: ClusterStatus,
    /// What is wrong.
    pub verdict: Verdict,
}

/// A change, and the cluster before it.
#[derive(Debug)]
pub struct Expectation {
    changes: Vec<Change>,
    before: Observation,
    /// The failures that have been there all the time.
    old_failures: Vec<Failure>,
    /// The cluster forgets these when their resources have started again.
    failed_migrations: Vec<Failure>,
    /// A user who may not read the whole configuration gets none.
    forecast: Option<Forecast>,
    /// The resources and constraints that the command names.
    named: Vec<String>,
}

/// What has come of a change.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Judgement {
    /// None if the change is carried out.
    pub miss: Option<Miss>,
    /// Problems that don't keep the cluster from carrying it out, such as a full disk.
    pub warnings: Vec<Issue>,
}

impl Expectation {
    /// The observation and the forecast are from before the change.
    #[must_use]
    pub fn new(change: Change, before: Observation, forecast: Option<&Forecast>) -> Self {
        let (mut changes, mut waiting) = (Vec::new(), vec![change]);
        while let Some(change) = waiting.pop() {
            match change {
                Change::Several { changes, .. } => waiting.extend(changes.into_iter().rev()),
                change => changes.push(change),
            }
        }
        Self {
            changes,
            old_failures: before.status.failures.clone(),
            failed_migrations: Vec::new(),
            before,
            forecast: forecast.cloned(),
            named: Vec::new(),
        }
    }

    /// The same for a command with these names of resources and locations. If it only repeats a change, that is not carried out while
    /// their primitives are blocked.
    #[must_use]
    pub fn naming(self, names: &[String]) -> Self {
        Self { named: names.to_vec(), ..self }
    }

    /// Notes a state while the cluster is at work. A failure that is cleaned up and occurs again is new.
    pub fn observe(&mut self, status: &ClusterStatus) {
        self.old_failures.retain(|failure| status.failures.contains(failure));
        for failure in status.failures.iter().filter(|failure| failure.operation == "migrate_to") {
            if !self.old_failures.contains(failure) && !self.failed_migrations.contains(failure) {
                self.failed_migrations.push(failure.clone());
            }
        }
    }

    /// Judges a cluster that has nothing left to do. The CIB needs only the configuration.
    #[must_use]
    pub fn judge(&self, after: &Observation, cib: &Cib, settings: &Settings) -> Judgement {
        self.judge_with(after, cib, &ConfigurationView::of(cib, settings))
    }

    /// The same for a caller that has read the configuration.
    pub(crate) fn judge_with(&self, after: &Observation, cib: &Cib, view: &ConfigurationView) -> Judgement {
        let blame = Blame::of(self, &after.status, view);
        let is_new = |failure: &&Failure| {
            !self.old_failures.contains(failure) && blame.concerns(&failure.resource) && self.may_have_caused(failure)
        };
        let forgotten = self.failed_migrations.iter().filter(|failure| !after.status.failures.contains(failure));
        let failures: Vec<Failure> = forgotten.chain(&after.status.failures).filter(is_new).cloned().collect();
        if !failures.is_empty() {
            return Judgement { miss: Some(Miss::Failures(failures)), warnings: Vec::new() };
        }
        let blame = &blame;
        let weighing = |weight| after.verdict.issues().iter().filter(move |issue| blame.weight(issue) == Some(weight)).cloned();
        let goals = Goals { cib, view, before: &self.before.status, after, disconnected: self.disconnected(after) };
        // What was on a lost node before says less about this change than its own goal does.
        let is_on_lost_node = |issue: &Issue| matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Recovery(_), .. }));
        let (on_lost_nodes, others): (Vec<Issue>, Vec<Issue>) = weighing(Weight::Miss).partition(is_on_lost_node);
        let first = |issues: Vec<Issue>| issues.into_iter().next().map(|issue| Miss::Issue(Box::new(issue)));
        let miss = first(others).or_else(|| self.changes.iter().find_map(|change| goals.missed(change)));
        let miss = miss.or_else(|| first(on_lost_nodes)).or_else(|| first(self.failed_again(after)));
        let miss = miss.or_else(|| self.working_nodes().into_iter().find_map(|node| goals.lost(node)));
        Judgement { miss, warnings: weighing(Weight::Warning).collect() }
    }

    /// The fencings that had failed, that the change was meant to repair, and that have failed again.
    fn failed_again(&self, after: &Observation) -> Vec<Issue> {
        let is_failure = |issue: &&Issue| matches!(issue.what, IssueKind::FailedFencing { .. });
        let is_retried = |node: &str| {
            let mut steps = self.forecast.iter().flat_map(|forecast| &forecast.actions);
            steps.any(|step| step.action == StepKind::Fence && step.node == node)
                && self.before.verdict.issues().iter().filter(is_failure).any(|old| old.subject() == node)
        };
        after.verdict.issues().iter().filter(is_failure).filter(|issue| is_retried(issue.subject())).cloned().collect()
    }

    /// The nodes that have actions of the change, and are not meant to be fenced. A failed stop leaves no other trace than their loss.
    fn working_nodes(&self) -> BTreeSet<&str> {
        let nodes = |is_fenced: bool| -> BTreeSet<&str> {
            let steps = self.forecast.iter().flat_map(|forecast| &forecast.actions);
            steps.filter(|step| (step.action == StepKind::Fence) == is_fenced).map(|step| step.node.as_str()).collect()
        };
        &nodes(false) - &nodes(true)
    }

    /// The nodes whose connections the change stops, unless they were fenced meanwhile.
    fn disconnected(&self, after: &Observation) -> BTreeSet<&str> {
        let is_fenced = |name: &str| {
            let mut new = after.verdict.issues().iter().filter(|issue| !self.before.verdict.issues().contains(issue));
            new.any(|issue| matches!(&issue.what, IssueKind::RecentFencing { node, .. } if node == name))
        };
        let stops = self.forecast.iter().flat_map(|forecast| &forecast.summary).filter(|step| step.action == StepKind::Stop);
        let stopped = stops.filter_map(|step| step.resource.as_deref());
        stopped
            .filter(|name| after.status.nodes.iter().any(|node| node.name == *name && !node.unclean) && !is_fenced(name))
            .collect()
    }

    /// The commands for resources.
    fn commands(&self) -> impl Iterator<Item = (&str, &ResourceChange)> {
        self.changes.iter().filter_map(|change| match change {
            Change::Resource { resource, change } => Some((resource.as_str(), change)),
            _ => None,
        })
    }

    /// The resources and nodes in the forecast. Without a forecast, all may be concerned.
    fn forecast_subjects(&self) -> Option<BTreeSet<&str>> {
        let Forecast { actions, problems, held_back, unrelated, .. } = self.forecast.as_ref()?;
        let unrelated: BTreeSet<&String> = unrelated.iter().collect();
        let own = actions.iter().filter(|step| step.resource.as_ref().is_none_or(|resource| !unrelated.contains(resource)));
        let acted_on = own.flat_map(|step| step.resource.iter().chain([&step.node]).chain(&step.target));
        Some(
            acted_on
                .chain(problems.iter().map(|problem| &problem.subject))
                .chain(held_back)
                .map(|name| base_name(name))
                .collect(),
        )
    }

    /// A change is not the cause if a monitor fails for a resource that ran before it. Nor is it for one that was unmanaged, whose
    /// failure only shows when it is managed again.
    fn may_have_caused(&self, Failure { resource, node, interval_ms, .. }: &Failure) -> bool {
        let mut ran =
            self.before.status.resources.iter().filter(|instance| instance.node.as_ref() == Some(node) || !instance.managed);
        *interval_ms == 0 || !ran.any(|instance| is_instance(&instance.id, resource) || is_instance(resource, &instance.id))
    }
}

#[cfg(test)]
mod tests;
