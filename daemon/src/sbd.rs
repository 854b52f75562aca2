//! Finds out whether sbd runs on this machine, and what the cluster can expect of it (STON-14).

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::cib::parse_bool;

use crate::observability::watchdog_timeout_s;

const PID_FILE: &str = "run/sbd.pid";
/// Later files take precedence.
const SETTINGS: [&str; 2] = ["etc/default/sbd", "etc/sysconfig/sbd"];
const DEFAULT_TIMEOUT_S: u64 = 5;

/// What a running sbd does for the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sbd {
    /// It resets the node on a message. While it can read its disks, it keeps even an unhealthy node running.
    WithDisks,
    /// It resets an unhealthy node, by a watchdog with this timeout.
    Diskless { watchdog_ms: u64 },
    /// It has no disks, and doesn't ask about the node or has no watchdog.
    Useless,
}

impl Sbd {
    /// None if no sbd runs.
    pub(crate) fn find() -> io::Result<Option<Self>> {
        Self::find_below(Path::new("/"))
    }

    fn find_below(root: &Path) -> io::Result<Option<Self>> {
        let Some(pid) = read(&root.join(PID_FILE))?.and_then(|text| text.trim().parse::<u32>().ok()) else { return Ok(None) };
        let process = root.join(format!("proc/{pid}"));
        if read(&process.join("comm"))?.is_none_or(|name| name.trim() != "sbd") {
            return Ok(None);
        }
        let settings = SETTINGS.iter().map(|file| read(&root.join(file))).collect::<io::Result<Vec<_>>>()?;
        let settings = settings.into_iter().flatten().collect::<Vec<_>>().join("\n");
        let setting = |name: &str| {
            let value = settings.lines().rev().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
            value.map(|value| value.trim_matches(['"', '\'', ' '])).filter(|value| !value.is_empty())
        };
        let has_disk_option = setting("SBD_OPTS").is_some_and(|options| options.split(' ').any(|word| word.starts_with("-d")));
        // The file may have been edited since sbd read it.
        if setting("SBD_DEVICE").is_some() || has_disk_option || watches_disk(root, &process, pid)? {
            return Ok(Some(Self::WithDisks));
        }
        let asks = setting("SBD_PACEMAKER").and_then(parse_bool) != Some(false);
        let Some(watchdog) = open_watchdog(&process)?.filter(|_| asks) else { return Ok(Some(Self::Useless)) };
        // A driver may round the timeout up.
        let asked_s = setting("SBD_WATCHDOG_TIMEOUT").and_then(|text| text.trim_end_matches('s').parse().ok());
        let seconds = asked_s.unwrap_or(DEFAULT_TIMEOUT_S).max(watchdog_timeout_s(root, &watchdog)?.unwrap_or(0));
        Ok(Some(Self::Diskless { watchdog_ms: seconds.saturating_mul(1000) }))
    }

    /// After how many milliseconds it resets a node that the others have lost, if it does.
    pub(crate) fn watchdog_ms(self) -> Option<u64> {
        if let Self::Diskless { watchdog_ms } = self { Some(watchdog_ms) } else { None }
    }
}

/// Whether one of sbd's processes has the title of one that reads a disk.
fn watches_disk(root: &Path, process: &Path, pid: u32) -> io::Result<bool> {
    for child in read(&process.join(format!("task/{pid}/children")))?.unwrap_or_default().split_whitespace() {
        if read(&root.join(format!("proc/{child}/cmdline")))?.is_some_and(|title| title.starts_with("sbd: watcher: /")) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn open_watchdog(process: &Path) -> io::Result<Option<PathBuf>> {
    for entry in fs::read_dir(process.join("fd"))? {
        match fs::read_link(entry?.path()) {
            Ok(file) if file.to_str().is_some_and(|file| file.starts_with("/dev/watchdog")) => return Ok(Some(file)),
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(None)
}

/// None if there is no such file.
fn read(file: &Path) -> io::Result<Option<String>> {
    match fs::read(file) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(io::Error::new(error.kind(), format!("{}: {error}", file.display()))),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    /// Examines a machine with an sbd that has opened this file, and with these further files.
    fn found(opened: &str, files: &[(&str, &str)]) -> Option<Sbd> {
        let root = tempfile::tempdir().unwrap();
        for (file, text) in [(PID_FILE, "7\n"), ("proc/7/comm", "sbd\n"), ("proc/7/fd/.", "")].iter().chain(files) {
            let file = root.path().join(file);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            if text.is_empty() { fs::create_dir_all(root.path().join("proc/7/fd")) } else { fs::write(file, text) }.unwrap();
        }
        symlink(opened, root.path().join("proc/7/fd/3")).unwrap();
        Sbd::find_below(root.path()).unwrap()
    }

    /// STON-14: only sbd without disks resets a node for its health, and only if it asks and has a watchdog.
    #[test]
    fn sbd_counts_as_a_watchdog_only_without_disks() {
        let with = |settings| found("/dev/watchdog", &[(SETTINGS[0], settings)]);
        assert_eq!(with("#SBD_DEVICE=/dev/a\nSBD_DEVICE=\"\"\nSBD_PACEMAKER=yes"), Some(Sbd::Diskless { watchdog_ms: 5_000 }));
        assert_eq!(with("SBD_WATCHDOG_TIMEOUT=5\nSBD_WATCHDOG_TIMEOUT='15'"), Some(Sbd::Diskless { watchdog_ms: 15_000 }));
        assert_eq!([with("SBD_DEVICE=\"/dev/a;/dev/b\""), with("SBD_OPTS=\"-v -d /dev/a\"")], [Some(Sbd::WithDisks); 2]);
        assert_eq!([with("SBD_PACEMAKER=no"), found("/dev/null", &[])], [Some(Sbd::Useless); 2]);
    }

    #[test]
    fn the_running_process_counts_more_than_the_files() {
        let watcher = [("proc/7/task/7/children", "8 "), ("proc/8/cmdline", "sbd: watcher: /dev/sdb - slot: 0")];
        assert_eq!(found("/dev/watchdog", &watcher), Some(Sbd::WithDisks));
        let driver = [("sys/class/watchdog/watchdog0/timeout", "8\n")];
        assert_eq!(found("/dev/watchdog", &driver), Some(Sbd::Diskless { watchdog_ms: 8_000 }));
        assert_eq!(found("/dev/watchdog", &[("proc/7/comm", "bash\n")]), None);
    }
}
