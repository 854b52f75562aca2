//! Starts a process without what is special about the daemon's own: its priority, its protection from the OOM killer, and its
//! open files with their limit (EXEC-22). Services would inherit them.

use std::cell::Cell;
use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead as _, BufReader, Read as _};
use std::os::fd::OwnedFd;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use rustix::fs::{Access, access};
use rustix::process::{geteuid, getpriority_process, setpriority_process};
use tokio::net::UnixStream;
use tokio::process::{Child, Command};

use super::process_info::ProcessInfo;
use crate::memory;
use crate::open_files::{self, PRLIMIT};

/// The program of util-linux that runs another one with a scheduling policy.
const CHRT: &str = "/usr/bin/chrt";
/// For how long the scheduling policy is taken as known. Somebody may change it at any time.
const BURST: Duration = Duration::from_secs(1);

/// The exit statuses with which a launcher says that it can't run its program. The program itself may use them, too.
pub(super) const CANNOT_RUN: [i32; 2] = [126, 127];

/// A command that runs a program with normal scheduling, and with the usual limit of open files.
///
/// Starting a process blocks its parent until the kernel has read the program. A launcher is read at once, so a program on a share that
/// hangs blocks only its own process, which its timeout can end (EXEC-39).
pub(super) fn command(program: &Path) -> Command {
    let is_installed = |launcher| access(launcher, Access::EXEC_OK).is_ok();
    let mut words: Vec<OsString> = Vec::new();
    if is_installed(PRLIMIT) {
        words.extend([PRLIMIT.into(), format!("--nofile={}:", open_files::of_agents()).into(), "--".into()]);
    }
    if has_special_scheduling() && is_installed(CHRT) {
        words.extend([CHRT, "--other", "0"].map(Into::into));
    }
    words.push(program.into());
    let mut command = Command::new(&words[0]);
    command.args(&words[1..]);
    command
}

/// Fails if a program or its interpreter can't be run. This may block.
pub(super) fn check_runnable(program: &Path) -> io::Result<()> {
    access(program, Access::EXEC_OK)?;
    let mut first_line = Vec::new();
    BufReader::new(std::fs::File::open(program)?.take(256)).read_until(b'\n', &mut first_line)?;
    // The kernel takes a carriage return for a part of the name.
    let mut words = first_line.strip_prefix(b"#!").unwrap_or_default().split(|byte| b" \t\n".contains(byte));
    match words.find(|word| !word.is_empty()) {
        Some(interpreter) => Ok(access(OsStr::from_bytes(interpreter), Access::EXEC_OK)?),
        None => Ok(()),
    }
}

/// Whether a file is a script or a program. A launcher passes any other to the shell, for which an empty one succeeds. This may block.
pub(super) fn has_known_format(program: &Path) -> io::Result<bool> {
    const ELF_HEADER: usize = 52;
    let mut start = Vec::new();
    std::fs::File::open(program)?.take(ELF_HEADER as u64).read_to_end(&mut start)?;
    // The shell runs a script without `#!`, as it does under Pacemaker.
    Ok(if start.starts_with(b"\x7fELF") { start.len() == ELF_HEADER } else { !start.is_empty() && !start.contains(&0) })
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
