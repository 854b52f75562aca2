//! Drop-in files for the systemd units that the daemon manages (EXEC-29). With them systemd doesn't restart a unit, because the
//! daemon does that. A shutdown ends the daemon before the unit, so that the daemon stops it. The files are gone after a reboot.

use std::path::PathBuf;
use std::{fs, io};

use pengine_host::files::{Durability, NewFile};
use tracing::warn;

use super::bus::Bus;

/// The unit of the daemon itself.
pub(super) const DAEMON_UNIT: &str = "pengined.service";
/// Its unit on a remote node.
pub(super) const REMOTE_DAEMON_UNIT: &str = "pengine-remoted.service";
/// It stops after the daemon, and stays active when the daemon restarts. So no job of a unit holds that restart up.
const UNITS_TARGET: &str = "pengined-units.target";
/// The name of the drop-in file. Systemd reads such files by their names, and the last one wins.
const NAME: &str = "zz-pengined.conf";
/// The name that earlier versions gave it.
const OLD_NAME: &str = "50-pengined.conf";

/// Drop-in files in systemd's folder of units that last until the next boot.
#[derive(Debug)]
pub(super) struct DropIns {
    folder: PathBuf,
}

impl DropIns {
    pub(super) fn new(folder: PathBuf) -> Self {
        Self { folder }
    }

    pub(super) fn has(&self, unit: &str) -> bool {
        self.of(unit).join(NAME).exists()
    }

    /// Adds the drop-in file of a unit, and makes sure that systemd has read the present files of that unit.
    pub(super) async fn add(&self, bus: &Bus, name: &str) -> zbus::Result<()> {
        if !self.has(name) {
            let written = self.write(name, &text(name, successor(bus, name).await?));
            written.unwrap_or_else(|error| warn!("systemd doesn't know who manages {name}, and may restart or stop it: {error}"));
        }
        // Systemd reads the files of an unused unit whenever it is asked about it. So most starts need no reload.
        let unit = bus.unit(name).await?;
        let is_known = unit.drop_in_paths().await?.iter().any(|path| path.ends_with(NAME));
        // No reload helps if the file could not be written, and each monitor would ask for another one.
        if (!is_known && self.has(name)) || unit.need_daemon_reload().await? { bus.reload().await } else { Ok(()) }
    }

    /// Removes the drop-in file of a unit that has stopped. That stop has succeeded whatever happens here.
    pub(super) async fn remove(&self, bus: &Bus, name: &str) {
        let folder = self.of(name);
        let removed = [NAME, OLD_NAME].map(|file| match fs::remove_file(folder.join(file)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                warn!("{} can't be removed, so systemd won't restart {name}: {error}", folder.join(file).display());
                false
            }
            result => result.is_ok(),
        });
        // The folder may have files of others.
        let _ = fs::remove_dir(folder);
        let tell = async { if bus.unit(name).await?.need_daemon_reload().await? { bus.reload().await } else { Ok(()) } };
        if removed.contains(&true)
            && let Err(error) = tell.await
        {
            warn!("systemd still takes {name} for a unit of the cluster, until 'systemctl daemon-reload': {error}");
        }
    }

    fn write(&self, unit: &str, text: &str) -> io::Result<()> {
        let folder = self.of(unit);
        fs::create_dir_all(&folder)?;
        // There may be none.
        let _ = fs::remove_file(folder.join(OLD_NAME));
        // A full disk must not leave an empty file, which would never be written again.
        NewFile::with_mode(&folder.join(NAME), 0o644)?.write_parts(&[text.as_bytes()], Durability::Visible)
    }

    fn of(&self, unit: &str) -> PathBuf {
        self.folder.join(format!("{unit}.d"))
    }
}

/// The unit that must stop before this one at a shutdown. None if that would make a circle.
async fn successor(bus: &Bus, name: &str) -> zbus::Result<Option<&'static str>> {
    if bus.unit(name).await?.after().await?.iter().any(|earlier| earlier == DAEMON_UNIT) {
        warn!(
            "{name} has After={DAEMON_UNIT}, so at a shutdown systemd stops it outside the cluster's control; remove that line"
        );
        return Ok(None);
    }
    // An installation by hand may lack the target.
    let has_target = bus.unit(UNITS_TARGET).await?.active_state().await? == "active";
    Ok(Some(if has_target { UNITS_TARGET } else { DAEMON_UNIT }))
}

/// The text of the file. Units stop in the reverse order of their start.
fn text(unit: &str, successor: Option<&str>) -> String {
    let order = successor.map_or_else(String::new, |successor| format!("Before={successor}\n"));
    let restart = if unit.ends_with(".service") { "\n[Service]\nRestart=no\nRestartForceExitStatus=\n" } else { "" };
    format!("# pengined manages this unit, and removes this file when it has stopped it.\n[Unit]\n{order}{restart}")
}
