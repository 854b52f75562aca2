//! Systemd units, through D-Bus.

pub(super) mod boot;
mod bus;
mod changes;
mod drop_in;
mod needs;
mod unit;

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use pengine_controller::core::{AgentCall, ExitKind};
use pengine_host::agents::unit_name;
use tokio::time::timeout;

use self::boot::BootGuard;
use self::bus::{Bus, NO_SUCH_UNIT};
use self::changes::UnitChanges;
use self::drop_in::DropIns;
pub(super) use self::needs::UnitNeeds;
use self::unit::{POLL_INTERVAL, Unit, not_installed};
use super::call_limits::CallLimits;
use super::outcome::{CallOutcome, ocf_status};

/// How long systemd may take to cancel a job.
const CANCEL_TIME: Duration = Duration::from_secs(2);

/// Calls for systemd units.
#[derive(Debug)]
pub(super) struct Systemd {
    bus: Bus,
    pub(super) boot: BootGuard,
    drop_ins: DropIns,
    changes: UnitChanges,
}

impl Systemd {
    /// The systemd on the bus with this address, or on the system's bus, and its folder for drop-in files.
    pub(super) fn new(bus: Option<String>, unit_additions: PathBuf) -> Self {
        Self {
            bus: Bus::new(bus),
            boot: BootGuard::default(),
            drop_ins: DropIns::new(unit_additions),
            changes: UnitChanges::default(),
        }
    }

    /// Waits until a unit has stopped or failed, and says how it ended.
    pub(super) async fn wait_until_inactive(&self, unit: &str) -> zbus::Result<ExitKind> {
        self.changes.wait_until_inactive(&self.bus, unit).await?;
        Unit::new(&self.bus, unit).exit_kind().await
    }

    pub(super) async fn is_active(&self, unit: &str) -> zbus::Result<bool> {
        Ok(self.bus.unit(unit).await?.active_state().await? == "active")
    }

    /// Runs a call. If the bus or systemd is away, it tries again until the timeout: a failed stop would get the node fenced.
    pub(super) async fn run(&self, call: &AgentCall, limits: &CallLimits) -> CallOutcome {
        let name = unit_name(&call.agent.name);
        loop {
            let mut unit = Unit::new(&self.bus, &name);
            let acted = tokio::select! {
                acted = self.act(call, &mut unit) => Ok(acted),
                end = limits.reached() => Err(end),
            };
            let error = match acted {
                Ok(Ok(outcome)) => return outcome,
                Ok(Err(error)) => error,
                Err(end) => {
                    self.cancel_job_of(&unit).await;
                    return CallOutcome { reason: unit.obstacle, ..CallOutcome::ended(end) };
                }
            };
            if !self.bus.recover_from(&error).await {
                return of_error(&name, call, &error);
            }
            if let Ok(end) = timeout(POLL_INTERVAL, limits.reached()).await {
                return CallOutcome { reason: format!("systemd can't be asked: {error}"), ..CallOutcome::ended(end) };
            }
        }
    }

    async fn act(&self, call: &AgentCall, unit: &mut Unit<'_>) -> zbus::Result<CallOutcome> {
        match call.action.as_str() {
            "monitor" | "status" => {
                let outcome = unit.monitor().await?;
                // The daemon manages every unit that it monitors, even if it didn't start it.
                if call.interval_ms > 0 && outcome.exit_status == ocf_status::FINE && !self.drop_ins.has(unit.name) {
                    self.drop_ins.add(&self.bus, unit.name).await?;
                }
                Ok(outcome)
            }
            "stop" => {
                let outcome = unit.stop().await?;
                if outcome.exit_status == ocf_status::FINE {
                    self.drop_ins.remove(&self.bus, unit.name).await;
                }
                Ok(outcome)
            }
            "start" | "reload" if !unit.exists().await? => Ok(not_installed(unit.name)),
            "start" => {
                self.drop_ins.add(&self.bus, unit.name).await?;
                unit.start().await
            }
            "reload" => unit.reload().await,
            action => Ok(CallOutcome::unimplemented(action)),
        }
    }

    /// Cancels a job that nobody waits for any more.
    async fn cancel_job_of(&self, unit: &Unit<'_>) {
        let Some(job) = &unit.job else { return };
        if let Ok(Err(error)) = timeout(CANCEL_TIME, self.bus.cancel(job)).await {
            tracing::debug!(%error, "a job of systemd's could not be cancelled");
        }
    }
}

/// The outcome if systemd can't be reached, or refuses.
fn of_error(unit: &str, call: &AgentCall, error: &zbus::Error) -> CallOutcome {
    match (bus::reply_name(error).unwrap_or_default().as_str(), error) {
        // A unit that systemd doesn't know isn't running.
        (NO_SUCH_UNIT, _) if call.action == "stop" => CallOutcome::exited(ocf_status::FINE, ""),
        (NO_SUCH_UNIT, _) => not_installed(unit),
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
