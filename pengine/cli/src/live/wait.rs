//! The option `--wait`: waits until the cluster has carried out a change.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::builder::Resettable;
use clap::{Arg, Args, Id};
use pengine_control::{Change, Client, Forecast, Problem, TransitionState, exit_status};
use pengine_controller::completion::{Expectation, Miss};
use pengine_host::duration::parse_duration;

use super::super::CommandError;
use super::super::output::print_message;
use super::Daemon;
use super::health::health_over;
use super::status::failed_operation;

/// The time between two looks at the cluster.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The options that say whether and how long to wait.
#[derive(Debug, Clone, Copy, Args)]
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

fn problems_over(client: &mut Client) -> Result<Vec<Problem>, CommandError> {
    Ok(health_over(client)?.map(|(health, _)| health.problems).unwrap_or_default())
}

impl Waiter {
    /// Looks at the cluster before a change.
    pub(super) fn new(
        daemon: &Daemon,
        change: Change,
        forecast: Option<&Forecast>,
        deadline: Option<Instant>,
    ) -> Result<Self, CommandError> {
        let problems = problems_over(&mut daemon.connect_with_timeout()?)?;
        Ok(Self { expectation: Expectation::new(change, daemon.status()?, problems, forecast), deadline })
    }

    /// The same for a command that names these resources.
    pub(super) fn naming(self, resources: &[String]) -> Self {
        Self { expectation: self.expectation.naming(resources), ..self }
    }

    /// Waits until nothing is left to do. Fails if the change has caused a failure or a problem.
    pub(super) fn wait(self, daemon: &Daemon) -> Result<(), CommandError> {
        match self.what_went_wrong(daemon)? {
            Some(reason) => Err(CommandError::new(exit_status::FAILED, format_args!("the change is saved, but {reason}"))),
            None => Ok(()),
        }
    }

    /// Waits until nothing is left to do. Returns the failure or the problem that the change has caused, if any.
    pub(super) fn what_went_wrong(mut self, daemon: &Daemon) -> Result<Option<String>, CommandError> {
        let mut client = daemon.connect_with_timeout()?;
        let status = loop {
            let status = super::status_over(&mut client)?;
            self.expectation.observe(&status);
            match status.transition.state {
                TransitionState::Idle => break status,
                TransitionState::Stopping => return Ok(Some("the daemon stops".to_owned())),
                TransitionState::Starting | TransitionState::Running | TransitionState::Aborting => {}
            }
            if self.deadline.is_some_and(|deadline| deadline <= Instant::now()) {
                return Ok(Some("the cluster is still carrying it out; see 'pengine status'".to_owned()));
            }
            sleep(POLL_INTERVAL);
        };
        let mut sections = |name: &str| daemon.cib_text(Some(name)).map(|(xml, _)| xml);
        let judgement = self.expectation.judge(&status, &problems_over(&mut client)?, &mut sections)?;
        for Problem { text, remedy, .. } in judgement.warnings {
            let remedy = if remedy.is_empty() { String::new() } else { format!("; {remedy}") };
            print_message(&format!("warning: {text}{remedy}"));
        }
        Ok(judgement.miss.map(|miss| match miss {
            Miss::Failures(failures) => failures.iter().map(failed_operation).collect::<Vec<_>>().join("; "),
            Miss::State(text) => text,
        }))
    }
}
