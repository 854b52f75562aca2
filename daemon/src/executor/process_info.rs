//! What the system knows about a process.

use std::fs;
use std::io::Read as _;
use std::os::unix::process::ExitStatusExt as _;
use std::process::ExitStatus;

use rustix::process::Signal;
use rustix::time::{ClockId, clock_gettime};

/// The signals that ask a process to terminate.
pub(super) const REQUESTS: [Signal; 3] = [Signal::TERM, Signal::INT, Signal::HUP];

/// The unit of the start times of processes.
pub(super) const TICK_MS: u64 = 10;

/// The present time, by the clock of [`ProcessInfo::started`].
pub(super) fn ticks_since_boot() -> u64 {
    let now = clock_gettime(ClockId::Boottime);
    (now.tv_sec.unsigned_abs() * 1000 + now.tv_nsec.unsigned_abs() / 1_000_000) / TICK_MS
}

/// The environment of a process. It is empty if the process has ended, or belongs to another user.
#[derive(Debug)]
pub(super) struct Variables(String);

impl Variables {
    pub(super) fn of(process: i32) -> Self {
        Self(String::from_utf8_lossy(&fs::read(format!("/proc/{process}/environ")).unwrap_or_default()).into_owned())
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.split('\0').find_map(|variable| variable.strip_prefix(name)?.strip_prefix('='))
    }
}

/// What the system knows about a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ProcessInfo {
    /// It has ended, but its parent has not noticed yet.
    pub(super) is_dead: bool,
    /// It uses the processor or a disk, or waits for its turn to do so.
    pub(super) is_working: bool,
    /// The number of its parent, or of the process that took it over.
    pub(super) parent: i32,
    /// The number of its process group.
    pub(super) group: i32,
    /// The number of its session.
    pub(super) session: i32,
    /// When it started, in clock ticks since the start of the machine.
    pub(super) started: u64,
    /// Its scheduling policy is the usual one, not one for real time or for the background.
    pub(super) has_normal_scheduling: bool,
    /// It lives, and the kernel shows its private fields to the daemon.
    pub(super) may_be_inspected: bool,
    /// How it has ended, if it is dead.
    pub(super) exit_status: Option<ExitStatus>,
}

impl ProcessInfo {
    /// Reads it. None if there is no such process.
    pub(super) fn of(process: i32) -> Option<Self> {
        Self::read(&format!("/proc/{process}/stat"))
    }

    /// The numbers of all processes.
    pub(super) fn ids() -> impl Iterator<Item = i32> {
        fs::read_dir("/proc").into_iter().flatten().filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok())
    }

    /// The processes that the main thread of a process has started. There are none if it has ended.
    pub(super) fn children(process: i32) -> Vec<i32> {
        let list = fs::read_to_string(format!("/proc/{process}/task/{process}/children")).unwrap_or_default();
        list.split_whitespace().filter_map(|child| child.parse().ok()).collect()
    }

    /// Reads it for the calling thread.
    pub(super) fn of_this_thread() -> Option<Self> {
        Self::read("/proc/thread-self/stat")
    }

    /// The name of a process. None if it has ended.
    pub(super) fn name(process: i32) -> Option<String> {
        Some(String::from_utf8_lossy(&fs::read(format!("/proc/{process}/comm")).ok()?).trim_end().to_owned())
    }

    /// The real user of a process. None in a container, whose users are not those of this machine.
    pub(super) fn user(process: i32) -> Option<u32> {
        let status = fs::read(format!("/proc/{process}/status")).ok()?;
        let status = String::from_utf8_lossy(&status);
        let field = |name: &str| status.lines().find_map(|line| line.strip_prefix(name)).map(str::split_whitespace);
        let is_in_container = field("NSpid:").is_some_and(|numbers| numbers.count() > 1);
        field("Uid:")?.next()?.parse().ok().filter(|_| !is_in_container)
    }

    /// The words of a process's command line. There are none if it has ended.
    pub(super) fn command_line(process: i32) -> Vec<String> {
        let line = fs::read(format!("/proc/{process}/cmdline")).unwrap_or_default();
        String::from_utf8_lossy(&line).split('\0').filter(|word| !word.is_empty()).map(str::to_owned).collect()
    }

    fn read(path: &str) -> Option<Self> {
        // The file claims to be empty, so `fs::read` would take it in many small pieces.
        let mut bytes = [0; 2048];
        let length = fs::File::open(path).ok()?.read(&mut bytes).ok()?;
        // The kernel cuts a name after 15 bytes, even within a character.
        let text = String::from_utf8_lossy(&bytes[..length]);
        // The fields after the name. The name may have anything in it.
        let fields: Vec<&str> = text.rsplit_once(')')?.1.split_whitespace().collect();
        let is_dead = matches!(*fields.first()?, "Z" | "X");
        Some(Self {
            is_dead,
            is_working: matches!(*fields.first()?, "R" | "D"),
            parent: fields.get(1)?.parse().ok()?,
            group: fields.get(2)?.parse().ok()?,
            session: fields.get(3)?.parse().ok()?,
            started: fields.get(19)?.parse().ok()?,
            has_normal_scheduling: fields.get(38).is_none_or(|&policy| policy == "0"),
            // This is the address of its arguments.
            may_be_inspected: fields.get(45).is_some_and(|&address| address != "0"),
            exit_status: fields.get(49).filter(|_| is_dead).and_then(|status| status.parse().ok()).map(ExitStatus::from_raw),
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_is_cut_within_a_character_hides_no_process() {
        let thread = std::thread::Builder::new().name("ä".repeat(8)).spawn(ProcessInfo::of_this_thread);
        assert!(thread.unwrap().join().unwrap().is_some());
    }
}
