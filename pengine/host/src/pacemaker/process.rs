//! Runs programs that must not hang.

use std::io::{Read as _, Seek as _, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;
use std::{env, io, thread};

use rustix::process::{Pid, Signal, kill_process_group};

/// Where administrators' programs are. The search path of an ordinary user may lack these folders.
const ADMINISTRATION: [&str; 2] = ["/usr/sbin", "/sbin"];

/// Finds a program in the search path, or in the folders for administrators.
#[must_use]
pub fn find_program(name: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = env::split_paths(&path).chain(ADMINISTRATION.iter().map(|folder| Path::new(folder).to_owned()));
    folders.map(|folder| folder.join(name)).find(|program| program.is_file())
}

/// Runs a command, and returns what it prints. It has no input. If it takes too long, it is killed with all its processes.
///
/// # Errors
///
/// The command can't be started, or takes longer than `time_limit` ([`io::ErrorKind::TimedOut`]).
pub fn output(command: &mut Command, time_limit: Duration) -> io::Result<Output> {
    let command = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).process_group(0);
    wait(command.spawn()?, time_limit)
}

/// Does the same for a command that reads this input. The input goes through a pipe, so it never reaches the disk.
pub(crate) fn output_with_pipe(command: &mut Command, input: String, time_limit: Duration) -> io::Result<Output> {
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).process_group(0).spawn()?;
    if let Some(mut pipe) = child.stdin.take() {
        // A program that doesn't read all of it says why in its own output.
        thread::spawn(move || pipe.write_all(input.as_bytes()));
    }
    wait(child, time_limit)
}

fn wait(child: Child, time_limit: Duration) -> io::Result<Output> {
    let group = Pid::from_child(&child);
    let (sender, receiver) = channel();
    thread::spawn(move || {
        // Nobody listens after a timeout.
        let _ = sender.send(child.wait_with_output());
    });
    match receiver.recv_timeout(time_limit) {
        Ok(output) => output,
        Err(RecvTimeoutError::Timeout | RecvTimeoutError::Disconnected) => {
            // It may have ended just now.
            let _ = kill_process_group(group, Signal::KILL);
            Err(io::Error::new(io::ErrorKind::TimedOut, format!("it didn't finish within {} seconds", time_limit.as_secs())))
        }
    }
}

/// Runs a command with this input. Unlike [`output`], it doesn't wait for processes that the command leaves behind, such as a service
/// that an agent has started.
///
/// # Errors
///
/// Those of [`output`].
pub fn output_for(command: &mut Command, input: &[u8], time_limit: Duration) -> io::Result<Output> {
    let (mut stdin, mut stdout, mut stderr) = (tempfile::tempfile()?, tempfile::tempfile()?, tempfile::tempfile()?);
    stdin.write_all(input).and_then(|()| stdin.rewind())?;
    let child = command.stdin(stdin).stdout(stdout.try_clone()?).stderr(stderr.try_clone()?).process_group(0).spawn()?;
    let mut output = wait(child, time_limit)?;
    for (file, text) in [(&mut stdout, &mut output.stdout), (&mut stderr, &mut output.stderr)] {
        file.rewind().and_then(|()| file.read_to_end(text))?;
    }
    Ok(output)
}

/// Returns the first line that a failed program wrote to standard error, or else its exit status.
pub(super) fn complaint(output: &Output) -> String {
    let text = String::from_utf8_lossy(&output.stderr);
    let first = text.lines().map(str::trim).find(|line| !line.is_empty());
    first.map_or_else(|| output.status.to_string(), str::to_owned)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_program_that_hangs_is_killed() {
        let error = output(Command::new("sleep").arg("1000"), Duration::ZERO).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
    }

    #[test]
    fn a_program_has_no_input() {
        let output = output(&mut Command::new("cat"), Duration::from_secs(60)).unwrap();
        assert!(output.status.success() && output.stdout.is_empty());
    }
}
