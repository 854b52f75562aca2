//! A process that decides one request (`decision/`), seen from the service.

use std::io;
use std::process::Stdio;

use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command};

use crate::arguments::ServiceOptions;
use crate::decision::{Job, Outcome};
use crate::log::{Level, log};

/// This program, even if its file has been replaced since it was started.
pub const OWN_PROGRAM: &str = "/proc/self/exe";

/// How much of a crashed process's last words is logged.
const LAST_WORDS: u64 = 1000;

/// A process that waits for a request, or works on it. It is killed when this is dropped before it has answered.
#[derive(Debug)]
pub struct Worker {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    errors: ChildStderr,
    has_answered: bool,
}

impl Worker {
    /// Starts a process.
    pub fn start(options: &ServiceOptions) -> io::Result<Self> {
        let mut command = Command::new(OWN_PROGRAM);
        command.arg0("pengine-schedulerd").args(options.to_arguments()).arg("decide").env("RUST_BACKTRACE", "0");
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let missing = || io::Error::from(io::ErrorKind::BrokenPipe);
        let input = child.stdin.take().ok_or_else(missing)?;
        let output = BufReader::new(child.stdout.take().ok_or_else(missing)?);
        let errors = child.stderr.take().ok_or_else(missing)?;
        Ok(Self { child, input, output, errors, has_answered: false })
    }

    /// Returns the process if it is still there.
    pub fn alive(mut self) -> Option<Self> {
        matches!(self.child.try_wait(), Ok(None)).then_some(self)
    }

    /// Hands over a request and waits for the outcome. An answer comes with its datagrams.
    pub async fn work(&mut self, job: &Job) -> io::Result<(Outcome, Vec<Vec<u8>>)> {
        let mut line = serde_json::to_vec(job)?;
        line.push(b'\n');
        self.input.write_all(&line).await?;
        self.input.write_all(&job.message.content).await?;
        self.input.flush().await?;
        let mut line = String::new();
        if self.output.read_line(&mut line).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        let outcome = serde_json::from_str(&line)?;
        let mut datagrams = Vec::new();
        if let Outcome::Answer { datagrams: sizes, .. } = &outcome {
            for &size in sizes {
                let mut datagram = vec![0; size];
                self.output.read_exact(&mut datagram).await?;
                datagrams.push(datagram);
            }
        }
        self.has_answered = true;
        Ok((outcome, datagrams))
    }

    /// Says how a process ended that gave no answer.
    pub async fn obituary(&mut self) -> String {
        let mut words = Vec::new();
        // Without last words, the status says enough.
        let _ = (&mut self.errors).take(LAST_WORDS).read_to_end(&mut words).await;
        let words = String::from_utf8_lossy(&words);
        let words: Vec<&str> = words.lines().map(str::trim).filter(|line| !line.is_empty()).take(2).collect();
        let status = self.child.wait().await.map_or_else(|error| error.to_string(), |status| status.to_string());
        if words.is_empty() { status } else { format!("{status}: {}", words.join(" ")) }
    }

    /// Waits until the process has saved the input.
    pub async fn finish(mut self) {
        let end = self.obituary().await;
        if !matches!(self.child.try_wait(), Ok(Some(status)) if status.success()) {
            log(Level::Warning, format_args!("The last plan is in use, but its log or saved input may be incomplete ({end})"));
        }
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        if !self.has_answered {
            // It may have ended already.
            let _ = self.child.start_kill();
        }
    }
}
