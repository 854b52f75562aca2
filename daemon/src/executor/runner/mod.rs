//! The runner: a small process that is the parent of all agents, and outlives the daemon (NODE-66).
//!
//! Each daemon starts its own, and talks to it through a pair of sockets that nobody else can open. The runner of a crashed daemon takes no
//! new work. It finishes its agents, leaves their results in their records, and hands the pipes of services to the next runner.

mod messages;
mod program;
mod supervision;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use pengine_controller::core::CallEnd;
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::time::timeout;

pub(super) use self::messages::NotDone;
use self::messages::{Order, line_of};
pub(crate) use self::program::serve;
use self::supervision::Request;
use super::call_limits::CallLimits;
use super::call_record::{Record, unnoted_agent};
use super::earlier_calls::{self, LOST_RESULT};
use super::folders;
use super::job::Job;
use super::process::{LAST_WAIT, ProgramResult};
use super::process_info::{ProcessInfo, Variables, ticks_since_boot};
use super::process_tree::Process;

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
    /// How many jobs have ended.
    answers: AtomicU64,
    /// Has the runner killed, because a job is long overdue.
    hangs: Arc<Notify>,
}

impl Runner {
    /// Starts a runner, and another one whenever that has ended. `program` understands [`ARGUMENT`].
    pub(super) fn start(program: PathBuf, pipes: PathBuf) -> Self {
        let (requests, receiver) = mpsc::unbounded_channel();
        let runner = Self { requests, last_job: AtomicU64::new(0), answers: AtomicU64::new(0), hangs: Arc::default() };
        tokio::spawn(supervision::supervise(program, pipes, receiver, runner.hangs.clone()));
        runner
    }

    /// Has a job carried out.
    pub(super) async fn run(&self, job: &Job, limits: &CallLimits) -> io::Result<Result<ProgramResult, NotDone>> {
        let (id, sent_at) = (self.last_job.fetch_add(1, Ordering::Relaxed), ticks_since_boot());
        // JSON can't hold a path that is no text.
        let Ok(order) = line_of(&Order::Run(id, job)) else { return Ok(Err(NotDone::NoRunner)) };
        let (sender, mut answer) = oneshot::channel();
        self.send(Request { line: order, answer: Some((id, sender)) });
        let answer = tokio::select! {
            biased;
            answer = &mut answer => answer,
            Err(error) = self.pass_on_extra_time(id, limits) => return Err(error),
            end = limits.reached() => {
                if end == CallEnd::Cancelled {
                    self.send(Request { line: line_of(&Order::<Job>::Cancel(id))?, answer: None });
                }
                match self.last_wait(job, &mut answer).await {
                    Some(answer) => answer,
                    None => {
                        self.hangs.notify_waiters();
                        answer.await
                    }
                }
            }
        };
        self.answers.fetch_add(1, Ordering::Relaxed);
        match answer {
            Ok(result) => Ok(result),
            Err(_) => Ok(Box::pin(after_death(job, sent_at, limits)).await?.ok_or(NotDone::NoRunner)),
        }
    }

    async fn pass_on_extra_time(&self, id: u64, limits: &CallLimits) -> io::Result<()> {
        let mut extra = limits.extra.clone();
        while extra.changed().await.is_ok() {
            self.send(Request { line: line_of(&Order::<Job>::Extend(id, *extra.borrow()))?, answer: None });
        }
        Ok(())
    }

    /// Waits for the answer to a job that is overdue. None if the runner hangs. A runner that still answers other jobs is only behind,
    /// and killing it would make these fail.
    async fn last_wait<T>(&self, job: &Job, answer: &mut (impl Future<Output = T> + Unpin)) -> Option<T> {
        loop {
            let answers = self.answers.load(Ordering::Relaxed);
            match timeout(job.program.grace + 2 * LAST_WAIT, &mut *answer).await {
                Ok(answer) => return Some(answer),
                Err(_) if self.answers.load(Ordering::Relaxed) == answers => return None,
                Err(_) => {}
            }
        }
    }

    fn send(&self, request: Request) {
        // That task ends only with the daemon.
        let _ = self.requests.send(request);
    }
}

/// What has become of a job whose runner has died.
async fn after_death(job: &Job, sent_at: u64, limits: &CallLimits) -> io::Result<Option<ProgramResult>> {
    let is_recorded = Record::read(job.record())?.beginning.is_some();
    // The record may have had no room, or somebody may have removed it.
    let unrecorded = if is_recorded { None } else { unnoted_agent(job.record(), sent_at) };
    let has_begun = is_recorded || unrecorded.is_some() || job.origin.is_lasting && !job.needs_record;
    earlier_calls::end_agent(unrecorded, job.program.grace).await;
    let result = earlier_calls::result_of(job.record(), job.time, job.program.grace, limits).await?;
    if !job.origin.is_lasting {
        folders::unless_missing(std::fs::remove_file(job.record()))?;
    }
    Ok(result.or_else(|| (has_begun && !job.is_check).then(|| ProgramResult::Refused(LOST_RESULT.to_owned()))))
}

/// The children of the runners whose files are below a folder.
pub(super) fn agents_of_runners(folder: &Path) -> Vec<Process> {
    let is_ours = |id| Variables::of(id).get(PIPES_VARIABLE).is_some_and(|pipes| Path::new(pipes).starts_with(folder));
    // Any user could give a process that name, and so hold up a resource.
    let is_runner = |&id: &i32| {
        ProcessInfo::name(id).as_deref() == Some(NAME)
            && ProcessInfo::user(id) == Some(rustix::process::getuid().as_raw())
            && is_ours(id)
    };
    let runners: Vec<i32> = ProcessInfo::ids().filter(is_runner).collect();
    let is_agent = |&id: &i32| {
        !runners.is_empty() && ProcessInfo::of(id).is_some_and(|info| runners.contains(&info.parent) && !info.is_dead)
    };
    ProcessInfo::ids().filter(is_agent).map(|id| Process::with_id(id.cast_unsigned())).collect()
}
