//! The option `--wait`: waits until the cluster has carried out a change.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::builder::Resettable;
use clap::{Arg, Args, Id};
use pengine::{Cib, Settings};
use pengine_control::{Change, ClusterStatus, Forecast, TransitionState, exit_status};
use pengine_controller::completion::{Expectation, Miss, Observation};
use pengine_host::duration::parse_duration;

use super::super::output::print_message;
use super::super::{CommandError, real_now, status};
use super::Daemon;
use super::health::verdict_over;
use super::status::failed_operation;

/// The time between two looks at the cluster.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The options that say whether and how long to wait.
#[derive(Debug, Clone, Copy, Default, Args)]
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

/// Waits for the end of a change.
pub(super) struct Waiter {
    expectation: Expectation,
    deadline: Option<Instant>,
}

impl WaitArgs {
    pub(super) fn is_wanted(&self) -> bool {
        self.wait
    }

    /// The same options for a command that waits in any case.
    pub(super) fn required(&self) -> Self {
        Self { wait: true, ..*self }
    }

    /// Looks at the cluster before a change, if the user wants to wait for it.
    pub(super) fn prepare(
        &self,
        daemon: &Daemon,
        change: Change,
        forecast: Option<&Forecast>,
        deadline: Option<Instant>,
    ) -> Result<Option<Waiter>, CommandError> {
        self.wait.then(|| Waiter::new(daemon, change, forecast, deadline)).transpose()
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
        // Access control lists may hide parts that the schema demands.
        let document = format!(r#"<cib validate-with="none">{}</cib>"#, daemon.cib_text(Some("configuration"))?.0);
        let cib = Cib::parse(document).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
        let judgement = self.expectation.judge(&after, &cib, &Settings { now: real_now(), ..Settings::default() });
        for warning in judgement.warnings {
            let remedy = warning.remedy.map_or_else(String::new, |remedy| format!("; {remedy}"));
            print_message(&format!("warning: {}{remedy}", warning.what));
        }
        Ok(match judgement.miss {
            None => Ok(after.status),
            Some(Miss::Failures(failures)) => Err(failures.iter().map(failed_operation).collect::<Vec<_>>().join("; ")),
            Some(miss) => Err(miss.to_string()),
        })
    }
}
