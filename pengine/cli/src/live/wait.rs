//! The option `--wait`: waits until the cluster has carried out a change.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::builder::Resettable;
use clap::{Arg, Args, Id};
use pengine::record::is_instance;
use pengine_control::{
    Change, ClusterStatus, Failure as FailedOperation, Problem, ProblemKind, ResourceChange, TransitionState, exit_status,
};
use pengine_host::duration::parse_duration;

use super::super::CommandError;
use super::super::output::print_message;
use super::Daemon;
use super::goal::missed_goal;
use super::health::health_over;
use super::status::failed_operation;

/// The time between two looks at the cluster.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The options that say whether and how long to wait.
#[derive(Debug, Args)]
pub(super) struct WaitArgs {
    /// Wait until the cluster has carried out the change; fail if an action fails
    #[arg(long)]
    wait: bool,
    /// Maximum time to wait, such as 90s or 5min
    #[arg(long, value_name = "TIME", requires = "wait", value_parser = parse_duration)]
    timeout: Option<Duration>,
}

/// Allows `--timeout` without `--wait`, for a command that waits by default.
pub(super) fn timeout_alone(timeout: Arg) -> Arg {
    timeout.requires(Resettable::<Id>::Reset)
}

/// Whether a problem doesn't keep the cluster from carrying a change out, such as a full disk, or a primary that is kept in place.
fn is_warning(problem: &Problem, status: &ClusterStatus) -> bool {
    let is_known = status.nodes.iter().any(|node| node.name == problem.subject)
        || status.resources.iter().any(|resource| is_instance(&resource.id, &problem.subject));
    problem.kind == ProblemKind::Other && is_known
}

/// Waits for the end of a change. Remembers the cluster before it, to tell old failures from new ones.
pub(super) struct Waiter {
    before: ClusterStatus,
    problems: Vec<Problem>,
    deadline: Option<Instant>,
}

impl WaitArgs {
    /// Looks at the cluster before a change, if the user wants to wait for it.
    pub(super) fn prepare(&self, daemon: &Daemon, deadline: Option<Instant>) -> Result<Option<Waiter>, CommandError> {
        self.wait.then(|| Waiter::new(daemon, deadline)).transpose()
    }

    /// Returns the end of the time to wait, counted from now.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.timeout.and_then(|timeout| Instant::now().checked_add(timeout))
    }
}

impl Waiter {
    /// Looks at the cluster before a change.
    pub(super) fn new(daemon: &Daemon, deadline: Option<Instant>) -> Result<Self, CommandError> {
        let problems = health_over(&mut daemon.connect_with_timeout()?)?.map(|health| health.problems).unwrap_or_default();
        Ok(Self { before: daemon.status()?, problems, deadline })
    }

    /// Waits until nothing is left to do. Fails if the change has caused a failure or a problem.
    pub(super) fn wait(self, daemon: &Daemon, change: &Change) -> Result<(), CommandError> {
        match self.what_went_wrong(daemon, change)? {
            Some(reason) => Err(CommandError::new(exit_status::FAILED, format_args!("the change is saved, but {reason}"))),
            None => Ok(()),
        }
    }

    /// Waits until nothing is left to do. Returns the failure or the problem that the change has caused, if any.
    pub(super) fn what_went_wrong(self, daemon: &Daemon, change: &Change) -> Result<Option<String>, CommandError> {
        let mut client = daemon.connect_with_timeout()?;
        let mut known = self.before.failures.clone();
        loop {
            let status = super::status_over(&mut client)?;
            // A failure that was cleaned up and occurs again is new.
            known.retain(|failure| status.failures.contains(failure));
            match status.transition.state {
                TransitionState::Idle => {
                    let new_failures =
                        status.failures.iter().filter(|failure| !known.contains(failure) && self.is_caused(failure));
                    let new_failures: Vec<String> = new_failures.map(failed_operation).collect();
                    if !new_failures.is_empty() {
                        return Ok(Some(new_failures.join("; ")));
                    }
                    let problems = health_over(&mut client)?.map(|health| health.problems).unwrap_or_default();
                    let due = problems.iter().filter(|problem| self.is_due_to(problem, change, &status));
                    let (warnings, failures): (Vec<_>, Vec<_>) = due.partition(|problem| is_warning(problem, &status));
                    for Problem { text, remedy, .. } in warnings {
                        let remedy = if remedy.is_empty() { String::new() } else { format!("; {remedy}") };
                        print_message(&format!("warning: {text}{remedy}"));
                    }
                    if let Some(Problem { text, cause, .. }) = failures.first() {
                        let cause = if cause.is_empty() { String::new() } else { format!(": {cause}") };
                        return Ok(Some(format!("{text}{cause}")));
                    }
                    return missed_goal(daemon, change, &self.before, &status);
                }
                TransitionState::Stopping => return Ok(Some("the daemon stops".to_owned())),
                TransitionState::Starting | TransitionState::Running | TransitionState::Aborting => {}
            }
            if self.deadline.is_some_and(|deadline| deadline <= Instant::now()) {
                return Ok(Some("the cluster is still carrying it out; see 'pengine status'".to_owned()));
            }
            sleep(POLL_INTERVAL);
        }
    }

    /// Whether the change has caused a problem, or should have solved it.
    fn is_due_to(&self, problem: &Problem, change: &Change, status: &ClusterStatus) -> bool {
        let Problem { kind, subject, .. } = problem;
        if let Change::Resource { resource, change: ResourceChange::Cleanup { node } } = change
            && is_instance(subject, resource)
        {
            // The failures on other nodes remain.
            let mut failures = status.failures.iter().filter(|failure| is_instance(&failure.resource, resource)).peekable();
            let is_elsewhere =
                |node: &String| failures.peek().is_some() && failures.all(|at| !at.node.eq_ignore_ascii_case(node));
            return !(node.as_ref().is_some_and(is_elsewhere) && self.problems.contains(problem));
        }
        let is_relevant = match kind {
            // `wait` has already reported the failed operations.
            ProblemKind::FailedResource => false,
            ProblemKind::UnheededOption => false,
            // Other changes warn before they leave a resource without a node.
            ProblemKind::StoppedResource => matches!(change, Change::Cib(_)),
            _ => true,
        };
        is_relevant && !self.problems.contains(problem)
    }

    /// Whether the change can be the cause of a failure. It is not if a monitor fails for a resource that ran before the change.
    fn is_caused(&self, failure: &FailedOperation) -> bool {
        let FailedOperation { resource, node, interval_ms, .. } = failure;
        let mut ran = self.before.resources.iter().filter(|at| at.role != "Stopped" && at.node.as_ref() == Some(node));
        *interval_ms == 0 || !ran.any(|at| is_instance(&at.id, resource) || is_instance(resource, &at.id))
    }
}
