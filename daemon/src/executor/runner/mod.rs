//! The runner: a small process that is the parent of all agents, and outlives the daemon (NODE-66).
//!
//! Each daemon starts its own, and talks to it through a pair of sockets that nobody else can open. The runner of a crashed daemon takes no
//! new work. It finishes its agents, leaves their results in their records, and hands the pipes of services to the next runner.

mod messages;
mod program;
mod supervision;

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use tokio::sync::{Notify, mpsc, oneshot};
use tokio::time::timeout;

use self::messages::{Order, line_of};
use self::supervision::Request;
use super::call_limits::CallLimits;
use super::call_record::Record;
use super::earlier_calls::{self, LOST_RESULT};
use super::folders;
use super::job::Job;
use super::process::{LAST_WAIT, ProgramResult};
use crate::core::CallEnd;

pub(crate) use self::program::serve;

/// The argument that makes the daemon's program a runner.
pub(crate) const ARGUMENT: &str = "--run-agents";
/// The name of the process. With the daemon's name in it, it would be killed together with the daemon.
const NAME: &str = "pengine-runner";
/// The variable with the folder in which runners mark the pipes of services.
const PIPES_VARIABLE: &str = "PENGINE_PIPES";

/// The daemon's side of its runner.
#[derive(Debug)]
pub(super) struct Runner {
    requests: mpsc::UnboundedSender<Request>,
    last_job: AtomicU64,
    /// Has the runner killed, because a job is long overdue.
    hangs: Arc<Notify>,
}

impl Runner {
    /// Starts a runner, and another one whenever that has ended. `program` understands [`ARGUMENT`].
    pub(super) fn start(program: PathBuf, pipes: PathBuf) -> Self {
        let (requests, receiver) = mpsc::unbounded_channel();
        let runner = Self { requests, last_job: AtomicU64::new(0), hangs: Arc::default() };
        tokio::spawn(supervision::supervise(program, pipes, receiver, runner.hangs.clone()));
        runner
    }

    /// Has a job carried out. None if it is still to be done: no runner has begun it, or it is a check whose runner has died.
    pub(super) async fn run(&self, job: &Job, limits: &CallLimits) -> io::Result<Option<ProgramResult>> {
        let id = self.last_job.fetch_add(1, Ordering::Relaxed);
        // JSON can't hold a path that is no text.
        let Ok(order) = line_of(&Order::Run(id, job)) else { return Ok(None) };
        let (sender, mut answer) = oneshot::channel();
        self.send(Request { line: order, answer: Some((id, sender)) });
        let answer = tokio::select! {
            biased;
            answer = &mut answer => answer,
            end = limits.reached() => {
                if end == CallEnd::Cancelled {
                    self.send(Request { line: line_of(&Order::<Job>::Cancel(id))?, answer: None });
                }
                match timeout(job.program.grace + 2 * LAST_WAIT, &mut answer).await {
                    Ok(answer) => answer,
                    Err(_) => {
                        self.hangs.notify_waiters();
                        answer.await
                    }
                }
            }
        };
        match answer {
            Ok(result) => Ok(result),
            Err(_) => after_death(job, limits).await,
        }
    }

    fn send(&self, request: Request) {
        // That task ends only with the daemon.
        let _ = self.requests.send(request);
    }
}

/// What has become of a job whose runner has died.
async fn after_death(job: &Job, limits: &CallLimits) -> io::Result<Option<ProgramResult>> {
    let has_begun = Record::read(job.record())?.beginning.is_some();
    let result = earlier_calls::result_of(job.record(), job.time, job.program.grace, limits).await?;
    if !job.origin.is_lasting {
        folders::unless_missing(std::fs::remove_file(job.record()))?;
    }
    Ok(result.or_else(|| (has_begun && !job.is_check).then(|| ProgramResult::Refused(LOST_RESULT.to_owned()))))
}
