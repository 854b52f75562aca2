//! Runs a program to its end.
//!
//! A program gets its own process group, which most of the processes that it starts stay in. It has ended when its own process
//! has ended. Background processes may keep its streams open for ever.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io;
use std::os::unix::process::ExitStatusExt as _;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use pengine::agent::SecretValues;
use pengine_host::users::User;
use rustix::process::Pid;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::Child;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout, timeout_at};

use super::call_limits::CallLimits;
use super::call_record::{self, CallRecord};
use super::launch;
use super::process_tree::{ProcessTree, Unfinished};
use crate::core::CallEnd;

/// How long to read the streams after the program's end if something keeps them open. Everything that the program itself wrote
/// has arrived by then.
pub(super) const DRAIN: Duration = Duration::from_millis(20);
/// How long to wait for a killed process. It takes longer only if the kernel holds it.
pub(super) const LAST_WAIT: Duration = Duration::from_secs(5);
/// How much of each stream is kept.
pub(super) const MAX_KEPT: usize = 256 * 1024;

/// How much of the standard output is kept if all of it matters. Only a program that has gone wrong writes more.
const MAX_LONG_OUTPUT: usize = 64 * 1024 * 1024;

/// A program to be run.
#[derive(Debug, Clone)]
pub(super) struct Program {
    pub(super) path: PathBuf,
    pub(super) arguments: Vec<String>,
    /// All of its environment variables.
    pub(super) environment: BTreeMap<String, OsString>,
    /// The text for its standard input.
    pub(super) input: String,
    /// How long it may take to end when it is asked to.
    pub(super) grace: Duration,
}

/// The result of a program.
#[derive(Debug)]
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
#[derive(Debug, Default)]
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
    /// Replaces what the program wrote.
    pub(super) fn with_output(mut self, written: Output) -> Self {
        if let Self::Exited(_, output) | Self::Killed(_, output) | Self::Ended(_, output, _) = &mut self {
            *output = written;
        }
        self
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

    /// Like [`Self::run`], but keeps the start of a long standard output, too.
    pub(super) async fn run_for_long_output(&self, limits: &CallLimits) -> ProgramResult {
        self.run_keeping(None, MAX_LONG_OUTPUT, limits).await
    }

    /// Runs the program as another user, with only the user's own group.
    pub(super) async fn run_as(&self, user: Option<&User>, limits: &CallLimits) -> ProgramResult {
        self.run_keeping(user, MAX_KEPT, limits).await
    }

    async fn run_keeping(&self, user: Option<&User>, most_output: usize, limits: &CallLimits) -> ProgramResult {
        let mut record = self.environment.get(call_record::VARIABLE).map(Path::new).map(CallRecord::create);
        let mut child = match self.start(user) {
            Ok(child) => child,
            Err(error) => return self.not_started(&error),
        };
        if let Some((record, process)) = record.as_mut().zip(child.id()) {
            record.set_process(process);
        }
        let mut streams = Streams::of(&mut child, most_output);
        if let Some(mut stdin) = child.stdin.take() {
            let input = self.input.clone();
            // The program need not read all of it.
            tokio::spawn(async move { stdin.write_all(input.as_bytes()).await });
        }
        let ended = streams.keep_until(self.end_of(&mut child, limits)).await;
        let output = streams.drain().await;
        match ended {
            Err((end, unfinished)) => ProgramResult::Ended(end, output, unfinished),
            Ok(Err(error)) => ProgramResult::Refused(format!("{} was lost: {error}", self.path.display())),
            Ok(Ok(status)) => match (status.code(), status.signal()) {
                (Some(code), _) => ProgramResult::Exited(code, output),
                (None, signal) => ProgramResult::Killed(signal.unwrap_or_default(), output),
            },
        }
    }

    fn start(&self, user: Option<&User>) -> io::Result<Child> {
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
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .process_group(0);
        launch::spawn(&mut command)
    }

    pub(super) fn not_started(&self, error: &io::Error) -> ProgramResult {
        let reason = format!("{} can't be run: {error}", self.path.display());
        match error.kind() {
            io::ErrorKind::NotFound => ProgramResult::NotFound(reason),
            io::ErrorKind::PermissionDenied => ProgramResult::Forbidden(reason),
            _ => ProgramResult::Refused(reason),
        }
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

/// Which stream something was written to.
#[derive(Debug, Clone, Copy)]
enum Stream {
    Stdout,
    Stderr,
}

/// Reads the streams of a program, and keeps their ends.
pub(super) struct Streams {
    pieces: mpsc::Receiver<(Stream, Vec<u8>)>,
    stdout: Tail,
    stderr: Tail,
}

impl Streams {
    pub(super) fn of(child: &mut Child, most_output: usize) -> Self {
        let (sender, pieces) = mpsc::channel(4);
        if let Some(stdout) = child.stdout.take() {
            tokio::spawn(forward(stdout, Stream::Stdout, sender.clone()));
        }
        if let Some(stderr) = child.stderr.take() {
            tokio::spawn(forward(stderr, Stream::Stderr, sender));
        }
        Self { pieces, stdout: Tail { bytes: Vec::new(), most: most_output }, stderr: Tail::default() }
    }

    fn keep(&mut self, (stream, piece): (Stream, Vec<u8>)) {
        match stream {
            Stream::Stdout => self.stdout.add(&piece),
            Stream::Stderr => self.stderr.add(&piece),
        }
    }

    /// Keeps what the program writes until an event happens.
    pub(super) async fn keep_until<T>(&mut self, event: impl Future<Output = T>) -> T {
        let mut event = std::pin::pin!(event);
        loop {
            tokio::select! {
                Some(piece) = self.pieces.recv() => self.keep(piece),
                happened = &mut event => return happened,
            }
        }
    }

    /// Keeps what is still arriving.
    pub(super) async fn drain(mut self) -> Output {
        let over = Instant::now() + DRAIN;
        while let Ok(Some(piece)) = timeout_at(over, self.pieces.recv()).await {
            self.keep(piece);
            // Something that never stops writing must not block this.
            if Instant::now() >= over {
                break;
            }
        }
        Output { stdout: self.stdout.text(), stderr: self.stderr.text() }
    }
}

/// Sends on what comes from a stream. When nobody needs it any more, it is still read: a service in the background must not die
/// because it writes to a closed stream.
async fn forward(mut stream: impl AsyncRead + Unpin, which: Stream, to: mpsc::Sender<(Stream, Vec<u8>)>) {
    let mut piece = vec![0; 8 * 1024];
    while let Ok(length @ 1..) = stream.read(&mut piece).await {
        // This fails when nobody needs it any more.
        let _ = to.send((which, piece.iter().take(length).copied().collect())).await;
    }
}

/// The end of a stream.
#[derive(Debug)]
pub(super) struct Tail {
    bytes: Vec<u8>,
    most: usize,
}

impl Default for Tail {
    fn default() -> Self {
        Self { bytes: Vec::new(), most: MAX_KEPT }
    }
}

impl Tail {
    pub(super) fn add(&mut self, piece: &[u8]) {
        self.bytes.extend_from_slice(piece);
        if self.bytes.len() > 2 * self.most {
            self.cut();
        }
    }

    fn cut(&mut self) {
        self.bytes.drain(..self.bytes.len().saturating_sub(self.most));
    }

    pub(super) fn text(mut self) -> String {
        self.cut();
        String::from_utf8_lossy(&self.bytes).into_owned()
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

    #[test]
    fn a_tail_does_not_grow() {
        let mut tail = Tail::default();
        for number in 0..100_000 {
            tail.add(format!("line {number}\n").as_bytes());
            assert!(tail.bytes.len() <= 2 * MAX_KEPT);
        }
        let text = tail.text();
        assert!(text.len() <= MAX_KEPT && text.ends_with("line 99999\n"));
    }
}
