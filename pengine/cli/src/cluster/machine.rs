//! Runs shell commands on this machine, and by ssh on others.

use std::io::{self, Write as _};
use std::process::{Command, Output, Stdio};
use std::thread;

use super::super::{CommandError, status};
use super::corosync_check::quote;

/// No prompt, no terminal that would alter the bytes of a key, and no endless wait for a machine that is off or goes off.
const SSH_OPTIONS: [&str; 5] =
    ["BatchMode=yes", "RequestTTY=no", "RemoteCommand=none", "ConnectTimeout=20", "ServerAliveInterval=20"];
/// These words frame a command's output, because ssh also passes on what the login shell prints.
const BEGIN: &str = "pengine-output-begins";
const END: &str = "pengine-output-ends";
/// Sets `$sudo` if the user needs it, and may use it without a password. Otherwise the check of the rights says what is missing.
const CHOOSE_SUDO: &str = r#"sudo=; [ "$(id -u)" = 0 ] || ! sudo -n sh -c : </dev/null 2>/dev/null || sudo="sudo -n -H""#;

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
        if status.success() {
            return Ok(stdout);
        }
        match String::from_utf8_lossy(&stderr).trim() {
            "" => Err(self.failure(command, &format!("it printed no error ({status})"))),
            reason => Err(self.failure(command, reason)),
        }
    }

    /// A tar file with those of these paths that exist. They are relative to the root directory.
    pub(super) fn pack(&self, paths: &[&str]) -> Result<Vec<u8>, CommandError> {
        let existing = format!(r#"for path in {}; do [ ! -e "$path" ] || echo "$path"; done"#, paths.join(" "));
        self.run(&format!("cd / && {existing} | tar --create --file - --dereference --hard-dereference --files-from -"), b"")
    }

    fn failure(&self, command: &str, reason: &str) -> CommandError {
        let command = name_of(command);
        match self.address {
            Some(address) => {
                CommandError::new(status::DISCONNECTED, format_args!("can't run {command} on {address} by ssh: {reason}"))
            }
            None => CommandError::new(status::CANNOT_WRITE, format_args!("can't run {command}: {reason}")),
        }
    }

    /// Runs a command in a shell on the machine.
    pub(super) fn shell(&self, command: &str, input: &[u8]) -> Result<Output, CommandError> {
        let failed = |error: io::Error| self.failure(command, &error.to_string());
        let Some(address) = self.address else {
            return output_of(Command::new("sh").args(["-c", command]), input).map_err(failed);
        };
        // Only root gets root's rights on another machine, so that a user's own files stay that user's.
        let choose = if rustix::process::geteuid().is_root() { CHOOSE_SUDO } else { "sudo=" };
        let script = format!("{choose}; printf {BEGIN}; $sudo sh -c {}; status=$?; printf {END}; exit $status", quote(command));
        let mut ssh = Command::new("ssh");
        ssh.args(SSH_OPTIONS.iter().flat_map(|option| ["-o", option])).args([
            "--",
            address,
            &format!("sh -c {}", quote(&script)),
        ]);
        let output = output_of(&mut ssh, input).map_err(failed)?;
        let stdout = match framed(&output.stdout) {
            Some(inner) => inner.to_vec(),
            None if output.status.success() && !output.stdout.is_empty() => {
                return Err(self.failure(
                    command,
                    "ssh returned output that did not come from this command. Check the login shell on that machine, \
                     and whether sshd forces another command",
                ));
            }
            None => Vec::new(),
        };
        Ok(Output { stdout, ..output })
    }
}

/// How an error names a command. Only one that a user could have typed helps; a script would bury the reason.
fn name_of(command: &str) -> String {
    let is_script = command.starts_with("sh -s") || command.contains(['\n', ';', '&', '|', '$', '<', '>']);
    if is_script { "a command".to_owned() } else { format!("'{command}'") }
}

fn framed(output: &[u8]) -> Option<&[u8]> {
    let begin = output.windows(BEGIN.len()).position(|window| window == BEGIN.as_bytes())?;
    let end = output.windows(END.len()).rposition(|window| window == END.as_bytes())?;
    output.get(begin + BEGIN.len()..end)
}

fn output_of(program: &mut Command, input: &[u8]) -> io::Result<Output> {
    let mut child = program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    // The program may fill its output pipe before it has read all input.
    thread::scope(|scope| {
        if let Some(mut stdin) = child.stdin.take() {
            // A command that doesn't read its input prints the reason, so the result isn't needed.
            thread::Builder::new().spawn_scoped(scope, move || stdin.write_all(input))?;
        }
        child.wait_with_output()
    })
}
