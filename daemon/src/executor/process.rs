//! Runs a program to its end.
//!
//! A program gets its own process group, which most of the processes that it starts stay in. It has ended when its own process
//! has ended. Background processes may keep its streams open for ever.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt::Display;
use std::io;
use std::os::unix::process::ExitStatusExt as _;
use std::path::PathBuf;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use pengine::agent::SecretValues;
use pengine_controller::core::CallEnd;
use pengine_host::users::User;
use rustix::process::Pid;
use serde::{Deserialize, Serialize};
use tokio::io::AsyncWriteExt as _;
use tokio::process::Child;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::call_limits::CallLimits;
use super::launch;
use super::process_tree::{ProcessTree, Unfinished};
use super::service_pipes::Origin;
use super::streams::{MAX_KEPT, Stream};

/// How long to read the streams after the program's end if something keeps them open, such as a `tee` that its output passes.
const DRAIN: Duration = Duration::from_millis(20);
/// How long to wait for a killed process. It takes longer only if the kernel holds it.
pub(super) const LAST_WAIT: Duration = Duration::from_secs(5);

/// A program to be run.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Program {
    pub(super) path: PathBuf,
    pub(super) arguments: Vec<String>,
    /// All of its environment variables.
    #[serde(with = "variables")]
    pub(super) environment: BTreeMap<String, OsString>,
    /// The text for its standard input.
    pub(super) input: String,
    /// How long it may take to end when it is asked to.
    pub(super) grace: Duration,
}

/// The result of a program.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum ProgramResult {
    /// It ended by itself, with an exit status.
    Exited(i32, Output),
    /// A signal killed it that the daemon didn't send.
    Killed(i32, Output),
    /// The daemon ended it, while these processes of it were still running.
    Ended(CallEnd, Output, Vec<Unfinished>),
    /// It doesn't exist.
    NotFound(String),
    /// It exists, but the daemon may not run it.
    Forbidden(String),
    /// The system can't run it.
    Refused(String),
}

/// What a program wrote.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Output {
    pub(super) stdout: String,
    pub(super) stderr: String,
}

impl Output {
    /// The last `most` bytes of both streams, one after the other, without secrets and control characters.
    pub(super) fn end(&self, most: usize, secrets: &SecretValues) -> String {
        let mut all = secrets.printable(&self.stdout);
        if !all.is_empty() && !all.ends_with('\n') {
            all.push('\n');
        }
        all.push_str(&secrets.printable(&self.stderr));
        let first = (all.len().saturating_sub(most)..).find(|&first| all.is_char_boundary(first)).unwrap_or(0);
        all.split_off(first)
    }
}

impl ProgramResult {
    pub(super) fn not_started(program: impl Display, error: &io::Error) -> Self {
        let reason = format!("{program} can't be run: {error}");
        match error.kind() {
            io::ErrorKind::NotFound => Self::NotFound(reason),
            io::ErrorKind::PermissionDenied => Self::Forbidden(reason),
            _ => Self::Refused(reason),
        }
    }

    /// Adds a log before the standard error.
    pub(super) fn with_log(mut self, log: &str) -> Self {
        if let Self::Exited(_, output) | Self::Killed(_, output) | Self::Ended(_, output, _) = &mut self {
            output.stderr.insert_str(0, log);
        }
        self
    }
}

impl Program {
    /// Runs the program until it ends or a limit is reached.
    pub(super) async fn run(&self, limits: &CallLimits) -> ProgramResult {
        self.run_as(None, limits).await
    }

    /// Runs the program as another user, with only the user's own group.
    pub(super) async fn run_as(&self, user: Option<&User>, limits: &CallLimits) -> ProgramResult {
        let origin = Origin { resource: self.path.display().to_string(), ..Origin::default() };
        self.run_with(user, &origin, MAX_KEPT, drop, limits).await
    }

    /// The same for a call. `started` gets the number of the process.
    pub(super) async fn run_with(
        &self,
        user: Option<&User>,
        origin: &Origin,
        most_output: usize,
        started: impl FnOnce(u32),
        limits: &CallLimits,
    ) -> ProgramResult {
        let (mut child, [mut stdout, mut stderr]) = match self.start(user, origin, most_output) {
            Ok(running) => running,
            Err(error) => return ProgramResult::not_started(self.path.display(), &error),
        };
        if let Some(process) = child.id() {
            started(process);
        }
        if let Some(mut stdin) = child.stdin.take() {
            let input = self.input.clone();
            // The program need not read all of it.
            tokio::spawn(async move { stdin.write_all(input.as_bytes()).await });
        }
        let ended = tokio::select! {
            ended = self.end_of(&mut child, limits) => ended,
            (.., never) = async { tokio::join!(stdout.read_to_end(), stderr.read_to_end(), std::future::pending()) } => never,
        };
        [&mut stdout, &mut stderr].into_iter().for_each(Stream::catch_up);
        // Nobody needs more from a start that has succeeded, and its service may keep the streams open.
        if !(origin.is_lasting && matches!(ended, Ok(Ok(status)) if status.success())) {
            let _ = timeout(DRAIN, async { tokio::join!(stdout.read_to_end(), stderr.read_to_end()) }).await;
        }
        let output = Output { stdout: stdout.into_text(origin), stderr: stderr.into_text(origin) };
        if matches!(ended, Ok(Ok(status)) if status.code().is_some_and(|code| launch::CANNOT_RUN.contains(&code))) {
            let path = self.path.clone();
            if let Ok(Ok(Err(error))) = timeout(LAST_WAIT, spawn_blocking(move || launch::check_runnable(&path))).await {
                return ProgramResult::not_started(self.path.display(), &error);
            }
        }
        match ended {
            Err((end, unfinished)) => ProgramResult::Ended(end, output, unfinished),
            Ok(Err(error)) => ProgramResult::Refused(format!("{} was lost: {error}", self.path.display())),
            Ok(Ok(status)) => match (status.code(), status.signal()) {
                (Some(code), _) => ProgramResult::Exited(code, output),
                (None, signal) => ProgramResult::Killed(signal.unwrap_or_default(), output),
            },
        }
    }

    fn start(&self, user: Option<&User>, origin: &Origin, most_output: usize) -> io::Result<(Child, [Stream; 2])> {
        let ((stdout, to_stdout), (stderr, to_stderr)) = (Stream::new(origin, most_output)?, Stream::new(origin, MAX_KEPT)?);
        let stdin = if self.input.is_empty() { Stdio::null() } else { Stdio::piped() };
        let mut command = launch::command(&self.path);
        if let Some(user) = user {
            command.uid(user.id).gid(user.group);
        }
        command
            .args(&self.arguments)
            .env_clear()
            .envs(&self.environment)
            .current_dir("/")
            .stdin(stdin)
            .stdout(to_stdout)
            .stderr(to_stderr)
            .process_group(0);
        Ok((launch::spawn(&mut command)?, [stdout, stderr]))
    }

    /// Waits for the end of the program, or ends it when a limit is reached.
    async fn end_of(&self, child: &mut Child, limits: &CallLimits) -> Result<io::Result<ExitStatus>, (CallEnd, Vec<Unfinished>)> {
        let leader = child.id().and_then(|id| i32::try_from(id).ok()).and_then(Pid::from_raw);
        let end = tokio::select! {
            status = child.wait() => return Ok(status),
            end = limits.reached() => end,
        };
        // If the daemon was frozen, both may have happened at once.
        if let Ok(Some(status)) = child.try_wait() {
            return Ok(Ok(status));
        }
        let Some(leader) = leader else { return Err((end, Vec::new())) };
        let tree = ProcessTree::of(leader);
        let unfinished = tree.descriptions();
        let _ = tokio::join!(tree.end(self.grace), timeout(self.grace + LAST_WAIT, child.wait()));
        Err((end, unfinished))
    }
}

/// An environment in JSON. Nearly all values are text, which is much shorter there than their bytes.
mod variables {
    use std::collections::BTreeMap;
    use std::ffi::OsString;

    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(all: &BTreeMap<String, OsString>, out: S) -> Result<S::Ok, S::Error> {
        out.collect_seq(all.iter().map(|(name, value)| (name, value.to_str().ok_or(value))))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<BTreeMap<String, OsString>, D::Error> {
        let all = Vec::<(String, Result<String, OsString>)>::deserialize(from)?;
        Ok(all.into_iter().map(|(name, value)| (name, value.map_or_else(|bytes| bytes, OsString::from))).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_both_streams_is_kept() {
        let none = &SecretValues::default();
        let output = |stdout: &str, stderr: &str| Output { stdout: stdout.to_owned(), stderr: stderr.to_owned() };
        assert_eq!(output("out", "err").end(100, none), "out\nerr");
        assert_eq!(output("", "err").end(100, none), "err");
        assert_eq!(output("out\n", "").end(100, none), "out\n");
        assert_eq!(output("a\u{1b}[1mb\0\tc\r\n", "").end(100, none), "ab\tc\n");
        assert_eq!(output("out\n", "äöü").end(5, none), "öü", "a letter is kept whole or not at all");
    }
}
