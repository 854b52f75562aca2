//! The option `--wait`: waits until the cluster has carried out a change.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::Args;
use pengine::cib::parse_interval_ms;
use pengine::record::is_instance;
use pengine_control::{
    Change, ClusterStatus, Failure as FailedOperation, Problem, ProblemKind, ResourceChange, TransitionState, exit_status,
};

use super::super::CommandError;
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
    #[arg(long, value_name = "TIME", requires = "wait", value_parser = duration)]
    timeout: Option<Duration>,
}

fn duration(text: &str) -> Result<Duration, String> {
    let ms = parse_interval_ms(text).ok_or_else(|| format!("'{text}' is not a duration; use for example 90s or 5min"))?;
    Ok(Duration::from_millis(ms.into()))
}

/// Waits for the end of a change. Remembers the cluster before it, to tell old failures from new ones.
pub(super) struct Waiter {
    before: ClusterStatus,
    problems: Vec<Problem>,
    deadline: Option<Instant>,
}

impl WaitArgs {
    /// Waits without a limit.
    pub(super) fn always() -> Self {
        Self { wait: true, timeout: None }
    }

    /// Looks at the cluster before a change, if the user wants to wait for it.
    pub(super) fn prepare(&self, daemon: &Daemon) -> Result<Option<Waiter>, CommandError> {
        if !self.wait {
            return Ok(None);
        }
        let problems = health_over(&mut daemon.connect_with_timeout()?)?.map(|health| health.problems).unwrap_or_default();
        Ok(Some(Waiter { before: daemon.status()?, problems, deadline: self.deadline() }))
    }

    /// Returns the end of the time to wait, counted from now.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.timeout.and_then(|timeout| Instant::now().checked_add(timeout))
    }
}

impl Waiter {
    /// Waits until nothing is left to do. Fails if the change has caused a failure or a problem.
    pub(super) fn wait(self, daemon: &Daemon, change: &Change) -> Result<(), CommandError> {
        let failed = |reason: String| Err(CommandError::new(exit_status::FAILED, reason));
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
                        return failed(format!("the change is saved, but {}", new_failures.join("; ")));
                    }
                    let problems = health_over(&mut client)?.map(|health| health.problems).unwrap_or_default();
                    if let Some(Problem { text, cause, .. }) = problems.iter().find(|problem| self.is_due_to(problem, change)) {
                        let cause = if cause.is_empty() { String::new() } else { format!(": {cause}") };
                        return failed(format!("the change is saved, but {text}{cause}"));
                    }
                    return match missed_goal(daemon, change, &self.before, &status)? {
                        Some(missed) => failed(format!("the change is saved, but {missed}")),
                        None => Ok(()),
                    };
                }
                TransitionState::Stopping => return failed("the change is saved, but the daemon stops".to_owned()),
                TransitionState::Starting | TransitionState::Running | TransitionState::Aborting => {}
            }
            if self.deadline.is_some_and(|deadline| deadline <= Instant::now()) {
                return failed("the change is saved, but the cluster is still carrying it out; see 'pengine status'".to_owned());
            }
            sleep(POLL_INTERVAL);
        }
    }

    /// Whether the change has caused a problem, or should have solved it.
    fn is_due_to(&self, problem: &Problem, change: &Change) -> bool {
        let Problem { kind, subject, .. } = problem;
        if let Change::Resource { resource, change: ResourceChange::Cleanup { .. } } = change
            && is_instance(subject, resource)
        {
            return true;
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
