//! Judges whether a cluster has carried out a change. Only what the change concerns counts.

mod goal;

use std::collections::BTreeSet;

use pengine::record::is_instance;
use pengine_control::{Change, ClusterStatus, Failure, Forecast, Problem, ProblemKind, ResourceChange, StepKind};

use crate::core::base_name;
use goal::{is_told_to_stop, missed_goal, missed_start, primitives_named, primitives_of};

/// Reads a section of the present CIB.
pub type Sections<'s, E> = &'s mut dyn FnMut(&str) -> Result<String, E>;

/// A change, and the cluster before it.
#[derive(Debug)]
pub struct Expectation {
    change: Change,
    before: ClusterStatus,
    /// The problems that the change is not to blame for.
    problems: Vec<Problem>,
    /// The failures that have been there all the time.
    old_failures: Vec<Failure>,
    /// The resources and nodes in the forecast. Without a forecast, all may be concerned.
    concerned: Option<BTreeSet<String>>,
    /// The primitives that the forecast stops on some node.
    stopped: Option<BTreeSet<String>>,
    /// The names in a command, if it leaves the configuration as it is. None if it changes something.
    repeated_for: Option<Vec<String>>,
    /// The primitives that the change asks something of, although they are blocked or unmanaged.
    held_back: BTreeSet<String>,
}

/// Why a change is not carried out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Miss {
    /// These operations have failed.
    Failures(Vec<Failure>),
    /// What is otherwise than the change wanted.
    State(String),
}

/// What has come of a change.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Judgement {
    /// None if the change is carried out.
    pub miss: Option<Miss>,
    /// New problems that don't keep the cluster from carrying it out, such as a full disk.
    pub warnings: Vec<Problem>,
}

impl Expectation {
    /// The state and the problems are those before the change.
    #[must_use]
    pub fn new(change: Change, before: ClusterStatus, mut problems: Vec<Problem>, forecast: Option<&Forecast>) -> Self {
        // What was blocked before holds back this change, too.
        let held_back: BTreeSet<String> = forecast.iter().flat_map(|forecast| &forecast.held_back).cloned().collect();
        problems.retain(|problem| problem.kind != ProblemKind::BlockedResource || !held_back.contains(&problem.subject));
        let concerned = forecast.map(|forecast| {
            let steps = forecast.actions.iter().flat_map(|step| step.resource.iter().chain([&step.node]).chain(&step.target));
            steps.chain(forecast.problems.iter().map(|problem| &problem.subject)).map(|name| base_name(name).to_owned()).collect()
        });
        let stopped = forecast.map(|forecast| {
            let stops = forecast.actions.iter().filter(|step| step.action == StepKind::Stop);
            stops.filter_map(|step| Some(base_name(step.resource.as_ref()?).to_owned())).collect()
        });
        let is_repeated = matches!(change, Change::Cib(_)) && forecast.is_some_and(|forecast| forecast.same_configuration);
        let repeated_for = is_repeated.then(Vec::new);
        Self { change, old_failures: before.failures.clone(), before, problems, concerned, stopped, repeated_for, held_back }
    }

    /// The same for a command with these names of resources and locations. If it only repeats a change, that is not carried out while
    /// their primitives are blocked.
    #[must_use]
    pub fn naming(self, resources: &[String]) -> Self {
        Self { repeated_for: self.repeated_for.as_ref().map(|_| resources.to_vec()), ..self }
    }

    /// Notes a state while the cluster is at work. A failure that is cleaned up and occurs again is new.
    pub fn observe(&mut self, status: &ClusterStatus) {
        self.old_failures.retain(|failure| status.failures.contains(failure));
    }

    /// Judges a cluster that has nothing left to do.
    ///
    /// # Errors
    ///
    /// Those of `sections`.
    pub fn judge<E>(&self, status: &ClusterStatus, problems: &[Problem], sections: Sections<'_, E>) -> Result<Judgement, E> {
        let changes = match &self.change {
            Change::Several { changes, .. } => changes.as_slice(),
            change => std::slice::from_ref(change),
        };
        let (mut awaited, mut cleaned) = (BTreeSet::new(), Vec::new());
        for change in changes {
            match change {
                Change::Resource { resource, change: ResourceChange::Restart } => {
                    awaited.extend(primitives_of(sections, resource)?)
                }
                Change::Resource { resource, change: ResourceChange::Cleanup { node } } => cleaned.push((resource, node)),
                _ => {}
            }
        }
        let is_concerned = |name: &str| {
            cleaned.iter().any(|(resource, _)| is_instance(name, resource))
                || self.concerned.as_ref().is_none_or(|concerned| concerned.contains(base_name(name)))
        };
        let is_new = |failure: &&Failure| {
            !self.old_failures.contains(failure) && is_concerned(&failure.resource) && self.is_caused(failure)
        };
        let failures: Vec<Failure> = status.failures.iter().filter(is_new).cloned().collect();
        if !failures.is_empty() {
            return Ok(Judgement { miss: Some(Miss::Failures(failures)), warnings: Vec::new() });
        }
        // A restart has failed if an old problem keeps each instance where it is.
        awaited.retain(|primitive| self.stopped.as_ref().is_none_or(|stopped| !stopped.contains(primitive)));
        let repeated = self.repeated_for.as_ref().map(|names| primitives_named(sections, names)).transpose()?.unwrap_or_default();
        awaited.extend(repeated.iter().cloned());
        let is_due = |problem: &&Problem| match cleaned.iter().find(|(resource, _)| is_instance(&problem.subject, resource)) {
            _ if problem.kind == ProblemKind::BlockedResource && awaited.contains(base_name(&problem.subject)) => true,
            Some(_) if problem.kind == ProblemKind::Other => false,
            Some((resource, node)) => !self.is_old(problem) || outlasts_cleanup(status, problem, resource, node.as_deref()),
            None => self.is_due_to_change(problem) && (is_concerned(&problem.subject) || self.is_warning(problem, status)),
        };
        let (mut warnings, mut faults): (Vec<Problem>, Vec<Problem>) =
            problems.iter().filter(is_due).cloned().partition(|problem| self.is_warning(problem, status));
        warnings.extend(problems.iter().filter(|problem| self.is_about_a_loss(problem, status) && !is_due(problem)).cloned());
        // The status shows an old probe that found no agent only once the resource is stopped.
        while let Some(Problem { kind: ProblemKind::NotInstalled, subject, .. }) = faults.first()
            && self.ran(subject)
            && is_told_to_stop(sections, subject)?
        {
            faults.remove(0);
        }
        let mut miss = faults
            .first()
            .map(|Problem { text, cause, .. }| if cause.is_empty() { text.clone() } else { format!("{text}: {cause}") });
        if miss.is_none() {
            miss = missed_start(sections, &(&self.held_back | &repeated), status)?;
        }
        if miss.is_none() && !status.have_quorum {
            miss =
                self.new_and_stopped(status, sections)?.map(|id| format!("{id} does not run, and this partition has no quorum"));
        }
        for change in changes {
            if miss.is_none() {
                miss = missed_goal(sections, change, &self.before, status)?;
            }
        }
        Ok(Judgement { miss: miss.map(Miss::State), warnings })
    }

    /// A primitive that the change has added, and that should run but doesn't.
    fn new_and_stopped<'s, E>(&self, status: &'s ClusterStatus, sections: Sections<'_, E>) -> Result<Option<&'s str>, E> {
        let running = status.resources.iter().filter(|resource| resource.role != "Stopped");
        let excused: BTreeSet<&str> =
            self.before.resources.iter().chain(running).map(|resource| base_name(&resource.id)).collect();
        for id in status.resources.iter().map(|resource| base_name(&resource.id)).filter(|id| !excused.contains(id)) {
            if !is_told_to_stop(sections, id)? {
                return Ok(Some(id));
            }
        }
        Ok(None)
    }

    fn is_due_to_change(&self, problem: &Problem) -> bool {
        let is_relevant = match problem.kind {
            // Failed operations are judged by themselves.
            ProblemKind::FailedResource | ProblemKind::UnheededOption => false,
            // Other changes warn before they leave a resource without a node.
            ProblemKind::StoppedResource => matches!(self.change, Change::Cib(_)),
            _ => true,
        };
        is_relevant && !self.is_old(problem)
    }

    /// Whether a problem was there before the change. Its cause and its remedy may read otherwise by now.
    fn is_old(&self, problem: &Problem) -> bool {
        self.problems.iter().any(|old| match (old.kind, problem.kind) {
            _ if old.subject != problem.subject => false,
            // One takes the place of the other when a failure repeats.
            (ProblemKind::FailedResource | ProblemKind::RepeatedActions, ProblemKind::RepeatedActions) => true,
            (before, now) => before == now && old.text == problem.text,
        })
    }

    /// Whether a problem says why the change has left a primitive without a node.
    fn is_about_a_loss(&self, Problem { kind, subject, .. }: &Problem, status: &ClusterStatus) -> bool {
        matches!(self.change, Change::Node { .. })
            && matches!(kind, ProblemKind::StoppedResource | ProblemKind::FailedResource | ProblemKind::NotInstalled)
            && self.ran(subject)
            && status.resources.iter().all(|at| at.role == "Stopped" || !is_instance(&at.id, subject))
    }

    fn ran(&self, primitive: &str) -> bool {
        self.before.resources.iter().any(|at| at.role != "Stopped" && is_instance(&at.id, primitive))
    }

    /// Whether a problem doesn't keep the cluster from carrying a change out. An unknown one of a newer daemon may.
    fn is_warning(&self, problem: &Problem, status: &ClusterStatus) -> bool {
        let is_known = status.nodes.iter().any(|node| node.name == problem.subject)
            || status.resources.iter().any(|resource| is_instance(&resource.id, &problem.subject))
            || self.concerned.as_ref().is_some_and(|concerned| concerned.contains(&problem.subject));
        problem.kind == ProblemKind::Other && is_known
    }

    /// Whether the change can be the cause of a failure. It is not if a monitor fails for a resource that ran before the change.
    fn is_caused(&self, failure: &Failure) -> bool {
        let Failure { resource, node, interval_ms, .. } = failure;
        let mut ran = self.before.resources.iter().filter(|at| at.role != "Stopped" && at.node.as_ref() == Some(node));
        *interval_ms == 0 || !ran.any(|at| is_instance(&at.id, resource) || is_instance(resource, &at.id))
    }
}

/// Whether a cleanup should have ended an old problem. It ends no ban or maintenance, and leaves the failures on other nodes.
fn outlasts_cleanup(status: &ClusterStatus, problem: &Problem, resource: &str, node: Option<&str>) -> bool {
    let is_meant = |at: &str| node.is_none_or(|node| at.eq_ignore_ascii_case(node));
    let mut failures = status.failures.iter().filter(|failure| is_instance(&failure.resource, resource)).peekable();
    let has_failed_only_elsewhere = failures.peek().is_some() && !failures.any(|failure| is_meant(&failure.node));
    match problem.kind {
        ProblemKind::StoppedResource => false,
        ProblemKind::BlockedResource => status
            .resources
            .iter()
            .any(|at| at.blocked && is_instance(&at.id, resource) && at.node.as_deref().is_none_or(is_meant)),
        _ => !has_failed_only_elsewhere,
    }
}

#[cfg(test)]
mod tests;
