//! The connection to systemd, and what it offers.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::sync::Mutex;
use tokio::time::Instant;
use zbus::connection::Builder;
use zbus::proxy::CacheProperties;
use zbus::{Connection, DBusError as _, OwnedObjectPath, fdo};

/// This folder exists if systemd manages the machine.
const BOOTED: &str = "/run/systemd/system";
/// The errors of the bus while it restarts, or while systemd hasn't connected to it again.
const ABSENCES: [&str; 7] = ["ServiceUnknown", "NameHasNoOwner", "NoReply", "Disconnected", "Timeout", "TimedOut", "Spawn."];
/// The system bus allows each connection only so many open calls: see `max_replies_per_connection` in dbus-daemon(1).
const OVERLOAD: &str = "LimitsExceeded";
pub(super) const NO_SUCH_UNIT: &str = "org.freedesktop.systemd1.NoSuchUnit";

/// The program of a command, its arguments, and whether it may fail. The rest is about its last run.
type UnitCommand = (String, Vec<String>, bool, u64, u64, u64, u64, u32, i32, i32);

/// A reply that we give in the place of systemd.
#[derive(Debug, zbus::DBusError)]
#[zbus(prefix = "org.freedesktop.systemd1")]
enum Refusal {
    NoSuchUnit(String),
}

#[zbus::proxy(
    interface = "org.freedesktop.systemd1.Manager",
    default_service = "org.freedesktop.systemd1",
    default_path = "/org/freedesktop/systemd1"
)]
pub(super) trait Manager {
    fn subscribe(&self) -> zbus::Result<()>;
    fn load_unit(&self, name: &str) -> zbus::Result<OwnedObjectPath>;
    fn start_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn stop_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn reload_unit(&self, name: &str, mode: &str) -> zbus::Result<OwnedObjectPath>;
    fn reload(&self) -> zbus::Result<()>;
    fn get_unit_file_state(&self, name: &str) -> zbus::Result<String>;
    /// Returns the kind, the path and the target of each link that has changed.
    fn disable_unit_files(&self, names: &[&str], until_reboot: bool) -> zbus::Result<Vec<(String, String, String)>>;
    /// The control group, the number and the command line of each process.
    fn get_unit_processes(&self, name: &str) -> zbus::Result<Vec<(String, u32, String)>>;

    #[zbus(signal)]
    fn job_removed(&self, id: u32, job: OwnedObjectPath, unit: String, result: String) -> zbus::Result<()>;
}

#[zbus::proxy(interface = "org.freedesktop.systemd1.Unit", default_service = "org.freedesktop.systemd1")]
pub(super) trait Unit {
    #[zbus(property)]
    fn load_state(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn active_state(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn sub_state(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn drop_in_paths(&self) -> zbus::Result<Vec<String>>;
    #[zbus(property)]
    fn after(&self) -> zbus::Result<Vec<String>>;
    #[zbus(property)]
    fn requires(&self) -> zbus::Result<Vec<String>>;
    #[zbus(property)]
    fn wants(&self) -> zbus::Result<Vec<String>>;
    /// The units that are `PartOf=` this one.
    #[zbus(property)]
    fn consists_of(&self) -> zbus::Result<Vec<String>>;
    /// Whether its file has changed since it was read.
    #[zbus(property)]
    fn need_daemon_reload(&self) -> zbus::Result<bool>;
    /// The number and the path of the unit's job. The number is 0 if there is none.
    #[zbus(property)]
    fn job(&self) -> zbus::Result<(u32, OwnedObjectPath)>;
}

#[zbus::proxy(interface = "org.freedesktop.systemd1.Job", default_service = "org.freedesktop.systemd1")]
pub(super) trait Job {
    fn cancel(&self) -> zbus::Result<()>;
}

#[zbus::proxy(interface = "org.freedesktop.systemd1.Service", default_service = "org.freedesktop.systemd1")]
pub(super) trait Service {
    #[zbus(property, name = "Type")]
    fn kind(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn kill_mode(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn exec_start(&self) -> zbus::Result<Vec<UnitCommand>>;
    #[zbus(property)]
    fn exec_start_pre(&self) -> zbus::Result<Vec<UnitCommand>>;
    /// Each path, with whether it may be missing.
    #[zbus(property)]
    fn environment_files(&self) -> zbus::Result<Vec<(String, bool)>>;
    #[zbus(property)]
    fn root_directory(&self) -> zbus::Result<String>;
    #[zbus(property)]
    fn root_image(&self) -> zbus::Result<String>;
    /// Why it has ended last, such as `exit-code` or `timeout`.
    #[zbus(property, name = "Result")]
    fn end(&self) -> zbus::Result<String>;
    /// How its main process has ended, as a code of waitid(2).
    #[zbus(property)]
    fn exec_main_code(&self) -> zbus::Result<i32>;
    /// The exit status of that process, or the signal that has ended it.
    #[zbus(property)]
    fn exec_main_status(&self) -> zbus::Result<i32>;
}

/// A bus with systemd on it.
#[derive(Debug)]
pub(super) struct Bus {
    address: Option<String>,
    /// Opened when it is needed, and again after it broke.
    connection: Mutex<Option<Connection>>,
    /// Systemd is known to exist, so it is worth waiting for.
    exists: AtomicBool,
    /// When the last successful reload began.
    reloaded: Mutex<Option<Instant>>,
}

impl Bus {
    /// The bus with this address, or the system's.
    pub(super) fn new(address: Option<String>) -> Self {
        let exists = AtomicBool::new(address.is_none() && Path::new(BOOTED).is_dir());
        Self { address, connection: Mutex::new(None), exists, reloaded: Mutex::new(None) }
    }

    pub(super) async fn manager(&self) -> zbus::Result<ManagerProxy<'static>> {
        ManagerProxy::builder(&self.connection().await?).cache_properties(CacheProperties::No).build().await
    }

    /// Finds a unit. Systemd knows a unit of any valid name, even without a file.
    pub(super) async fn unit(&self, name: &str) -> zbus::Result<UnitProxy<'static>> {
        let manager = self.manager().await?;
        let path = match manager.load_unit(name).await {
            // Nothing can run under an invalid name, such as that of a template. A failed stop would get the node fenced.
            Err(zbus::Error::FDO(ref error)) if let fdo::Error::InvalidArgs(detail) = &**error => {
                return Err(zbus::Error::DBus(Arc::new(Refusal::NoSuchUnit(detail.clone()))));
            }
            path => path?,
        };
        self.exists.store(true, Ordering::Relaxed);
        UnitProxy::builder(manager.inner().connection()).path(path).cache_properties(CacheProperties::No).build().await
    }

    /// The same unit as a service, if it is one.
    pub(super) async fn service(name: &str, unit: &UnitProxy<'static>) -> zbus::Result<Option<ServiceProxy<'static>>> {
        if !name.ends_with(".service") {
            return Ok(None);
        }
        let service = ServiceProxy::builder(unit.inner().connection()).path(unit.inner().path().to_owned());
        service.cache_properties(CacheProperties::No).build().await.map(Some)
    }

    pub(super) async fn cancel(&self, job: &OwnedObjectPath) -> zbus::Result<()> {
        let connection = self.connection().await?;
        JobProxy::builder(&connection).path(job).cache_properties(CacheProperties::No).build().await?.cancel().await
    }

    /// Makes systemd read its files again. That takes long, so callers that wait at the same time share one reload.
    pub(super) async fn reload(&self) -> zbus::Result<()> {
        let asked = Instant::now();
        let mut reloaded = self.reloaded.lock().await;
        if reloaded.is_none_or(|began| began <= asked) {
            let began = Instant::now();
            self.manager().await?.reload().await?;
            *reloaded = Some(began);
        }
        Ok(())
    }

    async fn connection(&self) -> zbus::Result<Connection> {
        let mut connection = self.connection.lock().await;
        if let Some(connection) = connection.as_ref() {
            return Ok(connection.clone());
        }
        let builder = self.address.as_deref().map_or_else(Builder::system, Builder::address);
        Ok(connection.insert(builder.build().await?).clone())
    }

    /// Closes the connection if an error may have come from it. Returns whether another try may help.
    pub(super) async fn recover_from(&self, error: &zbus::Error) -> bool {
        if is_absence(error) || reply_name(error).is_none() {
            *self.connection.lock().await = None;
        }
        (is_absence(error) || is_overload(error)) && self.exists.load(Ordering::Relaxed)
    }
}

/// The name of the error with which the bus or systemd has replied. None if there was no reply.
pub(super) fn reply_name(error: &zbus::Error) -> Option<String> {
    match error {
        zbus::Error::MethodError(name, ..) => Some(name.to_string()),
        zbus::Error::DBus(error) => Some(error.name().to_string()),
        // The errors that the D-Bus specification names come in this form, and so do all errors of properties.
        zbus::Error::FDO(error) => match &**error {
            fdo::Error::ZBus(cause) => reply_name(cause),
            error => Some(error.name().to_string()),
        },
        _ => None,
    }
}

fn is_overload(error: &zbus::Error) -> bool {
    reply_name(error).is_some_and(|name| name.ends_with(OVERLOAD))
}

/// Whether an error says that the bus or systemd is away, not that systemd refuses.
fn is_absence(error: &zbus::Error) -> bool {
    let is_listed = |name: String| {
        name.strip_prefix("org.freedesktop.DBus.Error.")
            .is_some_and(|name| ABSENCES.iter().any(|absence| name.starts_with(absence)))
    };
    match error {
        zbus::Error::FDO(error) if let fdo::Error::ZBus(cause) = &**error => is_absence(cause),
        zbus::Error::InputOutput(_) | zbus::Error::Connection(..) | zbus::Error::Handshake(_) => true,
        _ => reply_name(error).is_some_and(is_listed),
    }
}
