//! Starts a process without what is special about the daemon's own: its priority, its protection from the OOM killer, and its
//! open files (EXEC-22). Services would inherit them.

use std::cell::Cell;
use std::io;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use rustix::fs::{Access, access};
use rustix::process::{geteuid, getpriority_process, setpriority_process};
use tokio::net::UnixStream;
use tokio::process::{Child, Command};

use super::process_info::ProcessInfo;
use crate::memory;

/// The program of util-linux that runs another one with a scheduling policy.
const CHRT: &str = "/usr/bin/chrt";
/// For how long the scheduling policy is taken as known. Somebody may change it at any time.
const BURST: Duration = Duration::from_secs(1);

/// A command that runs a program with normal scheduling.
pub(super) fn command(program: &Path) -> Command {
    // If the program can't be run, the error must be about it.
    if has_special_scheduling() && [program, Path::new(CHRT)].into_iter().all(|path| access(path, Access::EXEC_OK).is_ok()) {
        let mut command = Command::new(CHRT);
        command.args(["--other", "0"]).arg(program);
        return command;
    }
    Command::new(program)
}

fn has_special_scheduling() -> bool {
    thread_local! {
        static KNOWN: Cell<Option<(Instant, bool)>> = const { Cell::new(None) };
    }
    let look = || (Instant::now(), ProcessInfo::of_this_thread().is_some_and(|thread| !thread.has_normal_scheduling));
    let (since, is_special) = KNOWN.get().filter(|(since, _)| since.elapsed() < BURST).unwrap_or_else(look);
    KNOWN.set(Some((since, is_special)));
    is_special
}

/// Makes a command for the daemon's own program run a helper. Returns the socket to its standard input.
pub(super) fn as_helper(command: &mut Command, argument: &str) -> io::Result<UnixStream> {
    let (ours, theirs) = std::os::unix::net::UnixStream::pair()?;
    ours.set_nonblocking(true)?;
    // The daemon's working directory may be on a service's file system.
    command.arg(argument).current_dir("/").process_group(0).stdin(OwnedFd::from(theirs));
    UnixStream::from_std(ours)
}

/// The path of the running program, which stays valid after an upgrade has replaced its file.
pub(crate) fn running_program() -> Option<PathBuf> {
    std::fs::canonicalize("/proc/self").ok().map(|process| process.join("exe"))
}

/// Starts a command with nice value 0, and with no open files but its three streams.
pub(super) fn spawn(command: &mut Command) -> io::Result<Child> {
    withhold_open_files();
    // A child gets the value of the thread that starts it. Only root can change it and change it back.
    let own = getpriority_process(None).ok().filter(|&nice| nice != 0 && geteuid().is_root());
    let own = own.filter(|_| setpriority_process(None, 0).is_ok());
    let child = memory::unprotected(|| command.spawn());
    if let Some(Err(error)) = own.map(|nice| setpriority_process(None, nice)) {
        tracing::warn!("the daemon can't get its nice value back: {error}");
    }
    child
}

/// Keeps children from inheriting files. The daemon may have inherited some, and C libraries may open some without that flag.
pub(super) fn withhold_open_files() {
    close_fds::set_fds_cloexec_threadsafe(3, &[]);
}
