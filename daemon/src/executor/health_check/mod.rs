//! Asks a service whether it works, after its agent has said that it runs (EXEC-40).

mod http;
mod tls;

use std::time::Duration;

use pengine::agent::SecretValues;
use pengine::cib::HealthCheck;
use pengine_controller::core::{AgentCall, CallEnd, CallId};
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep};

use super::call_limits::CallLimits;
use super::outcome::{CallOutcome, ocf_status};
use super::process::Program;
use super::{Context, environment, reason};

/// How long one check may take, unless it belongs to a monitor with a configured timeout.
const USUAL_PATIENCE: Duration = Duration::from_secs(10);
/// The first and the longest pause between two attempts after a start.
const PAUSES: [Duration; 2] = [Duration::from_millis(50), Duration::from_secs(1)];
/// How long a command may take to end when it is asked to. A stop of its service waits for that.
const GRACE: Duration = Duration::from_secs(1);
/// The parameter with the exit status that the cluster expects.
const EXPECTED: &str = "CRM_meta_op_target_rc";

/// Why a check has not passed.
#[derive(Debug)]
enum Miss {
    /// The service doesn't work. This has its answer.
    Failed(String),
    /// The check can't be made, which says nothing about the service.
    Impossible(String),
    Cancelled,
}

/// The checks of one call.
pub(super) struct HealthChecks<'c> {
    pub(super) context: &'c Context,
    pub(super) call: &'c AgentCall,
    pub(super) secrets: &'c SecretValues,
    pub(super) limits: &'c CallLimits,
    /// Nobody has configured the timeout of the call.
    pub(super) has_default_timeout: bool,
}

impl HealthChecks<'_> {
    fn configured(&self) -> impl Iterator<Item = (HealthCheck, &str)> {
        HealthCheck::ALL.into_iter().filter_map(|kind| Some((kind, self.call.parameters.get(kind.parameter())?.as_str())))
    }

    /// The outcome of the call, given that of its agent.
    pub(super) async fn judge(&self, of_agent: CallOutcome) -> CallOutcome {
        let is_promoted = matches!(of_agent.exit_status, ocf_status::PROMOTED | ocf_status::DEGRADED_PROMOTED);
        let is_running = is_promoted || matches!(of_agent.exit_status, ocf_status::FINE | ocf_status::DEGRADED);
        let expects_primary = self.call.parameters.get(EXPECTED).is_some_and(|status| status.parse() == Ok(ocf_status::PROMOTED));
        // A failed check must not hide that the resource has the wrong role, because no threshold applies to that.
        if of_agent.end != CallEnd::Exited || !is_running || is_promoted != expects_primary || self.configured().next().is_none()
        {
            return of_agent;
        }
        // From here on the call only waits, so others may have its place.
        self.limits.place.release();
        let is_monitor = self.call.interval_ms > 0;
        let result = if is_monitor { Box::pin(self.check_all()).await } else { Box::pin(self.wait_until_passed()).await };
        let (exit_status, words) = match result {
            Ok(()) => return of_agent,
            Err(Miss::Cancelled) => return CallOutcome::ended(CallEnd::Cancelled),
            Err(Miss::Failed(words)) if is_promoted => (ocf_status::FAILED_PROMOTED, words),
            Err(Miss::Failed(words)) => (ocf_status::FAILED, words),
            // A restart would not help, so the monitors only report it.
            Err(Miss::Impossible(_)) if !is_monitor => return of_agent,
            Err(Miss::Impossible(words)) if is_promoted => (ocf_status::DEGRADED_PROMOTED, words),
            Err(Miss::Impossible(words)) => (ocf_status::DEGRADED, words),
        };
        CallOutcome { exit_status, reason: reason::shown(&words, self.secrets), ..of_agent }
    }

    /// Repeats the checks until they pass, or until the time of the call is over.
    async fn wait_until_passed(&self) -> Result<(), Miss> {
        let (began, mut pause, mut last) = (Instant::now(), PAUSES[0], None);
        loop {
            let words = match self.check_all().await {
                Err(Miss::Failed(words)) => words,
                other => return other,
            };
            // The end of the time may have cut this attempt short, and then the one before says more.
            let words = last.take().filter(|_| self.limits.rest().is_zero()).unwrap_or(words);
            if self.limits.rest() <= pause {
                return Err(Miss::Failed(format!(
                    "{words}, still {} s after the {}",
                    began.elapsed().as_secs(),
                    self.call.action
                )));
            }
            tokio::select! {
                () = sleep(pause) => {}
                end = self.limits.reached() => if end == CallEnd::Cancelled { return Err(Miss::Cancelled) },
            }
            (pause, last) = ((pause * 2).min(PAUSES[1]), Some(words));
        }
    }

    async fn check_all(&self) -> Result<(), Miss> {
        for (kind, value) in self.configured() {
            if let Some(form) = kind.mistake_in(value) {
                return Err(Miss::Impossible(format!("the health check can't be made: {} has to be {form}", kind.setting())));
            }
            let has_own_timeout = self.call.interval_ms > 0 && !self.has_default_timeout;
            let time = if has_own_timeout { self.limits.rest() } else { self.limits.rest().min(USUAL_PATIENCE) };
            self.check(kind, value, time).await?;
        }
        Ok(())
    }

    async fn check(&self, kind: HealthCheck, value: &str, time: Duration) -> Result<(), Miss> {
        let limits = self.limits.with_time(time);
        let (subject, answer) = match kind {
            HealthCheck::Port => (format!("of port {value}"), within(&limits, connect(value)).await),
            HealthCheck::Url => (format!("of {}", http::shown(value)), within(&limits, http::ask(value)).await),
            // The command itself may have a password in it.
            HealthCheck::Command => ("by command".to_owned(), self.run_command(value, &limits).await),
        };
        match answer {
            Ok(Ok(())) => Ok(()),
            Ok(Err(Miss::Failed(words))) => Err(Miss::Failed(format!("the health check {subject} failed: {words}"))),
            Ok(Err(Miss::Impossible(words))) => {
                Err(Miss::Impossible(format!("the health check {subject} can't be made: {words}")))
            }
            Ok(Err(Miss::Cancelled)) | Err(CallEnd::Cancelled) => Err(Miss::Cancelled),
            Err(_) => Err(Miss::Failed(format!("the health check {subject} got no answer within {:.0} s", time.as_secs_f32()))),
        }
    }

    async fn run_command(&self, command: &str, limits: &CallLimits) -> Result<Result<(), Miss>, CallEnd> {
        let mut variables = environment::basic(&self.context.settings);
        variables.insert(environment::INSTANCE.to_owned(), self.call.resource.clone().into());
        // On its input, other users can't see the command in the list of processes.
        let program = Program {
            path: "/bin/sh".into(),
            arguments: Vec::new(),
            environment: variables,
            input: format!("{{ {command}\n}} </dev/null\n"),
            grace: GRACE,
        };
        // The record of the call belongs to its agent. With one of its own, the next daemon still finds the command after a crash.
        let own = AgentCall { id: CallId(u64::MAX), action: "monitor".to_owned(), ..self.call.clone() };
        let result = self.context.run_program(&own, program, limits).await;
        let CallOutcome { end, exit_status, output, reason, .. } =
            CallOutcome::of_program(result, self.secrets, |status, _| status);
        match end {
            CallEnd::Exited if exit_status == 0 => Ok(Ok(())),
            CallEnd::Exited => {
                let words = reason::last_words(&output, self.secrets).map(|words| format!(", {words}")).unwrap_or_default();
                Ok(Err(Miss::Failed(format!("exit status {exit_status}{words}"))))
            }
            CallEnd::Error | CallEnd::NotInstalled => Ok(Err(Miss::Impossible(reason))),
            CallEnd::Cancelled | CallEnd::TimedOut => Err(end),
        }
    }
}

/// Fails with the limit that is reached first.
async fn within<T>(limits: &CallLimits, work: impl Future<Output = T>) -> Result<T, CallEnd> {
    tokio::select! {
        biased;
        result = work => Ok(result),
        end = limits.reached() => Err(end),
    }
}

async fn connect(value: &str) -> Result<(), Miss> {
    let address = HealthCheck::host_and_port(value).ok_or_else(|| Miss::Impossible("this is no port".to_owned()))?;
    open(address).await.map(drop)
}

async fn open(address: (&str, u16)) -> Result<TcpStream, Miss> {
    TcpStream::connect(address).await.map_err(|error| match rustix::io::Errno::from_io_error(&error) {
        // The daemon is short of files or memory, and the service may be well.
        Some(rustix::io::Errno::MFILE | rustix::io::Errno::NFILE | rustix::io::Errno::NOMEM) => {
            Miss::Impossible(error.to_string())
        }
        _ => Miss::Failed(error.to_string()),
    })
}
