//! Keeps a runner running, and passes orders and answers on.

use std::collections::HashMap;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::process::{Child, Command};
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};
use tracing::warn;

use super::super::launch;
use super::super::process::{LAST_WAIT, ProgramResult};
use super::messages::{self, Answer, NotDone};
use super::{ARGUMENT, NAME, PIPES_VARIABLE};
use crate::open_files;

/// The shortest time between two starts. Meanwhile, the daemon runs its agents itself.
const PAUSE: Duration = Duration::from_secs(1);

/// It is dropped once the runner is dead.
type Waiter = oneshot::Sender<Result<ProgramResult, NotDone>>;

#[derive(Debug)]
pub(super) struct Request {
    pub(super) line: String,
    /// The number of the job, and who waits for it.
    pub(super) answer: Option<(u64, Waiter)>,
}

pub(super) async fn supervise(
    program: PathBuf,
    pipes: PathBuf,
    mut requests: mpsc::UnboundedReceiver<Request>,
    hangs: Arc<Notify>,
) {
    while !requests.is_closed() {
        let next_start = Instant::now() + PAUSE;
        match start(&program, &pipes) {
            Ok((mut runner, socket)) => {
                let waiters = Mutex::default();
                let what = tokio::select! {
                    ended = exchange(socket, &mut requests, &waiters) => if ended.is_ok() { return } else { "has exited" },
                    () = hangs.notified() => "doesn't answer",
                };
                warn!("{NAME} {what}, so another one is started. Its monitors are repeated, and its other operations fail");
                // It may be dead already, and starts nothing more even if the kernel holds it.
                let _ = timeout(LAST_WAIT, runner.kill()).await;
            }
            Err(error) => warn!("{NAME} can't be started, so a crash of the daemon would make running operations fail: {error}"),
        }
        while Instant::now() < next_start
            && let Ok(Some(request)) = timeout_at(next_start, requests.recv()).await
        {
            drop(request.answer.map(|(_, waiter)| waiter.send(Err(NotDone::NoRunner))));
        }
    }
}

/// Unlike an agent, the runner keeps the daemon's priority and its protection from the OOM killer.
fn start(program: &Path, pipes: &Path) -> io::Result<(Child, UnixStream)> {
    let mut command = Command::new(program);
    let socket = launch::as_helper(&mut command, ARGUMENT)?;
    launch::withhold_open_files();
    command.env(open_files::VARIABLE, open_files::of_agents().to_string());
    Ok((command.arg0(NAME).env(PIPES_VARIABLE, pipes).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?, socket))
}

/// Succeeds when the daemon has no more requests.
async fn exchange(
    socket: UnixStream,
    requests: &mut mpsc::UnboundedReceiver<Request>,
    waiters: &Mutex<HashMap<u64, Waiter>>,
) -> io::Result<()> {
    let (answers, mut orders) = socket.into_split();
    let waiters = || waiters.lock().unwrap_or_else(PoisonError::into_inner);
    let write = async {
        while let Some(Request { line, answer }) = requests.recv().await {
            waiters().extend(answer);
            orders.write_all(line.as_bytes()).await?;
        }
        Ok(())
    };
    let read = async {
        let mut answers = BufReader::new(answers).lines();
        loop {
            let Answer { job, result } = messages::next(&mut answers).await?;
            drop(waiters().remove(&job).map(|waiter| waiter.send(result)));
        }
    };
    tokio::select! {
        ended = write => ended,
        ended = read => ended,
    }
}
