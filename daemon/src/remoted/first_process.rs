//! The work of process 1 in a container (REMOTE-55). The daemon itself runs as its child, so that reaping orphans can't take the exit
//! status of an agent away from it.

use std::ffi::OsString;
use std::io;
use std::process::{Command, ExitCode};

use rustix::process::{Pid, Signal, WaitOptions, kill_process, wait};
use tokio::signal::unix::{SignalKind, signal};

/// The file with variables for the daemon.
const VARIABLES: &str = "/etc/pacemaker/pcmk-init.env";

/// Runs the daemon, passes on requests to stop, and reaps orphans. Returns the daemon's exit status.
pub(super) async fn run(words: &[OsString]) -> io::Result<ExitCode> {
    let (mut children, mut terminate) = (signal(SignalKind::child())?, signal(SignalKind::terminate())?);
    let mut interrupt = signal(SignalKind::interrupt())?;
    let text = match std::fs::read_to_string(VARIABLES) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
        text => text?,
    };
    let further = variables(&text).filter(|(name, _)| std::env::var_os(name).is_none());
    let mut command = Command::new(std::env::current_exe()?);
    let daemon = Pid::from_child(&command.arg("--in-container").args(words.iter().skip(1)).envs(further).spawn()?);
    loop {
        tokio::select! {
            _ = children.recv() => {}
            _ = terminate.recv() => kill_process(daemon, Signal::TERM)?,
            _ = interrupt.recv() => kill_process(daemon, Signal::TERM)?,
        }
        while let Some((child, status)) = wait(WaitOptions::NOHANG)? {
            if child == daemon {
                return Ok(status
                    .exit_status()
                    .and_then(|status| u8::try_from(status).ok())
                    .map_or(ExitCode::FAILURE, ExitCode::from));
            }
        }
    }
}

/// The names and values in lines of the form `NAME=value`. A value may be in quotes.
fn variables(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let pairs = text.lines().filter_map(|line| line.trim().split_once('='));
    let named =
        pairs.filter(|(name, _)| !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_'));
    named.map(|(name, value)| {
        let quoted = ['"', '\''].into_iter().find_map(|quote| Some(value.strip_prefix(quote)?.split_once(quote)?.0));
        (name, quoted.unwrap_or_else(|| value.split_whitespace().next().unwrap_or_default()))
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn variables_may_have_quotes_and_comments() {
        let text = "# A=1\nB=2 # two\n  C=\"x y\"\nD='=' \nnothing\nE=\n";
        assert_eq!(super::variables(text).collect::<Vec<_>>(), [("B", "2"), ("C", "x y"), ("D", "="), ("E", "")]);
    }
}
