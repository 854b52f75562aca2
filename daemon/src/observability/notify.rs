//! Tells the service manager the state of the daemon, with datagrams to the manager's socket.

use std::ffi::OsStr;
use std::io;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::time::Duration;

use tracing::{debug, warn};

/// How long to wait for room in the manager's queue, which all services share.
const READY_TIME: Duration = Duration::from_secs(5);

/// Tells the service manager, if there is one.
#[derive(Debug)]
pub struct Notifier {
    manager: Option<(UnixDatagram, SocketAddr)>,
    watchdog: Option<Duration>,
}

impl Notifier {
    /// The service manager that the environment names.
    #[must_use]
    pub fn from_environment() -> Self {
        let socket = std::env::var_os("NOTIFY_SOCKET");
        let manager = socket.and_then(|name| {
            connect(&name).inspect_err(|error| warn!("NOTIFY_SOCKET={} can't be used: {error}", name.display())).ok()
        });
        let number = |name| std::env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
        Self { manager, watchdog: keep_alive(number("WATCHDOG_USEC"), number("WATCHDOG_PID")) }
    }

    /// A notifier for the socket at this path, which has a watchdog.
    #[cfg(test)]
    pub(crate) fn to(path: &std::path::Path, keep_alive: Duration) -> io::Result<Self> {
        Ok(Self { manager: Some(connect(path.as_os_str())?), watchdog: Some(keep_alive) })
    }

    /// How often [`Self::alive`] must be called. None if the service manager has no watchdog.
    #[must_use]
    pub fn keep_alive(&self) -> Option<Duration> {
        self.watchdog
    }

    /// The daemon is ready.
    pub fn ready(&self) {
        let Some((_, manager)) = &self.manager else { return };
        // This is said only once, and the manager stops a daemon that doesn't say it. So it has a socket that waits.
        let sent = UnixDatagram::unbound().and_then(|socket| {
            socket.set_write_timeout(Some(READY_TIME))?;
            socket.send_to_addr(b"READY=1", manager)
        });
        if let Err(error) = sent {
            warn!("the service manager can't be told that pengined is ready, and may stop it: {error}");
        }
    }

    /// The daemon is ending.
    pub fn stopping(&self) {
        self.send("STOPPING=1");
    }

    /// What the daemon is doing, in one line.
    pub fn status(&self, line: &str) {
        // The manager would read a second line as another message.
        self.send(&format!("STATUS={}", line.replace(char::is_control, " ")));
    }

    /// The event loop is running.
    pub fn alive(&self) {
        self.send("WATCHDOG=1");
    }

    fn send(&self, words: &str) {
        let Some((socket, manager)) = &self.manager else { return };
        if let Err(error) = socket.send_to_addr(words.as_bytes(), manager) {
            debug!("the service manager doesn't hear '{words}': {error}");
        }
    }
}

/// A socket to send from, and the manager's address. A name after `@` is an abstract one, without a file.
fn connect(name: &OsStr) -> io::Result<(UnixDatagram, SocketAddr)> {
    let address = match name.as_bytes() {
        [b'@', name @ ..] => SocketAddr::from_abstract_name(name)?,
        _ => SocketAddr::from_pathname(name)?,
    };
    let socket = UnixDatagram::unbound()?;
    // A manager that doesn't listen must not block the event loop.
    socket.set_nonblocking(true)?;
    Ok((socket, address))
}

/// Half of the watchdog's timeout, if the service manager waits for this process.
fn keep_alive(limit_us: Option<u64>, process: Option<u64>) -> Option<Duration> {
    let for_us = process.is_none_or(|process| process == u64::from(std::process::id()));
    limit_us.filter(|&limit| for_us && limit > 0).map(|limit| Duration::from_micros(limit) / 2)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn words_to(name: &OsStr, manager: &UnixDatagram) -> Vec<String> {
        let notifier = Notifier { manager: Some(connect(name).unwrap()), watchdog: None };
        notifier.ready();
        notifier.status("2 of 5\nactions done");
        notifier.alive();
        notifier.stopping();
        (0..4)
            .map(|_| {
                let mut words = [0; 64];
                let length = manager.recv(&mut words).unwrap();
                String::from_utf8_lossy(&words[..length]).into_owned()
            })
            .collect()
    }

    const SAID: [&str; 4] = ["READY=1", "STATUS=2 of 5 actions done", "WATCHDOG=1", "STOPPING=1"];

    #[test]
    fn a_manager_with_a_path_is_told() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let manager = UnixDatagram::bind(&path).unwrap();
        assert_eq!(words_to(path.as_os_str(), &manager), SAID);
    }

    #[test]
    fn a_manager_with_an_abstract_name_is_told() {
        let name = format!("pengined-test-{}", std::process::id());
        let manager = UnixDatagram::bind_addr(&SocketAddr::from_abstract_name(&name).unwrap()).unwrap();
        assert_eq!(words_to(OsStr::new(&format!("@{name}")), &manager), SAID);
    }

    #[test]
    fn readiness_waits_for_a_busy_manager() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let manager = UnixDatagram::bind(&path).unwrap();
        let (socket, address) = connect(path.as_os_str()).unwrap();
        while socket.send_to_addr(b"STATUS=", &address).is_ok() {}
        let daemon = std::thread::spawn(|| Notifier { manager: Some((socket, address)), watchdog: None }.ready());
        std::thread::sleep(Duration::from_millis(50));
        let mut last = [0; 7];
        manager.set_nonblocking(true).unwrap();
        while manager.recv(&mut last).is_ok() {}
        daemon.join().unwrap();
        while manager.recv(&mut last).is_ok() {}
        assert_eq!(&last, b"READY=1");
    }

    #[test]
    fn a_manager_that_is_gone_is_no_trouble() {
        let folder = tempfile::tempdir().unwrap();
        let manager = connect(folder.path().join("nobody").as_os_str()).unwrap();
        Notifier { manager: Some(manager), watchdog: None }.ready();
        Notifier { manager: None, watchdog: None }.ready();
    }

    #[test]
    fn the_watchdog_is_fed_twice_as_often_as_it_has_to_be() {
        let this = u64::from(std::process::id());
        assert_eq!(keep_alive(Some(30_000_000), Some(this)), Some(Duration::from_secs(15)));
        assert_eq!(keep_alive(Some(30_000_000), None), Some(Duration::from_secs(15)));
        assert_eq!(keep_alive(Some(30_000_000), Some(this + 1)), None);
        assert_eq!(keep_alive(Some(0), None), None);
        assert_eq!(keep_alive(None, None), None);
    }
}
