//! Systemd units, through D-Bus.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_lite::StreamExt as _;
use pengine_host::agents::unit_name;
use tokio::sync::Mutex;
use tokio::time::{sleep, timeout};
use zbus::connection::Builder;
use zbus::proxy::CacheProperties;
use zbus::zvariant::OwnedObjectPath;
use zbus::{Connection, DBusError as _};

use super::call_limits::CallLimits;
use super::drop_in::{DAEMON_UNIT, DropIns};
use super::outcome::{CallOutcome, ocf_status};
use crate::core::AgentCall;

/// How often to check a unit that is starting or stopping.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// How long systemd may take to cancel a job.
const CANCEL_TIME: Duration = Duration::from_secs(2);
/// This folder exists if systemd manages the machine.
const BOOTED: &str = "/run/systemd/system";
/// The errors of the bus while it restarts, or while systemd hasn't connected to it again.
const ABSENCES: [&str; 7] = ["ServiceUnknown", "NameHasNoOwner", "NoReply", "Disconnected", "Timeout", "TimedOut", "Spawn."];
#[zbus::proxy(
    interface = "org.freedesktop.systemd1.Manager",
    default_service = "org.freedesktop.systemd1",
    default_path = "/org/freedesktop/systemd1",
    gen_blocking = false
)]
trait Manager {
    fn subscribe(&self) -> zbus::Result<()>;
    fn load_unit(&self, name: &str) -> zbus::Result<OwnedObjectPath>;
    fn start_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn stop_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn reload_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn reload(&self) -> zbus::Result<()>;

    #[zbus(signal)]
    fn job_removed(&self, id: u32, job: OwnedObjectPath, unit: String, result: String) -> zbus::Result<()>;
}

#[zbus::proxy(interface = "org.freedesktop.systemd1.Unit", default_service = "org.freedesktop.systemd1", gen_blocking = false)]
trait Unit {
    #[zbus(property)]
    fn load_state(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn active_state(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn sub_state(&self) -> zbus::Result<String>;
    /// Whether its file has changed since it was read.
    #[zbus(property)]
    fn need_daemon_reload(&self) -> zbus::Result<bool>;
    /// The number and the path of the unit's job. The number is 0 if there is none.
    #[zbus(property)]
    fn job(&self) -> zbus::Result<(u32, OwnedObjectPath)>;
}

#[zbus::proxy(interface = "org.freedesktop.systemd1.Job", default_service = "org.freedesktop.systemd1", gen_blocking = false)]
trait Job {
    fn cancel(&self) -> zbus::Result<()>;
}

/// The job that is running, if there is one.
type CurrentJob = OnceLock<OwnedObjectPath>;

/// The connection to systemd.
#[derive(Debug)]
pub(super) struct Systemd {
    bus: Option<String>,
    /// Opened when it is needed, and again after it broke.
    connection: Mutex<Option<Connection>>,
    /// Systemd is known to exist, so it is worth waiting for.
    exists: AtomicBool,
    drop_ins: DropIns,
}

impl Systemd {
    /// The systemd on the bus with this address, or on the system's bus, and its folder for drop-in files.
    pub(super) fn new(bus: Option<String>, unit_additions: PathBuf) -> Self {
        let exists = AtomicBool::new(bus.is_none() && Path::new(BOOTED).is_dir());
        Self { bus, connection: Mutex::new(None), exists, drop_ins: DropIns::new(unit_additions) }
    }

    /// Runs a call. If the bus or systemd is away, it tries again until the timeout: a failed stop would get the node fenced.
    pub(super) async fn run(&self, call: &AgentCall, limits: &CallLimits) -> CallOutcome {
        let unit = unit_name(&call.agent.name);
        loop {
            let job = CurrentJob::new();
            let error = tokio::select! {
                acted = self.act(call, &unit, &job) => match acted {
                    Ok(outcome) => return outcome,
                    Err(error) => error,
                },
                end = limits.reached() => {
                    self.cancel(&job).await;
                    return CallOutcome::ended(end);
                }
            };
            self.drop_connection(&error).await;
            if !(is_absence(&error) && self.exists.load(Ordering::Relaxed)) {
                return of_error(&unit, call, &error);
            }
            if let Ok(end) = timeout(POLL_INTERVAL, limits.reached()).await {
                return CallOutcome { reason: format!("systemd can't be asked: {error}"), ..CallOutcome::ended(end) };
            }
        }
    }

    async fn act(&self, call: &AgentCall, unit: &str, job: &CurrentJob) -> zbus::Result<CallOutcome> {
        match call.action.as_str() {
            "monitor" | "status" => {
                let outcome = self.monitor(unit).await?;
                // The daemon manages every unit that it monitors, even if it didn't start it.
                if call.interval_ms > 0 && outcome.exit_status == ocf_status::FINE {
                    self.reload_if_changed(unit, self.drop_ins.add(unit)).await;
                }
                Ok(outcome)
            }
            "stop" => {
                let outcome = self.change("stop", unit, job).await?;
                if outcome.exit_status == ocf_status::FINE {
                    self.reload_if_changed(unit, self.drop_ins.remove(unit)).await;
                }
                Ok(outcome)
            }
            "start" | "reload" => self.change(&call.action, unit, job).await,
            action => Ok(CallOutcome::unimplemented(action)),
        }
    }

    /// Waits until a unit is neither starting nor stopping, and returns its state.
    async fn monitor(&self, unit: &str) -> zbus::Result<CallOutcome> {
        loop {
            let (_, proxy) = self.open(unit).await?;
            let state = proxy.active_state().await?;
            return Ok(match state.as_str() {
                "active" | "reloading" | "refreshing" => CallOutcome::exited(ocf_status::FINE, ""),
                "activating" | "deactivating" => {
                    sleep(POLL_INTERVAL).await;
                    continue;
                }
                _ if proxy.load_state().await? == "not-found" => not_installed(unit),
                "failed" => CallOutcome::exited(ocf_status::NOT_RUNNING, failed(unit, &proxy.sub_state().await?)),
                _ => CallOutcome::exited(ocf_status::NOT_RUNNING, ""),
            });
        }
    }

    /// Starts, stops or reloads a unit, and waits for the result.
    async fn change(&self, action: &str, unit: &str, job: &CurrentJob) -> zbus::Result<CallOutcome> {
        let (manager, proxy) = self.open(unit).await?;
        if action != "stop" && proxy.load_state().await? == "not-found" {
            return Ok(not_installed(unit));
        }
        if action == "start" {
            self.reload_if_changed(unit, self.drop_ins.add(unit)).await;
            // Otherwise systemd would start an old version of the unit.
            if proxy.need_daemon_reload().await? {
                manager.reload().await?;
            }
        }
        // Systemd sends signals only to subscribers, and refuses to subscribe twice.
        let _ = manager.subscribe().await;
        let mut removed_jobs = manager.receive_job_removed().await?;
        let begun = match action {
            "start" => manager.start_unit(unit, "replace").await?,
            "stop" => self.stop(&manager, unit).await?,
            _ => manager.reload_unit(unit, "replace").await?,
        };
        let begun = job.get_or_init(|| begun);
        while let Some(removed) = removed_jobs.next().await {
            let removed = removed.args()?;
            if removed.job == *begun {
                return match removed.result.as_str() {
                    "done" if action == "start" && proxy.active_state().await? == "failed" => {
                        Ok(CallOutcome::exited(ocf_status::FAILED, failed(unit, &proxy.sub_state().await?)))
                    }
                    "done" => Ok(CallOutcome::exited(ocf_status::FINE, "")),
                    result => Ok(CallOutcome::exited(ocf_status::FAILED, failed(unit, result))),
                };
            }
        }
        Err(zbus::Error::InputOutput(io::Error::from(io::ErrorKind::BrokenPipe).into()))
    }

    /// Starts to stop a unit. When systemd is ending the daemon, it would stop the unit only after that, but the daemon waits
    /// for the unit.
    async fn stop(&self, manager: &ManagerProxy<'_>, unit: &str) -> zbus::Result<OwnedObjectPath> {
        let job = manager.stop_unit(unit, "replace").await?;
        let (ours, _) = self.open(DAEMON_UNIT).await?.1.job().await?;
        if ours != 0 {
            // This continues the same job at once.
            manager.stop_unit(unit, "ignore-dependencies").await?;
        }
        Ok(job)
    }

    /// Makes systemd read its files again if a drop-in file has changed.
    async fn reload_if_changed(&self, unit: &str, is_news: io::Result<bool>) {
        let told = match is_news {
            Ok(true) => async { self.manager().await?.reload().await }.await.map_err(|error| error.to_string()),
            Ok(false) => Ok(()),
            Err(error) => Err(error.to_string()),
        };
        if let Err(error) = told {
            tracing::warn!("systemd doesn't know who manages {unit}, and may restart or stop it by itself: {error}");
        }
    }

    async fn manager(&self) -> zbus::Result<ManagerProxy<'static>> {
        ManagerProxy::builder(&self.connection().await?).cache_properties(CacheProperties::No).build().await
    }

    /// Finds a unit. Systemd knows a unit of any name, even without a file.
    async fn open(&self, unit: &str) -> zbus::Result<(ManagerProxy<'static>, UnitProxy<'static>)> {
        let manager = self.manager().await?;
        let path = manager.load_unit(unit).await?;
        self.exists.store(true, Ordering::Relaxed);
        let unit =
            UnitProxy::builder(manager.inner().connection()).path(path)?.cache_properties(CacheProperties::No).build().await?;
        Ok((manager, unit))
    }

    async fn connection(&self) -> zbus::Result<Connection> {
        let mut connection = self.connection.lock().await;
        if let Some(connection) = connection.as_ref() {
            return Ok(connection.clone());
        }
        let builder = self.bus.as_deref().map_or_else(Builder::system, Builder::address)?;
        Ok(connection.insert(builder.build().await?).clone())
    }

    /// Closes the connection if an error may have come from it. The next try opens a new one.
    async fn drop_connection(&self, error: &zbus::Error) {
        if is_absence(error) || !matches!(error, zbus::Error::MethodError(..) | zbus::Error::FDO(_)) {
            *self.connection.lock().await = None;
        }
    }

    /// Cancels a job that nobody waits for any more.
    async fn cancel(&self, job: &CurrentJob) {
        let Some(path) = job.get() else { return };
        let cancel = async {
            let connection = self.connection().await?;
            JobProxy::builder(&connection).path(path)?.cache_properties(CacheProperties::No).build().await?.cancel().await
        };
        if let Ok(Err(error)) = timeout(CANCEL_TIME, cancel).await {
            tracing::debug!(%error, "a job of systemd's could not be cancelled");
        }
    }
}

fn not_installed(unit: &str) -> CallOutcome {
    CallOutcome::not_installed(format!("there is no unit {unit}"))
}

fn failed(unit: &str, how: &str) -> String {
    format!("{unit} failed ({how}); 'journalctl --unit={unit}' tells more")
}

/// Whether an error says that the bus or systemd is away, not that systemd refuses.
fn is_absence(error: &zbus::Error) -> bool {
    let is_listed = |name: &str| {
        name.strip_prefix("org.freedesktop.DBus.Error.")
            .is_some_and(|name| ABSENCES.iter().any(|absence| name.starts_with(absence)))
    };
    match error {
        zbus::Error::MethodError(name, ..) => is_listed(name),
        // Errors of properties come in this form.
        zbus::Error::FDO(error) => match &**error {
            zbus::fdo::Error::ZBus(cause) => is_absence(cause),
            error => is_listed(&error.name()),
        },
        zbus::Error::InputOutput(_) | zbus::Error::Connection(..) | zbus::Error::Handshake(_) => true,
        _ => false,
    }
}

/// The outcome if systemd can't be reached, or refuses.
fn of_error(unit: &str, call: &AgentCall, error: &zbus::Error) -> CallOutcome {
    let name = match error {
        zbus::Error::MethodError(name, ..) => name.as_str(),
        _ => "",
    };
    match (name, error) {
        // A unit that systemd doesn't know isn't running.
        ("org.freedesktop.systemd1.NoSuchUnit", _) if call.action == "stop" => CallOutcome::exited(ocf_status::FINE, ""),
        ("org.freedesktop.systemd1.NoSuchUnit", _) => not_installed(unit),
        // A bus without systemd may still have a file that says how to start it.
        ("org.freedesktop.DBus.Error.ServiceUnknown", _) => CallOutcome::not_installed("there is no systemd on the bus"),
        (name, _) if name.starts_with("org.freedesktop.DBus.Error.Spawn.") => {
            CallOutcome::not_installed("there is no systemd on the bus")
        }
        ("", zbus::Error::Connection(cause, _)) if cause.kind() == io::ErrorKind::NotFound => {
            CallOutcome::not_installed(format!("there is no bus to reach systemd on: {error}"))
        }
        ("", error) => CallOutcome::error(format!("systemd can't be asked: {error}")),
        (_, error) => CallOutcome::exited(ocf_status::FAILED, format!("systemd refuses to {} {unit}: {error}", call.action)),
    }
}

#[cfg(test)]
mod tests {
    use super::unit_name;

    /// EXEC-27: a name without a suffix means a service.
    #[test]
    fn names_of_units_are_completed() {
        assert_eq!(unit_name("nginx"), "nginx.service");
        assert_eq!(unit_name("getty@tty1"), "getty@tty1.service");
        assert_eq!(unit_name("srv-data.mount"), "srv-data.mount");
        assert_eq!(unit_name("php8.2-fpm"), "php8.2-fpm.service");
    }
}
