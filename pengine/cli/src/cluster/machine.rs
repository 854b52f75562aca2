//! Runs shell commands on this machine, and by ssh on others.

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use super::super::{CommandError, status};

/// A machine of the cluster.
#[derive(Debug, Clone, Copy)]
pub(super) struct Machine<'a> {
    /// Its address for ssh; `None` for this machine.
    pub(super) address: Option<&'a str>,
}

/// A machine with the name of its node.
#[derive(Debug, Clone, Copy)]
pub(super) struct Member<'a> {
    pub(super) name: &'a str,
    pub(super) machine: Machine<'a>,
}

impl Machine<'_> {
    /// The output of a command that must succeed.
    pub(super) fn text(&self, command: &str) -> Result<String, CommandError> {
        self.run(command, b"").map(|output| String::from_utf8_lossy(&output).into_owned())
    }

    pub(super) fn run(&self, command: &str, input: &[u8]) -> Result<Vec<u8>, CommandError> {
        let output = self.shell(command, input)?;
        self.result(command, output)
    }

    pub(super) fn result(&self, command: &str, Output { status, stdout, stderr }: Output) -> Result<Vec<u8>, CommandError> {
        if status.success() { Ok(stdout) } else { Err(self.failure(command, String::from_utf8_lossy(&stderr).trim())) }
    }

    fn failure(&self, command: &str, reason: &str) -> CommandError {
        match self.address {
            Some(address) => {
                CommandError::new(status::DISCONNECTED, format_args!("can't run '{command}' on {address} by ssh: {reason}"))
            }
            None => CommandError::new(status::CANNOT_WRITE, format_args!("can't run '{command}': {reason}")),
        }
    }

    /// Runs a command in a shell on the machine.
    pub(super) fn shell(&self, command: &str, input: &[u8]) -> Result<Output, CommandError> {
        let mut program = match self.address {
            Some(address) => {
                let mut ssh = Command::new("ssh");
                ssh.args(["-o", "BatchMode=yes", "--", address, command]);
                ssh
            }
            None => {
                let mut shell = Command::new("sh");
                shell.args(["-c", command]);
                shell
            }
        };
        let mut run = || {
            let mut child = program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
            if let Some(mut stdin) = child.stdin.take() {
                // A command that doesn't read its input prints the reason.
                let _ = stdin.write_all(input);
            }
            child.wait_with_output()
        };
        run().map_err(|error| self.failure(command, &error.to_string()))
    }
}
