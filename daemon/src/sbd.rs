//! Finds out whether sbd runs on this machine, and what the cluster can expect of it (STON-14).

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use std::{fs, io};

use pengine::cib::{parse_bool, parse_interval_ms};
use pengine_controller::core::SbdTimes;
use pengine_host::sbd::{Options, delay_s, timeout_in_header};
use tokio::process::Command;
use tokio::time::timeout;
use tracing::warn;

use crate::observability::watchdog_timeout_s;

const PID_FILE: &str = "run/sbd.pid";
/// Later files take precedence.
const SETTINGS: [&str; 2] = ["etc/default/sbd", "etc/sysconfig/sbd"];
const DEFAULT_TIMEOUT_S: u64 = 5;
/// How long a disk's header may take to read. After a crash the node must join again soon, even if the disk hangs.
const HEADER_TIME: Duration = Duration::from_secs(1);

/// What a running sbd does for the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Sbd {
    /// It resets the node on a message. While it can read its disks, it keeps even an unhealthy node running.
    WithDisks(Disks),
    /// It resets an unhealthy node, by a watchdog with this timeout. That includes any delay by its options.
    Diskless { watchdog_ms: u64 },
    /// It has no disks, and doesn't ask about the node or has no watchdog.
    Useless,
}

/// The disks of a running sbd.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Disks {
    /// sbd requires the same timeouts in all headers.
    first: String,
    io_timeout_s: u64,
}

impl Disks {
    /// None if the header can't be read. The other nodes have the same disks, so the status needs only one that can.
    pub(crate) async fn times(&self) -> Option<SbdTimes> {
        self.read_times().await.inspect_err(|error| warn!("can't read sbd's timeouts from {}: {error}", self.first)).ok()
    }

    async fn read_times(&self) -> io::Result<SbdTimes> {
        let mut command = Command::new("sbd");
        command.args(["-R", "-d", &self.first, "dump"]).stdin(Stdio::null()).kill_on_drop(true);
        let output = timeout(HEADER_TIME, command.output()).await??;
        let dump = String::from_utf8_lossy(&output.stdout);
        let seconds = |name| timeout_in_header(&dump, name).ok_or_else(|| io::Error::other("'sbd dump' shows no header"));
        let delay_s = delay_s(timeout_in_header(&dump, "loop"), self.io_timeout_s);
        Ok(SbdTimes { watchdog_s: seconds("watchdog")?, message_wait_s: seconds("msgwait")?, delay_s })
    }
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
        let options = Options::parse(setting("SBD_OPTS").unwrap_or_default());
        let listed = setting("SBD_DEVICE").into_iter().flat_map(|disks| disks.split(';')).map(str::trim);
        let configured = listed.chain(options.disks()).find(|disk| !disk.is_empty()).map(str::to_owned);
        // The file may have been edited since sbd read it.
        if let Some(first) = watched_disk(root, &process, pid)?.or(configured) {
            return Ok(Some(Self::WithDisks(Disks { first, io_timeout_s: options.io_timeout_s() })));
        }
        let asks = setting("SBD_PACEMAKER").and_then(parse_bool) != Some(false);
        let Some(watchdog) = open_watchdog(&process)?.filter(|_| asks) else { return Ok(Some(Self::Useless)) };
        let set_s = setting("SBD_WATCHDOG_TIMEOUT").and_then(parse_interval_ms).map(|ms| u64::from(ms).div_ceil(1000));
        let asked_s = options.watchdog_s().or(set_s).unwrap_or(DEFAULT_TIMEOUT_S);
        // A driver may round the timeout up.
        let seconds = asked_s.max(watchdog_timeout_s(root, &watchdog)?.unwrap_or(0)).saturating_add(options.delay_s());
        Ok(Some(Self::Diskless { watchdog_ms: seconds.saturating_mul(1000) }))
    }

    /// After how many milliseconds it resets a node that the others have lost, if it does.
    pub(crate) fn watchdog_ms(self) -> Option<u64> {
        if let Self::Diskless { watchdog_ms } = self { Some(watchdog_ms) } else { None }
    }
}

/// The disk in the title of one of sbd's processes.
fn watched_disk(root: &Path, process: &Path, pid: u32) -> io::Result<Option<String>> {
    for child in read(&process.join(format!("task/{pid}/children")))?.unwrap_or_default().split_whitespace() {
        let title = read(&root.join(format!("proc/{child}/cmdline")))?.unwrap_or_default();
        let watched = title.strip_prefix("sbd: watcher: ").and_then(|rest| rest.split([' ', '\0']).next());
        if let Some(disk) = watched.filter(|watched| watched.starts_with('/')) {
            return Ok(Some(disk.to_owned()));
        }
    }
    Ok(None)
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
        assert_eq!([with("SBD_DEVICE=\"/dev/a;/dev/b\""), with("SBD_OPTS=\"-v -d /dev/a\"")], [disk("/dev/a"), disk("/dev/a")]);
        assert_eq!([with("SBD_PACEMAKER=no"), found("/dev/null", &[])], [Some(Sbd::Useless), Some(Sbd::Useless)]);
    }

    fn disk(first: &str) -> Option<Sbd> {
        Some(Sbd::WithDisks(Disks { first: first.to_owned(), io_timeout_s: 3 }))
    }

    /// STON-14: the timeout may have a unit or be an option, and other options delay the reset.
    #[test]
    fn the_timeout_is_the_one_that_sbd_takes() {
        for settings in ["SBD_WATCHDOG_TIMEOUT=1min", "SBD_WATCHDOG_TIMEOUT=5\nSBD_OPTS=\"-1 60\"", "SBD_OPTS='-I 58'"] {
            assert_eq!(found("/dev/watchdog", &[(SETTINGS[0], settings)]).and_then(Sbd::watchdog_ms), Some(60_000), "{settings}");
        }
    }

    #[test]
    fn the_running_process_counts_more_than_the_files() {
        let watcher = [("proc/7/task/7/children", "8 "), ("proc/8/cmdline", "sbd: watcher: /dev/sdb - slot: 0")];
        assert_eq!(found("/dev/watchdog", &watcher), disk("/dev/sdb"));
        let driver = [("sys/class/watchdog/watchdog0/timeout", "8\n")];
        assert_eq!(found("/dev/watchdog", &driver), Some(Sbd::Diskless { watchdog_ms: 8_000 }));
        assert_eq!(found("/dev/watchdog", &[("proc/7/comm", "bash\n")]), None);
    }
}
