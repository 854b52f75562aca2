//! The watchdog of the machine: a device that resets the machine unless it is fed in time.
//!
//! Opening the device starts it. It stops only after a special character. So a daemon that dies has the same effect as one that
//! hangs. Opening also feeds it, so the daemon opens it only when it would feed it anyway (STON-6).

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::time::Instant;
use tracing::{error, info, warn};

/// The folder where the kernel describes watchdogs.
const KNOWN: &str = "/sys/class/watchdog";
/// The other name of the first watchdog, and its name in that folder.
const FIRST: (&str, &str) = ("watchdog", "watchdog0");
/// The shortest usable timeout. A daemon may need some time to find the other nodes after a change.
const SHORTEST: Duration = Duration::from_secs(15);
/// `WDIOF_MAGICCLOSE` of `linux/watchdog.h`.
const MAGIC_CLOSE: u32 = 0x100;

/// What closing the device does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Closing {
    StopsOnRequest,
    NeverStops,
    AlwaysStops,
    /// Older kernels don't show the options of a driver.
    Unknown,
}

/// Why there is no watchdog.
#[derive(Debug, thiserror::Error)]
pub enum WatchdogError {
    /// There is no such device.
    #[error("there is no watchdog {}: 'wdctl' lists those of this machine", .0.display())]
    Missing(PathBuf),
    /// The kernel doesn't tell the timeout.
    #[error("{} doesn't tell after how long the watchdog resets the machine: {reason}", path.display())]
    Unknown {
        /// The file that should have it.
        path: PathBuf,
        /// What is wrong.
        reason: String,
    },
    /// The timeout is too short. The watchdog could reset the machine although nothing is wrong.
    #[error("the watchdog {} waits only {} s for the daemon: set it to 30 s, by an option of its kernel module", path.display(), timeout.as_secs())]
    TooShort {
        /// The device.
        path: PathBuf,
        /// Its timeout.
        timeout: Duration,
    },
    /// It can't be opened.
    #[error("can't use the watchdog {}: {source} (only one program can; beside sbd, leave out --watchdog)", path.display())]
    Taken {
        /// The device.
        path: PathBuf,
        /// Why.
        source: io::Error,
    },
}

/// A watchdog.
#[derive(Debug)]
pub struct Watchdog {
    path: PathBuf,
    /// Its directory in sysfs.
    description: PathBuf,
    /// None until it is started.
    device: Option<File>,
    timeout: Duration,
    due: Instant,
}

/// The directory in which the kernel describes a device.
fn description(known: &Path, device: &Path) -> PathBuf {
    let name = device.file_name().unwrap_or_default();
    known.join(if name == FIRST.0 { FIRST.1.as_ref() } else { name })
}

/// The timeout of another program's watchdog, in seconds. None if the kernel doesn't show it.
pub(crate) fn watchdog_timeout_s(root: &Path, device: &Path) -> io::Result<Option<u64>> {
    match fs::read_to_string(description(&root.join(KNOWN.trim_start_matches('/')), device).join("timeout")) {
        Ok(text) => text.trim().parse().map(Some).map_err(io::Error::other),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

impl Watchdog {
    /// Finds a watchdog, and leaves it as it is.
    pub(crate) fn find(device: &Path) -> Result<Self, WatchdogError> {
        Self::find_known(device, Path::new(KNOWN))
    }

    fn find_known(path: &Path, known: &Path) -> Result<Self, WatchdogError> {
        // A link, such as one from a udev rule, has another name than the kernel's.
        let device = path.canonicalize().map_err(|source| match source.kind() {
            io::ErrorKind::NotFound => WatchdogError::Missing(path.to_owned()),
            _ => WatchdogError::Taken { path: path.to_owned(), source },
        })?;
        let description = description(known, &device);
        let told = description.join("timeout");
        let seconds = fs::read_to_string(&told).map_err(|error| error.to_string());
        let seconds = seconds.and_then(|text| text.trim().parse().map_err(|_| format!("'{}' is no number", text.trim())));
        let timeout = Duration::from_secs(seconds.map_err(|reason| WatchdogError::Unknown { path: told, reason })?);
        if timeout < SHORTEST {
            return Err(WatchdogError::TooShort { path: path.to_owned(), timeout });
        }
        Ok(Self { path: path.to_owned(), description, device: None, timeout, due: Instant::now() })
    }

    /// Refuses a watchdog that wouldn't reset the node after the daemon is killed, because the other nodes rely on that.
    pub(crate) fn check_driver(&self) -> io::Result<()> {
        let path = self.path.display();
        match self.closing()? {
            Closing::StopsOnRequest => {}
            Closing::NeverStops => warn!(
                "the watchdog {path} can't be stopped, so it resets this node even after a graceful shutdown of pengined. To \
                 avoid that, use a driver that supports magic close, and load it with nowayout=0"
            ),
            Closing::AlwaysStops => {
                return Err(io::Error::other(format!(
                    "the driver of {path} doesn't support magic close, so it would not reset this node if pengined is killed. Load \
                     it with nowayout=1, or use another watchdog"
                )));
            }
            Closing::Unknown => info!("the kernel doesn't show whether {path} supports magic close; check that with 'wdctl'"),
        }
        Ok(())
    }

    fn closing(&self) -> io::Result<Closing> {
        Ok(match (self.flags("nowayout")?, self.flags("options")?) {
            (Some(1..), _) => Closing::NeverStops,
            (_, Some(options)) if options & MAGIC_CLOSE == 0 => Closing::AlwaysStops,
            (_, Some(_)) => Closing::StopsOnRequest,
            (_, None) => Closing::Unknown,
        })
    }

    /// A hexadecimal number from sysfs. None if the kernel has no such file.
    fn flags(&self, name: &str) -> io::Result<Option<u32>> {
        let file = self.description.join(name);
        let parse = |text: String| u32::from_str_radix(text.trim().trim_start_matches("0x"), 16).map_err(io::Error::other);
        match fs::read_to_string(&file).and_then(parse) {
            Ok(flags) => Ok(Some(flags)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(io::Error::other(format!("{} can't be read: {error}", file.display()))),
        }
    }

    /// Starts it, unless this daemon has done so.
    pub(crate) fn open(&mut self) -> Result<(), WatchdogError> {
        if self.device.is_none() {
            let device = OpenOptions::new().write(true).open(&self.path);
            self.device = Some(device.map_err(|source| WatchdogError::Taken { path: self.path.clone(), source })?);
        }
        Ok(())
    }

    /// After how many milliseconds without food it resets the machine.
    #[must_use]
    pub fn timeout_ms(&self) -> u64 {
        u64::try_from(self.timeout.as_millis()).unwrap_or(u64::MAX)
    }

    /// When to feed it next.
    #[must_use]
    pub fn due(&self) -> Instant {
        self.due
    }

    /// Feeds the watchdog if the machine must not be reset, and sets the next time.
    pub fn serve(&mut self, now: Instant, is_fed: bool) {
        self.due = now + self.timeout / 8;
        if is_fed {
            self.write(b"1");
        }
    }

    /// Stops the watchdog.
    pub fn stop(mut self) {
        self.write(b"V");
        if matches!(self.closing(), Ok(Closing::NeverStops)) {
            let seconds = self.timeout.as_secs();
            error!("the watchdog has nowayout set. It resets this node in {seconds} s, unless pengined starts again");
        }
    }

    fn write(&mut self, word: &[u8]) {
        if let Some(Err(failure)) = self.device.as_mut().map(|device| device.write_all(word)) {
            error!("the watchdog can't be fed: {failure}");
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Finds a watchdog whose device is a file, with this timeout.
    fn start(folder: &Path, seconds: &str) -> Result<Watchdog, WatchdogError> {
        fs::create_dir_all(folder.join("watchdog0")).unwrap();
        fs::write(folder.join("watchdog0/timeout"), seconds).unwrap();
        fs::write(folder.join("watchdog"), "").unwrap();
        Watchdog::find_known(&folder.join("watchdog"), folder)
    }

    #[test]
    fn one_that_stops_when_the_daemon_is_killed_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let watchdog = start(folder.path(), "60").unwrap();
        assert_eq!(watchdog.closing().unwrap(), Closing::Unknown);
        for (nowayout, options, closing, is_accepted) in [
            ("0\n", "0x8180\n", Some(Closing::StopsOnRequest), true),
            ("1\n", "0x8180\n", Some(Closing::NeverStops), true),
            ("1\n", "0x8080\n", Some(Closing::NeverStops), true),
            ("0\n", "0x8080\n", Some(Closing::AlwaysStops), false),
            ("0\n", "", None, false),
        ] {
            fs::write(folder.path().join("watchdog0/nowayout"), nowayout).unwrap();
            fs::write(folder.path().join("watchdog0/options"), options).unwrap();
            assert_eq!((watchdog.closing().ok(), watchdog.check_driver().is_ok()), (closing, is_accepted));
        }
    }

    #[test]
    fn a_link_has_the_timeout_of_its_device() {
        let folder = tempfile::tempdir().unwrap();
        start(folder.path(), "60").unwrap();
        let link = folder.path().join("cluster-watchdog");
        std::os::unix::fs::symlink("watchdog", &link).unwrap();
        assert_eq!(Watchdog::find_known(&link, folder.path()).unwrap().timeout_ms(), 60_000);
    }

    #[tokio::test]
    async fn it_is_fed_and_stopped() {
        let folder = tempfile::tempdir().unwrap();
        let mut watchdog = start(folder.path(), "60\n").unwrap();
        assert_eq!(watchdog.timeout_ms(), 60_000);
        watchdog.open().unwrap();
        let now = Instant::now();
        assert!(watchdog.due() <= now);
        [true, false, true].into_iter().for_each(|is_fed| watchdog.serve(now, is_fed));
        assert!(watchdog.due() > now);
        watchdog.stop();
        assert_eq!(fs::read_to_string(folder.path().join("watchdog")).unwrap(), "11V");
    }

    #[tokio::test]
    async fn one_that_is_of_no_use_is_not_started() {
        let folder = tempfile::tempdir().unwrap();
        assert!(matches!(start(folder.path(), "10"), Err(WatchdogError::TooShort { .. })));
        assert!(matches!(start(folder.path(), "soon"), Err(WatchdogError::Unknown { .. })));
        let missing = Watchdog::find_known(&folder.path().join("watchdog7"), folder.path());
        assert!(matches!(missing, Err(WatchdogError::Missing(_))));
        fs::write(folder.path().join("watchdog0/timeout"), "60").unwrap();
        // One that can't be opened.
        let taken = Watchdog::find_known(&folder.path().join("watchdog0"), folder.path()).unwrap().open();
        assert!(matches!(taken, Err(WatchdogError::Taken { .. })));
    }
}
