//! Calls alert agents. The cluster never waits for them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::ZonedDateTime;
use jiff::fmt::strtime;
use pengine::agent::{SecretNames, SecretValues};
use pengine_control::{AgentRequest, Lifetime, Request};
use pengine_controller::alerts::Alert;
use pengine_controller::core::{CallEnd, FAILED_ALERT};
use pengine_host::users::User;
use rustix::process::geteuid;
use tokio::sync::{Mutex, Semaphore};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tracing::warn;

use super::ExecutorSettings;
use super::call_limits::CallLimits;
use super::environment::{self, Environment};
use super::process::{Program, ProgramResult};
use crate::inbox::Inbox;

/// How many agents run at once for one recipient of an alert.
const MAX_AT_ONCE: usize = 8;
/// How many calls may wait for one recipient of an alert. Further ones are dropped.
const MAX_WAITING: usize = 1_000;
/// The variable with the recipient.
const RECIPIENT: &str = "CRM_alert_recipient";
/// How long the daemon waits at its end for agents that still run.
const LAST_WAIT: Duration = Duration::from_secs(5);
/// Agents run as the first of these users that exists, if the daemon is root. They need no rights in the cluster.
const USERS: [&str; 2] = ["hacluster", "nobody"];
/// How much output of a failed agent is logged, in bytes.
const MAX_LOGGED: usize = 1_000;

/// Runs alert agents.
#[derive(Debug)]
pub struct AlertRunner {
    common: Environment,
    grace: Duration,
    user: Option<User>,
    /// By alert and recipient, so that an agent that hangs delays no other one.
    queues: BTreeMap<(String, Option<String>), Queue>,
    sequence: u64,
    failures: Option<Arc<Failures>>,
}

/// The calls for one recipient of an alert.
#[derive(Debug)]
struct Queue {
    places: Arc<Semaphore>,
}

impl Queue {
    fn new() -> Self {
        Self { places: Arc::new(Semaphore::new(MAX_AT_ONCE)) }
    }

    /// Each call has one reference to the places while it waits or runs.
    fn open_calls(&self) -> usize {
        Arc::strong_count(&self.places) - 1
    }
}

/// Tells the cluster when an alert begins or ceases to fail, so that its status shows that.
#[derive(Debug)]
struct Failures {
    inbox: Inbox,
    /// The alerts whose last call has failed.
    failed: Mutex<BTreeSet<String>>,
}

impl Failures {
    async fn note(&self, alert: &str, failure: Option<String>) {
        let mut failed = self.failed.lock().await;
        let is_new = if failure.is_some() { failed.insert(alert.to_owned()) } else { failed.remove(alert) };
        if is_new {
            let (name, lifetime) = (format!("{FAILED_ALERT}{alert}"), Lifetime::Reboot);
            let update =
                AgentRequest::SetAttribute { name, value: failure, node: None, lifetime, private: true, dampening: None };
            self.inbox.request(Request::Agent(update)).await;
        }
    }
}

impl AlertRunner {
    /// Alert agents have the same search path and proxies as other agents, and find the daemon's tools.
    #[must_use]
    pub fn new(settings: &ExecutorSettings) -> Self {
        let user = geteuid().is_root().then(unprivileged);
        let common = environment::of_alerts(settings, user.as_ref().map_or(&settings.home, |user| &user.home));
        Self { common, grace: settings.grace, user, queues: BTreeMap::new(), sequence: 0, failures: None }
    }

    /// The same runner, which tells the cluster about failures.
    pub(crate) fn reporting_to(self, inbox: Inbox) -> Self {
        Self { failures: Some(Arc::new(Failures { inbox, failed: Mutex::default() })), ..self }
    }

    /// Calls an agent as soon as the limit allows it. Errors are logged.
    pub fn call(&mut self, alert: Alert) {
        self.start(alert);
    }

    /// The same for a caller that has to know whether the agent succeeds, or why not. None if the call is dropped.
    pub(crate) fn start(&mut self, alert: Alert) -> Option<JoinHandle<Result<(), String>>> {
        self.sequence += 1;
        let (program, limits) = (self.program(&alert, &ZonedDateTime::now()), Duration::from_millis(alert.timeout_ms.into()));
        self.queues.retain(|_, queue| queue.open_calls() > 0);
        let queue = self.queues.entry((alert.id.clone(), alert.variables.get(RECIPIENT).cloned())).or_insert_with(Queue::new);
        if queue.open_calls() >= MAX_AT_ONCE + MAX_WAITING {
            warn!(alert = alert.id, "an alert is dropped, because {MAX_WAITING} others are waiting for the same recipient");
            return None;
        }
        let (places, user, failures) = (Arc::clone(&queue.places), self.user.clone(), self.failures.clone());
        Some(tokio::spawn(async move {
            // Nobody closes the semaphore, so it always returns a place in the end.
            let place = places.acquire_owned().await;
            let secrets = SecretValues::of(&alert.variables, &SecretNames::default());
            let failure = failure(program.run_as(user.as_ref(), &CallLimits::time(limits)).await, limits, &secrets);
            let user = user.map_or_else(String::new, |user| format!(" (run as {})", user.name));
            let failure = failure.map(|failure| format!("{}{user}: {failure}", alert.path));
            if let Some(failure) = &failure {
                warn!(alert = alert.id, "{failure}");
            }
            drop(place);
            if let Some(failures) = failures {
                // The program's output is only in the log, because it may have secrets.
                let hint = failure.as_ref().map(|_| format!("the log of pengined says why {} failed", alert.path));
                failures.note(&alert.id, hint).await;
            }
            failure.map_or(Ok(()), Err)
        }))
    }

    /// Takes back the failures that the status shows, because these agents won't be called here again.
    pub(crate) async fn forget_failures(&self) {
        let Some(failures) = &self.failures else { return };
        let failed = failures.failed.lock().await.clone();
        for alert in failed {
            failures.note(&alert, None).await;
        }
    }

    fn program(&self, alert: &Alert, at: &ZonedDateTime) -> Program {
        let mut environment = self.common.clone();
        environment.extend(alert.variables.iter().map(|(name, value)| (name.clone(), value.into())));
        let time = [
            ("timestamp", timestamp(&alert.timestamp_format, at, &alert.id)),
            ("timestamp_epoch", at.timestamp().as_second().to_string()),
            ("timestamp_usec", (at.subsec_nanosecond() / 1000).to_string()),
            ("node_sequence", self.sequence.to_string()),
        ];
        for (name, value) in time {
            environment.insert(format!("CRM_notify_{name}"), value.clone().into());
            environment.insert(format!("CRM_alert_{name}"), value.into());
        }
        Program { path: alert.path.clone().into(), arguments: Vec::new(), environment, input: String::new(), grace: self.grace }
    }

    /// Waits a moment for agents that still run. After that they are left running.
    pub async fn close(self) {
        let all = u32::try_from(MAX_AT_ONCE).unwrap_or(u32::MAX);
        // The semaphore is fair, so all places are free only when nobody waits.
        let ended = async {
            for queue in self.queues.values() {
                drop(queue.places.acquire_many(all).await);
            }
        };
        if timeout(LAST_WAIT, ended).await.is_err() {
            warn!(
                "{} alert agents have not ended, and are not waited for",
                self.queues.values().map(Queue::open_calls).sum::<usize>()
            );
        }
    }
}

/// Alert agents must not run as root, even if no user can be looked up.
fn unprivileged() -> User {
    for name in USERS {
        match User::named(name) {
            Ok(Some(user)) => return user,
            Ok(None) => {}
            Err(error) => warn!("alert agents don't run as {name}, because that user can't be looked up: {error}"),
        }
    }
    User::nobody()
}

/// The time in the format of an agent. If the format can't be used, the seconds since the epoch.
fn timestamp(format: &str, at: &ZonedDateTime, alert: &str) -> String {
    strtime::format(format, at).unwrap_or_else(|error| {
        warn!(alert, "the timestamp-format '{format}' can't be used: {error}");
        at.timestamp().as_second().to_string()
    })
}

/// Why a call failed. None if it succeeded.
fn failure(result: ProgramResult, limit: Duration, secrets: &SecretValues) -> Option<String> {
    let (what, output) = match result {
        ProgramResult::Exited(0, _) => return None,
        ProgramResult::Exited(status, output) => (format!("failed with exit status {status}"), output),
        ProgramResult::Killed(signal, output) => (format!("died of signal {signal}"), output),
        ProgramResult::Ended(CallEnd::TimedOut, output, _) => (format!("took longer than {limit:?}, and was ended"), output),
        ProgramResult::Ended(_, output, _) => ("was ended".to_owned(), output),
        ProgramResult::NotFound(reason) | ProgramResult::Forbidden(reason) | ProgramResult::Refused(reason) => {
            return Some(reason);
        }
    };
    let said = output.end(MAX_LOGGED, secrets);
    Some(if said.trim().is_empty() { what } else { format!("{what}; it had said: {}", said.trim()) })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn times_are_told_as_date_would() {
        let at: ZonedDateTime = "2026-03-04T05:06:07.012345678+00:00[UTC]".parse().unwrap();
        for (format, told) in [
            ("%H:%M:%S.%06N", "05:06:07.012345"),
            ("%Y-%m-%d,%H:%M:%S.%01N", "2026-03-04,05:06:07.0"),
            ("%N", "012345678"),
            ("%3N", "012"),
            ("%D %H:%M", "03/04/26 05:06"),
            ("%s", "1772600767"),
            ("%!", "1772600767"),
        ] {
            assert_eq!(timestamp(format, &at, "test"), told, "{format}");
        }
    }
}
