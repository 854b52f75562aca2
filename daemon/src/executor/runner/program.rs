//! The runner's own process. It knows commands, timeouts, output and exit statuses, and nothing about clusters.

use std::collections::HashMap;
use std::io;
use std::os::fd::AsFd as _;
use std::time::Duration;

use rustix::process::{Pid, getppid};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::super::call_limits::CallLimits;
use super::super::job::Job;
use super::super::service_pipes;
use super::messages::{self, Answer, NotDone, Order};
use super::{NAME, PIPES_VARIABLE};

/// How often to look for pipes to take over, or that the next runner has taken.
const HANDOVER_INTERVAL: Duration = Duration::from_secs(5);

/// Works for the daemon at its standard input. It ends when it has no daemon, no agent and no pipe left.
pub(crate) fn serve() -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let ended = runtime.block_on(async {
        // Scripts send this to all processes of the daemon's program, and a daemon needs its runner to shut down.
        let mut terminate = signal(SignalKind::terminate())?;
        rustix::thread::set_name(&std::ffi::CString::new(NAME)?)?;
        service_pipes::mark_in(std::env::var_os(PIPES_VARIABLE).ok_or(io::ErrorKind::InvalidInput)?.into());
        let socket = std::os::unix::net::UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
        let daemon = rustix::net::sockopt::socket_peercred(&socket)?.pid;
        socket.set_nonblocking(true)?;
        let mut jobs = JoinSet::new();
        tokio::select! {
            _ = take_orders(UnixStream::from_std(socket)?, daemon, &mut jobs) => {}
            () = take_over_pipes() => {}
            () = async { while terminate.recv().await.is_some() {} } => {}
        }
        tokio::select! {
            () = finish(jobs) => {}
            _ = terminate.recv() => {}
        }
        Ok(())
    });
    runtime.shutdown_background();
    ended
}

/// Returns when the daemon has ended.
async fn take_orders(socket: UnixStream, daemon: Pid, jobs: &mut JoinSet<Answer>) -> io::Result<()> {
    let (orders, mut answers) = socket.into_split();
    let mut orders = BufReader::new(orders).lines();
    let mut controls = HashMap::<u64, (watch::Sender<bool>, watch::Sender<Duration>)>::new();
    loop {
        tokio::select! {
            order = messages::next::<Order<Job>>(&mut orders) => match order? {
                Order::Run(id, job) => {
                    let (cancel, cancelled) = watch::channel(false);
                    let (extend, extra) = watch::channel(Duration::ZERO);
                    controls.insert(id, (cancel, extend));
                    let limits = CallLimits::new(job.time, cancelled).with_extra(extra);
                    jobs.spawn(run(id, job, daemon, limits));
                }
                Order::Cancel(id) => drop(controls.get(&id).map(|(cancel, _)| cancel.send_replace(true))),
                Order::Extend(id, extra) => drop(controls.get(&id).map(|(_, extend)| extend.send_replace(extra))),
            },
            Some(answer) = jobs.join_next() => {
                let answer = answer?;
                controls.remove(&answer.job);
                answers.write_all(messages::line_of(&answer)?.as_bytes()).await?;
            }
        }
    }
}

async fn run(id: u64, job: Job, daemon: Pid, limits: CallLimits) -> Answer {
    // The next daemon takes a call without a record for one that never began. So the agent starts only if this daemon has outlived the
    // first note. After a crash, the record's path may even belong to another call.
    let has_daemon = || getppid() == Some(daemon);
    let record = match has_daemon().then(|| job.begin()) {
        Some(Ok(record)) if has_daemon() || record.clear().is_err() => Some(record),
        Some(Err(_)) if !job.needs_record && has_daemon() => None,
        Some(Err(error)) => return Answer { job: id, result: Err(NotDone::Unrecorded(error.to_string())) },
        _ => return Answer { job: id, result: Err(NotDone::NoRunner) },
    };
    Answer { job: id, result: Ok(job.run(record, &limits.with_time(job.time).with_extra(limits.extra)).await) }
}

async fn take_over_pipes() {
    loop {
        // What can't be taken over now stays with the earlier runner, or is tried again.
        let _ = service_pipes::take_over().await;
        sleep(HANDOVER_INTERVAL).await;
    }
}

async fn finish(mut jobs: JoinSet<Answer>) {
    while jobs.join_next().await.is_some() {}
    while service_pipes::needs_this_process() {
        sleep(HANDOVER_INTERVAL / 5).await;
    }
}
