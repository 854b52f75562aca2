//! The option `--wait`: waits until the cluster has carried out a change.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::Args;
use pengine::Settings;
use pengine_control::{Change, ClusterStatus, Forecast, TransitionState, exit_status};
use pengine_controller::completion::{Expectation, Miss, Observation};
use pengine_controller::verdict::Issue;
use pengine_host::duration::parse_duration;

use super::super::output::print_warning;
use super::super::{CommandError, real_now};
use super::Daemon;
use super::health::{details, verdict_over};
use super::status::failed_operation;

/// The time between two looks at the cluster.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The options that say whether and how long to wait.
#[derive(Debug, Clone, Copy, Default, Args)]
pub(super) struct WaitArgs {
    /// Wait until the cluster has carried out the change; fail if an action fails
    #[arg(long)]
    wait: bool,
    /// Wait, but no longer than this, such as 90s or 5min
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    timeout: Option<Duration>,
}

/// Waits for the end of a change.
pub(super) struct Waiter {
    expectation: Expectation,
    deadline: Option<Instant>,
}

impl WaitArgs {
    pub(super) fn is_wanted(&self) -> bool {
        self.wait || self.timeout.is_some()
    }

    /// The same options for a command that waits in any case.
    pub(super) fn required(&self) -> Self {
        Self { wait: true, ..*self }
    }

    /// The same options for a command that was told not to wait, whatever its timeout is.
    pub(super) fn only_if_named(&self) -> Self {
        Self { timeout: self.timeout.filter(|_| self.wait), ..*self }
    }

    /// Looks at the cluster before a change, if the user wants to wait for it.
    pub(super) fn prepare(
        &self,
        daemon: &Daemon,
        change: Change,
        forecast: Option<&Forecast>,
        deadline: Option<Instant>,
    ) -> Result<Option<Waiter>, CommandError> {
        self.is_wanted().then(|| Waiter::new(daemon, change, forecast, deadline)).transpose()
    }

    /// Returns the end of the time to wait, counted from now.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.timeout.and_then(|timeout| Instant::now().checked_add(timeout))
    }
}

impl Waiter {
    /// Looks at the cluster before a change.
    pub(super) fn new(
        daemon: &Daemon,
        change: Change,
        forecast: Option<&Forecast>,
        deadline: Option<Instant>,
    ) -> Result<Self, CommandError> {
        let verdict = verdict_over(&mut daemon.connect_with_timeout()?)?;
        Ok(Self { expectation: Expectation::new(change, Observation { status: daemon.status()?, verdict }, forecast), deadline })
    }

    /// The same for a command that names these resources.
    pub(super) fn naming(self, resources: &[String]) -> Self {
        Self { expectation: self.expectation.naming(resources), ..self }
    }

    /// Waits until nothing is left to do. Fails if the change has caused a failure or a problem.
    pub(super) fn wait(self, daemon: &Daemon) -> Result<ClusterStatus, CommandError> {
        let failure = |reason| CommandError::new(exit_status::FAILED, format_args!("the change is saved, but {reason}"));
        self.outcome(daemon)?.map_err(failure)
    }

    /// Waits until nothing is left to do. Returns the status then, or the failure or the problem that the change has caused.
    pub(super) fn outcome(mut self, daemon: &Daemon) -> Result<Result<ClusterStatus, String>, CommandError> {
        let mut client = daemon.connect_with_timeout()?;
        let after = loop {
            let status = super::status_over(&mut client)?;
            self.expectation.observe(&status);
            match status.transition.state {
                TransitionState::Idle => break Observation { verdict: verdict_over(&mut client)?, status },
                TransitionState::Stopping => return Ok(Err("the daemon stops".to_owned())),
                TransitionState::Starting | TransitionState::Running | TransitionState::Aborting => {}
            }
            if self.deadline.is_some_and(|deadline| deadline <= Instant::now()) {
                return Ok(Err("the cluster is still carrying it out; see 'pengine status'".to_owned()));
            }
            sleep(POLL_INTERVAL);
        };
        let cib = super::configuration_over(&mut client)?;
        let judgement = self.expectation.judge(&after, &cib, &Settings { now: real_now(), ..Settings::default() });
        let in_lines = |issue: &Issue| {
            format!("{}\n{}", issue.what, details(issue, daemon.named_socket.as_deref(), "  ")).trim_end().to_owned()
        };
        judgement.warnings.iter().for_each(|warning| print_warning(in_lines(warning)));
        Ok(match judgement.miss {
            None => Ok(after.status),
            Some(Miss::Failures(failures)) => Err(failures.iter().map(failed_operation).collect::<Vec<_>>().join("; ")),
            Some(Miss::Issue(issue)) => Err(in_lines(&issue)),
            Some(miss) => Err(miss.to_string()),
        })
    }
}
