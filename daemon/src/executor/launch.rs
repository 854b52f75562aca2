//! Starts a process without what is special about the daemon's own: its priority, its protection from the OOM killer, and its
//! open files (EXEC-22). Services would inherit them.

use std::io;
use std::path::Path;

use rustix::fs::{Access, access};
use rustix::process::{geteuid, getpriority_process, setpriority_process};
use tokio::process::{Child, Command};

use super::process_info::ProcessInfo;
use crate::memory;

/// The program of util-linux that runs another one with a scheduling policy.
const CHRT: &str = "/usr/bin/chrt";

/// A command that runs a program with normal scheduling.
pub(super) fn command(program: &Path) -> Command {
    let is_special = ProcessInfo::of_this_thread().is_some_and(|thread| !thread.has_normal_scheduling);
    // If the program can't be run, the error must be about it.
    if is_special && [program, Path::new(CHRT)].into_iter().all(|path| access(path, Access::EXEC_OK).is_ok()) {
        let mut command = Command::new(CHRT);
        command.args(["--other", "0"]).arg(program);
        return command;
    }
    Command::new(program)
}

/// Starts a command with nice value 0, and with no open files but its three streams.
pub(super) fn spawn(command: &mut Command) -> io::Result<Child> {
    // The daemon may have inherited files, and C libraries may open some without this flag.
    close_fds::set_fds_cloexec_threadsafe(3, &[]);
    // A child gets the value of the thread that starts it. Only root can change it and change it back.
    let own = getpriority_process(None).ok().filter(|&nice| nice != 0 && geteuid().is_root());
    let own = own.filter(|_| setpriority_process(None, 0).is_ok());
    let child = memory::unprotected(|| command.spawn());
    if let Some(Err(error)) = own.map(|nice| setpriority_process(None, nice)) {
        tracing::warn!("the daemon can't get its nice value back: {error}");
    }
    child
}
