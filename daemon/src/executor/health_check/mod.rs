//! Asks a service whether it works, after its agent has said that it runs (EXEC-40).

mod http;
mod new_checks;
mod recent_changes;
mod tls;

use std::net::SocketAddr;
use std::time::Duration;

use pengine::agent::SecretValues;
use pengine::cib::HealthCheck;
use pengine_controller::core::{AgentCall, CallEnd, CallId};
use tokio::net::{TcpStream, lookup_host};
use tokio::time::{Instant, sleep, timeout};

pub(super) use self::new_checks::NewChecks;
pub(super) use self::recent_changes::RecentChanges;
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
/// The least time for resolving a name. At the very end of a start's time, the check has to fail, and not to count as impossible.
const LEAST_LOOKUP_TIME: Duration = Duration::from_secs(1);
/// The exit statuses of a shell that can't run a program, or can't find it.
const NOT_RUN: [i32; 2] = [126, 127];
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
        HealthCheck::ALL.into_iter().flat_map(|kind| {
            let of_kind = self.call.parameters.iter().filter(move |(name, _)| name.starts_with(kind.parameter()));
            of_kind.map(move |(_, value)| (kind, value.as_str()))
        })
    }

    /// The values of the checks that the cluster has no doubt about.
    fn required(&self) -> impl Iterator<Item = &str> {
        let names = self.call.parameters.get(HealthCheck::UNPROVEN).into_iter().flat_map(|names| names.split_whitespace());
        let unproven = Vec::from_iter(names.filter_map(|name| self.call.parameters.get(name)).map(String::as_str));
        self.configured().map(|(_, value)| value).filter(move |value| !unproven.contains(value))
    }

    /// The outcome of the call, given that of its agent.
    pub(super) async fn judge(&self, of_agent: CallOutcome) -> CallOutcome {
        self.context.recent_changes.note_operation(self.call);
        self.context.new_checks.note_call(self.call, self.required());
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
        let result = if is_monitor {
            Box::pin(self.check_for_monitor()).await
        } else {
            Box::pin(self.wait_until_passed(&self.call.action)).await
        };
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

    async fn check_for_monitor(&self) -> Result<(), Miss> {
        let Some(change) = self.context.recent_changes.before(self.call) else { return self.check_all().await };
        let result = self.wait_until_passed(change).await;
        if !matches!(result, Err(Miss::Cancelled)) {
            self.context.recent_changes.note_checked(self.call);
        }
        result
    }

    /// Repeats the checks until they pass, or until the time of the call is over.
    async fn wait_until_passed(&self, change: &str) -> Result<(), Miss> {
        let (began, mut pause, mut last) = (Instant::now(), PAUSES[0], None);
        loop {
            let words = match self.check_all().await {
                Err(Miss::Failed(words)) => words,
                other => return other,
            };
            // The end of the time may have cut this attempt short, and then the one before says more.
            let words = last.take().filter(|_| self.limits.rest().is_zero()).unwrap_or(words);
            if self.limits.rest() <= pause {
                return Err(Miss::Failed(format!("{words}, still {} s after the {change}", began.elapsed().as_secs())));
            }
            tokio::select! {
                () = sleep(pause) => {}
                end = self.limits.reached() => if end == CallEnd::Cancelled { return Err(Miss::Cancelled) },
            }
            (pause, last) = ((pause * 2).min(PAUSES[1]), Some(words));
        }
    }

    /// A check that is new or can't be made doesn't keep the others from finding a failure.
    async fn check_all(&self) -> Result<(), Miss> {
        let (new_checks, mut result) = (&self.context.new_checks, Ok(()));
        for (kind, value) in Vec::from_iter(self.configured()) {
            match self.check(kind, value).await {
                Ok(()) => new_checks.note_passed(self.call, value),
                Err(Miss::Failed(words)) if new_checks.has(self.call, value) => {
                    result =
                        result.and(Err(Miss::Impossible(format!("is the new check right? It has never passed, and {words}"))));
                }
                impossible @ Err(Miss::Impossible(_)) => result = result.and(impossible),
                failed => return failed,
            }
        }
        result
    }

    /// How long the next check may take.
    fn patience(&self) -> Duration {
        if self.call.interval_ms > 0 && !self.has_default_timeout {
            return self.limits.rest();
        }
        let of_monitors = self.call.parameters.get(HealthCheck::TIMEOUT).and_then(|ms| ms.parse().ok());
        of_monitors.map_or(Duration::ZERO, Duration::from_millis).max(USUAL_PATIENCE).min(self.limits.rest())
    }

    async fn check(&self, kind: HealthCheck, value: &str) -> Result<(), Miss> {
        if let Some(form) = kind.mistake_in(value) {
            return Err(Miss::Impossible(format!("the health check can't be made: {} has to be {form}", kind.setting())));
        }
        let time = self.patience();
        let (limits, lookup_time) = (self.limits.with_time(time), (time / 2).max(LEAST_LOOKUP_TIME));
        let (subject, answer) = match kind {
            HealthCheck::Port => (format!("of port {value}"), within(&limits, connect(value, lookup_time)).await),
            HealthCheck::Url => {
                (format!("of {}", http::shown(value)), within(&limits, http::ask(value, lookup_time, self.secrets)).await)
            }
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
        // On its input, other users can't see the command in the list of processes. The shell reads all of the braces before it runs
        // them, so the trap only fires for a syntax error.
        let program = Program {
            path: "/bin/sh".into(),
            arguments: Vec::new(),
            environment: variables,
            input: format!("trap 'exit 127' EXIT\n{{ trap - EXIT\n{command}\n}} </dev/null\n"),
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
                let miss = if NOT_RUN.contains(&exit_status) { Miss::Impossible } else { Miss::Failed };
                Ok(Err(miss(format!("exit status {exit_status}{words}"))))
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

async fn connect(value: &str, lookup_time: Duration) -> Result<(), Miss> {
    let address = HealthCheck::host_and_port(value).ok_or_else(|| Miss::Impossible("this is no port".to_owned()))?;
    open(address, lookup_time).await.map(drop)
}

async fn open((host, port): (&str, u16), lookup_time: Duration) -> Result<TcpStream, Miss> {
    // A name server that fails would otherwise take the service down on one node after the other.
    let addresses: Vec<SocketAddr> = match timeout(lookup_time, lookup_host((host, port))).await {
        Ok(Ok(found)) => found.collect(),
        Ok(Err(error)) => return Err(Miss::Impossible(format!("its host name can't be resolved: {error}"))),
        Err(_) => return Err(Miss::Impossible("its host name can't be resolved in time".to_owned())),
    };
    TcpStream::connect(addresses.as_slice()).await.map_err(|error| match rustix::io::Errno::from_io_error(&error) {
        // The daemon is short of files or memory, and the service may be well.
        Some(rustix::io::Errno::MFILE | rustix::io::Errno::NFILE | rustix::io::Errno::NOMEM) => {
            Miss::Impossible(error.to_string())
        }
        _ => Miss::Failed(error.to_string()),
    })
}
