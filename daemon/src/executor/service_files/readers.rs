//! Starts readers, gives them requests, and kills those that take too long.

use std::io::{self, ErrorKind};
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::process::Child;
use tokio::sync::{Semaphore, oneshot};
use tokio::time::timeout;

use super::super::launch;
use super::messages::{Reply, Request, Task};
use super::passes::Pass;
use super::reader::ARGUMENT;

/// How long a request may take.
const PATIENCE: Duration = Duration::from_secs(5);
/// How many readers work at once, on either kind of file systems. That includes killed ones which the kernel doesn't let go.
const MOST_BUSY: usize = 8;
/// How many readers wait for the next request.
const MOST_IDLE: usize = 1;

#[derive(Debug)]
pub(super) struct Readers {
    program: Option<PathBuf>,
    idle: Mutex<Vec<Reader>>,
    on_system: Semaphore,
    on_mounts: Semaphore,
}

/// It ends by itself when its socket is closed.
#[derive(Debug)]
struct Reader {
    process: Child,
    socket: BufReader<UnixStream>,
}

impl Readers {
    pub(super) fn new(program: Option<PathBuf>) -> Self {
        Self { program, idle: Mutex::default(), on_system: Semaphore::new(MOST_BUSY), on_mounts: Semaphore::new(MOST_BUSY) }
    }

    pub(super) fn prepare(&self) {
        // The first request tries again.
        self.idle().extend(self.start().ok());
    }

    /// The error is [`ErrorKind::Interrupted`] if the pass has expired.
    pub(super) async fn ask(self: &Arc<Self>, mut tasks: Vec<Task>, pass: Option<Pass>) -> io::Result<Reply> {
        // JSON has no other paths.
        tasks.retain(|task| task.path.to_str().is_some());
        if tasks.is_empty() || self.program.is_none() {
            return Ok(Reply::default());
        }
        let (readers, (answer, reply)) = (Arc::clone(self), oneshot::channel());
        // A reader must be followed to its end, even if the caller is cancelled.
        tokio::spawn(async move { readers.follow(tasks, pass, answer).await });
        reply.await.map_err(io::Error::other)?
    }

    async fn follow(&self, tasks: Vec<Task>, pass: Option<Pass>, answer: oneshot::Sender<io::Result<Reply>>) {
        let (mut stay, mut place, mut busy) = (pass.as_ref().map(Pass::enter), None, None);
        let work = async {
            place = Some(if pass.is_some() { &self.on_mounts } else { &self.on_system }.acquire().await);
            busy.insert(self.take()?).ask(&Request { tasks, may_enter_mounts: pass.is_some() }).await
        };
        let expiry = async {
            match &mut stay {
                Some(stay) => stay.expiry().await,
                None => std::future::pending().await,
            }
        };
        let reply = tokio::select! {
            biased;
            () = expiry => Err(io::Error::new(ErrorKind::Interrupted, "their file system may have to be unmounted")),
            reply = timeout(PATIENCE, work) => reply.unwrap_or_else(|elapsed| Err(elapsed.into())),
        };
        drop(pass);
        if reply.is_ok() {
            let mut idle = self.idle();
            idle.extend(busy.take());
            idle.truncate(MOST_IDLE);
        }
        // The caller may be gone, and so may the reader.
        let _ = answer.send(reply);
        if let Some(mut reader) = busy {
            let _ = reader.process.kill().await;
        }
        drop((stay, place));
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Reader>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self) -> io::Result<Reader> {
        let mut idle = self.idle();
        idle.retain_mut(|reader| matches!(reader.process.try_wait(), Ok(None)));
        idle.pop().map_or_else(|| self.start(), Ok)
    }

    fn start(&self) -> io::Result<Reader> {
        let mut command = launch::command(self.program.as_ref().ok_or(ErrorKind::Unsupported)?);
        let socket = launch::as_helper(&mut command, ARGUMENT)?;
        let process = launch::spawn(command.stdout(Stdio::null()).stderr(Stdio::null()))?;
        Ok(Reader { process, socket: BufReader::new(socket) })
    }
}

impl Reader {
    async fn ask(&mut self, request: &Request) -> io::Result<Reply> {
        self.socket.write_all((serde_json::to_string(request)? + "\n").as_bytes()).await?;
        let mut line = String::new();
        self.socket.read_line(&mut line).await?;
        Ok(serde_json::from_str(&line)?)
    }
}
