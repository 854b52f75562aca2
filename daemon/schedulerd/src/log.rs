//! The log, where Pacemaker's daemons write it: the system log, and Pacemaker's own file (SVC-37).

use std::fmt::Display;
use std::fs::OpenOptions;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::os::unix::net::UnixDatagram;
use std::sync::OnceLock;
use std::{env, process};

/// The name of Pacemaker's scheduler. Tools look for its lines in the log.
const NAME: &str = "pacemaker-schedulerd";

const SYSTEM_LOG: &str = "/dev/log";
const DEFAULT_FILE: &str = "/var/log/pacemaker/pacemaker.log";

/// How much a line matters. The numbers are those of the system log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Level {
    Error = 3,
    Warning = 4,
    Notice = 5,
    Info = 6,
    Debug = 7,
}

impl Level {
    const ALL: [Self; 5] = [Self::Error, Self::Warning, Self::Notice, Self::Info, Self::Debug];

    fn name(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warning => "warning",
            Self::Notice => "notice",
            Self::Info => "info",
            Self::Debug => "debug",
        }
    }
}

/// Where lines go.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Target {
    /// The facility of the system log, and the least important level there.
    system: Option<(u8, Level)>,
    /// The file, and the least important level there.
    file: Option<(String, Level)>,
    /// The process whose number the lines have.
    pid: u32,
}

static TARGET: OnceLock<Target> = OnceLock::new();

/// Says which process the lines name. A process that works for the service names the service.
pub fn begin(pid: u32) {
    // Only the first call counts.
    let _ = TARGET.set(Target::of(|name| env::var(name).ok(), pid));
}

/// Writes a line. Errors are ignored: a cluster must be managed without a log, too.
pub fn log(level: Level, message: impl Display) {
    let target = TARGET.get_or_init(|| Target::of(|name| env::var(name).ok(), process::id()));
    let pid = target.pid;
    if let Some((facility, least)) = target.system
        && level <= least
        && let Ok(socket) = UnixDatagram::unbound()
    {
        let priority = facility * 8 + level as u8;
        let _ = socket.set_nonblocking(true);
        let line = format!("<{priority}>{NAME}[{pid}]: {}: {message}", level.name());
        let _ = socket.send_to(line.as_bytes(), SYSTEM_LOG);
    }
    if let Some((path, least)) = &target.file
        && level <= *least
        && let Ok(mut file) = OpenOptions::new().append(true).create(true).mode(0o660).open(path)
    {
        let time = jiff::ZonedDateTime::now().strftime("%b %d %H:%M:%S.%3f").to_string();
        let host = rustix::system::uname();
        let line =
            format!("{time} {} {NAME}[{pid}] (pengine) \t{}: {message}\n", host.nodename().to_string_lossy(), level.name());
        let _ = file.write_all(line.as_bytes());
    }
}

impl Target {
    /// Reads the variables that `pacemakerd` gives to its daemons.
    fn of(variable: impl Fn(&str) -> Option<String>, pid: u32) -> Self {
        let is_off = |value: &str| value == "none" || value == "/dev/null";
        let facility = variable("PCMK_logfacility").unwrap_or_else(|| "daemon".to_owned());
        let least = variable("PCMK_logpriority");
        let least = Level::ALL.into_iter().find(|level| least.as_deref() == Some(level.name())).unwrap_or(Level::Notice);
        let debug = variable("PCMK_debug").unwrap_or_default();
        let debugs = matches!(debug.as_str(), "yes" | "true" | "1" | "on" | "y") || debug.split(',').any(|name| name == NAME);
        let file = variable("PCMK_logfile").unwrap_or_else(|| DEFAULT_FILE.to_owned());
        Self {
            system: (!is_off(&facility)).then(|| (facility_number(&facility), least)),
            file: (!is_off(&file)).then_some((file, if debugs { Level::Debug } else { Level::Info })),
            pid,
        }
    }
}

fn facility_number(name: &str) -> u8 {
    match name {
        "user" => 1,
        local => match local.strip_prefix("local").and_then(|number| number.parse::<u8>().ok()) {
            Some(number @ 0..=7) => 16 + number,
            _ => 3,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_variables_of_pacemaker_are_heeded() {
        let target = |pairs: &'static [(&str, &str)]| {
            Target::of(|name| pairs.iter().find(|(at, _)| *at == name).map(|(_, value)| (*value).to_owned()), 1)
        };
        let default = target(&[]);
        assert_eq!(default.system, Some((3, Level::Notice)));
        assert_eq!(default.file, Some((DEFAULT_FILE.to_owned(), Level::Info)));
        let off = target(&[("PCMK_logfacility", "none"), ("PCMK_logfile", "none")]);
        assert_eq!((off.system, off.file), (None, None));
        let changed = target(&[("PCMK_logfacility", "local3"), ("PCMK_logpriority", "error"), ("PCMK_debug", "yes")]);
        assert_eq!(changed.system, Some((19, Level::Error)));
        assert_eq!(changed.file, Some((DEFAULT_FILE.to_owned(), Level::Debug)));
    }
}
