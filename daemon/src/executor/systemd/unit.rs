//! Starts, stops and monitors one unit. The end of systemd's job proves little, so the unit's state decides (EXEC-27).

use std::collections::BTreeSet;
use std::io;
use std::time::Duration;

use futures_lite::StreamExt as _;
use pengine_controller::core::ExitKind;
use tokio::time::{Instant, sleep, timeout_at};
use zbus::OwnedObjectPath;

use super::super::outcome::{CallOutcome, ocf_status};
use super::super::process_info::REQUESTS;
use super::bus::{Bus, NO_SUCH_UNIT, UnitProxy};
use super::drop_in::{DAEMON_UNIT, REMOTE_DAEMON_UNIT};

/// How often to check a unit that is starting or stopping.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// How long a service must live that doesn't tell systemd when it is ready.
const TRIAL_TIME: Duration = Duration::from_secs(1);
/// How often to ask whether a job is still there. The signal of its end gets lost if systemd restarts.
const JOB_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum JobKind {
    Start,
    Stop,
    Reload,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Active,
    Inactive,
    Failed,
}

/// A unit during one call.
#[derive(Debug)]
pub(super) struct Unit<'a> {
    bus: &'a Bus,
    pub(super) name: &'a str,
    /// The job that is running.
    pub(super) job: Option<OwnedObjectPath>,
    /// What the call waits for, in case it times out.
    pub(super) obstacle: String,
}

impl<'a> Unit<'a> {
    pub(super) fn new(bus: &'a Bus, name: &'a str) -> Self {
        Self { bus, name, job: None, obstacle: String::new() }
    }

    pub(super) async fn exists(&self) -> zbus::Result<bool> {
        Ok(self.bus.unit(self.name).await?.load_state().await? != "not-found")
    }

    pub(super) async fn monitor(&self) -> zbus::Result<CallOutcome> {
        let unit = self.bus.unit(self.name).await?;
        let state = settled_state(&unit).await?;
        if state == State::Active {
            return Ok(CallOutcome::exited(ocf_status::FINE, ""));
        }
        if let Some(left) = self.left_processes(self.name, &unit).await? {
            return Ok(CallOutcome::exited(ocf_status::FAILED, left));
        }
        Ok(match state {
            _ if !self.exists().await? => not_installed(self.name),
            State::Failed => CallOutcome::exited(ocf_status::NOT_RUNNING, self.failure(&self.end_of(&unit).await?)),
            _ => CallOutcome::exited(ocf_status::NOT_RUNNING, ""),
        })
    }

    /// How a unit has ended that was inactive a moment ago.
    pub(super) async fn exit_kind(&self) -> zbus::Result<ExitKind> {
        let unit = self.bus.unit(self.name).await?;
        // A unit with a job is being restarted, however its processes took that.
        if unit.active_state().await? != "failed" || unit.job().await?.0 != 0 {
            return Ok(ExitKind::Clean);
        }
        let Some(service) = Bus::service(self.name, &unit).await? else { return Ok(ExitKind::Unknown) };
        Ok(kind_of_failure(&service.end().await?, service.exec_main_code().await?, service.exec_main_status().await?))
    }

    pub(super) async fn start(&mut self) -> zbus::Result<CallOutcome> {
        let unit = self.bus.unit(self.name).await?;
        if let Some(result) = self.run_job(JobKind::Start, &unit).await?.filter(|result| result != "done") {
            return Ok(CallOutcome::exited(ocf_status::FAILED, self.failure(&result)));
        }
        let service = Bus::service(self.name, &unit).await?;
        if let Some(service) = service
            && matches!(service.kind().await?.as_str(), "simple" | "exec" | "idle")
        {
            sleep(TRIAL_TIME).await;
        }
        let reason = match settled_state(&unit).await? {
            State::Active => return Ok(CallOutcome::exited(ocf_status::FINE, "")),
            State::Failed => self.failure(&self.end_of(&unit).await?),
            State::Inactive => self.failure("it has ended at once, or one of its conditions is false"),
        };
        Ok(CallOutcome::exited(ocf_status::FAILED, reason))
    }

    /// Succeeds when the unit and its parts have no process left, also if a command of the unit has failed.
    pub(super) async fn stop(&mut self) -> zbus::Result<CallOutcome> {
        let unit = self.bus.unit(self.name).await?;
        let result = self.run_job(JobKind::Stop, &unit).await?;
        if settled_state(&unit).await? == State::Active {
            return Ok(CallOutcome::exited(ocf_status::FAILED, self.failure(result.as_deref().unwrap_or("it is still active"))));
        }
        let (mut open, mut seen) = (vec![self.name.to_owned()], BTreeSet::new());
        while let Some(name) = open.pop() {
            let part = self.bus.unit(&name).await?;
            open.extend(part.consists_of().await?.into_iter().filter(|part| seen.insert(part.clone())));
            self.wait_until_gone(&name, &part).await?;
        }
        Ok(CallOutcome::exited(ocf_status::FINE, ""))
    }

    pub(super) async fn reload(&mut self) -> zbus::Result<CallOutcome> {
        let unit = self.bus.unit(self.name).await?;
        match self.run_job(JobKind::Reload, &unit).await?.filter(|result| result != "done") {
            Some(result) => Ok(CallOutcome::exited(ocf_status::FAILED, self.failure(&result))),
            None => self.monitor().await,
        }
    }

    async fn wait_until_gone(&mut self, name: &str, unit: &UnitProxy<'static>) -> zbus::Result<()> {
        loop {
            self.obstacle = format!("{name} has not stopped");
            if settled_state(unit).await? != State::Active {
                let Some(left) = self.left_processes(name, unit).await? else { return Ok(()) };
                self.obstacle = left;
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Says which processes have outlived a service. Some services leave theirs on purpose, such as the jobs of cron.
    async fn left_processes(&self, name: &str, unit: &UnitProxy<'static>) -> zbus::Result<Option<String>> {
        let Some(service) = Bus::service(name, unit).await? else { return Ok(None) };
        if matches!(service.kill_mode().await?.as_str(), "process" | "none") && service.end().await? != "timeout" {
            return Ok(None);
        }
        let processes = match self.bus.manager().await?.get_unit_processes(name).await {
            // Systemd forgets a unit that has nothing left.
            Err(zbus::Error::MethodError(error, ..)) if error.as_str() == NO_SUCH_UNIT => return Ok(None),
            processes => processes?,
        };
        let numbers: Vec<String> = processes.iter().map(|(_, number, _)| number.to_string()).collect();
        Ok((!numbers.is_empty()).then(|| format!("{name} has ended, but these processes of it live on: {}", numbers.join(", "))))
    }

    /// Runs a job to its end. Returns its result, unless that got lost.
    async fn run_job(&mut self, kind: JobKind, unit: &UnitProxy<'static>) -> zbus::Result<Option<String>> {
        let manager = self.bus.manager().await?;
        // Systemd sends signals only to subscribers, and refuses to subscribe twice.
        let _ = manager.subscribe().await;
        let mut removed_jobs = manager.receive_job_removed().await?;
        let job = match kind {
            JobKind::Start => manager.start_unit(self.name, "replace").await?,
            JobKind::Stop => manager.stop_unit(self.name, "replace").await?,
            JobKind::Reload => manager.reload_unit(self.name, "replace").await?,
        };
        self.job = Some(job.clone());
        // When systemd is ending the daemon, it would stop the unit only after that. This continues the same job at once.
        let has_job = async |unit| Ok::<_, zbus::Error>(self.bus.unit(unit).await?.job().await?.0 != 0);
        if kind == JobKind::Stop && (has_job(DAEMON_UNIT).await? || has_job(REMOTE_DAEMON_UNIT).await?) {
            manager.stop_unit(self.name, "ignore-dependencies").await?;
        }
        let mut is_gone = false;
        // The signals of other jobs must not put the check off.
        let mut next_check = Instant::now() + JOB_INTERVAL;
        let result = loop {
            match timeout_at(next_check, removed_jobs.next()).await {
                Ok(Some(removed)) if removed.args()?.job == job => break Some(removed.args()?.result),
                Ok(Some(_)) => {}
                Ok(None) => return Err(zbus::Error::InputOutput(io::Error::from(io::ErrorKind::BrokenPipe).into())),
                // The signal may be on its way when the job is first missed.
                Err(_) if is_gone => break None,
                Err(_) => {
                    is_gone = unit.job().await?.1 != job;
                    next_check = Instant::now() + JOB_INTERVAL;
                }
            }
        };
        self.job = None;
        Ok(result)
    }

    async fn end_of(&self, unit: &UnitProxy<'static>) -> zbus::Result<String> {
        match Bus::service(self.name, unit).await? {
            Some(service) => service.end().await,
            None => unit.sub_state().await,
        }
    }

    fn failure(&self, how: &str) -> String {
        format!("{0} failed ({how}); 'journalctl --unit={0}' tells more", self.name)
    }
}

/// The result of a unit also tells of a killed `ExecStop=`, and of any process that ran out of memory. So the main one is checked, too.
fn kind_of_failure(result: &str, main_code: i32, main_status: i32) -> ExitKind {
    const KILLED: i32 = 2;
    const DUMPED: i32 = 3;
    let has_died = matches!(main_code, KILLED | DUMPED) && REQUESTS.iter().all(|signal| signal.as_raw() != main_status);
    match result {
        "signal" | "core-dump" | "oom-kill" | "watchdog" if has_died => ExitKind::Crash,
        // Many servers exit with an error status when they are stopped on purpose.
        _ => ExitKind::Unknown,
    }
}

/// Waits until a unit is neither starting nor stopping (EXEC-28).
async fn settled_state(unit: &UnitProxy<'static>) -> zbus::Result<State> {
    loop {
        match unit.active_state().await?.as_str() {
            "active" | "reloading" | "refreshing" => return Ok(State::Active),
            "failed" => return Ok(State::Failed),
            "inactive" | "maintenance" => return Ok(State::Inactive),
            // Newer versions of systemd add states, and an unknown one doesn't prove that the unit has stopped.
            _ => sleep(POLL_INTERVAL).await,
        }
    }
}

pub(super) fn not_installed(unit: &str) -> CallOutcome {
    CallOutcome::not_installed(format!("there is no unit {unit}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// EXEC-33: a unit has crashed only if its main process has.
    #[test]
    fn a_killed_helper_of_a_unit_is_no_crash() {
        assert_eq!([kind_of_failure("signal", 2, 9), kind_of_failure("core-dump", 3, 11)], [ExitKind::Crash; 2]);
        for (result, code, status) in [("signal", 1, 0), ("oom-kill", 2, 15), ("timeout", 2, 9), ("exit-code", 1, 9)] {
            assert_eq!(kind_of_failure(result, code, status), ExitKind::Unknown, "{result}");
        }
    }
}
