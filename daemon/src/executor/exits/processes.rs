//! Waits for the exit of processes that are not children of the daemon.

use std::io;
use std::os::unix::process::ExitStatusExt as _;
use std::path::PathBuf;
use std::process::ExitStatus;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use pengine_controller::core::ExitKind;
use rustix::io::Errno;
use rustix::process::{Pid, PidfdFlags, Resource, Signal, getrlimit, pidfd_open};
use tokio::net::unix::pipe;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::super::process_info::{ProcessInfo, REQUESTS};
use super::super::service_files::ServiceFiles;
use super::search::{Clues, Process, Searcher, Service};
use super::statuses::Statuses;

/// The most processes that are watched, if the limit of open files allows more.
const MOST_WATCHED: u64 = 10_000;
/// How often, and how many times, to check whether a process that has exited is reaped.
const REAPING: (Duration, u32) = (Duration::from_millis(2), 50);

/// The signals of faults, and the one by which the kernel kills a process when memory runs out.
const CRASHES: [Signal; 8] =
    [Signal::KILL, Signal::SEGV, Signal::ABORT, Signal::BUS, Signal::ILL, Signal::FPE, Signal::SYS, Signal::TRAP];
/// Shells and Java exit with the sum of this and the number of a signal that has ended them.
const BY_SIGNAL: i32 = 128;

#[derive(Debug)]
pub(super) struct Processes {
    searcher: Searcher,
    /// Each watched process takes a file descriptor. Most of those must remain for agents and clients.
    descriptors: Arc<Semaphore>,
    /// Listens from the first watch on. None where the kernel sends no events.
    statuses: OnceLock<Option<Arc<Statuses>>>,
}

impl Processes {
    pub(super) fn new(socket: PathBuf) -> Self {
        let most = getrlimit(Resource::Nofile).current.map_or(MOST_WATCHED, |limit| MOST_WATCHED.min(limit / 4));
        let descriptors = Arc::new(Semaphore::new(usize::try_from(most).unwrap_or(0)));
        Self { searcher: Searcher::new(socket), descriptors, statuses: OnceLock::new() }
    }

    fn statuses(&self) -> Option<Arc<Statuses>> {
        let listen = || match Statuses::listen() {
            Ok(statuses) => Some(Arc::new(statuses)),
            Err(error) => {
                tracing::debug!("the kernel sends no process events, so the statuses of some exits will be unknown: {error}");
                None
            }
        };
        self.statuses.get_or_init(listen).clone()
    }

    /// The processes of a service.
    pub(super) async fn find(&self, clues: Clues, files: &ServiceFiles) -> io::Result<Service> {
        self.searcher.find(clues, files).await
    }

    /// The tasks that wait for the exits of a service's processes.
    pub(super) fn exits_of(&self, service: &Service) -> JoinSet<io::Result<Exit>> {
        let mut exits = JoinSet::new();
        for process in service.processes() {
            let (descriptors, statuses) = (Arc::clone(&self.descriptors), self.statuses());
            exits.spawn(async move {
                let _descriptor = descriptors.acquire().await;
                exit_of(process, statuses.as_deref()).await
            });
        }
        exits
    }
}

/// The end of a process.
pub(super) struct Exit {
    pub(super) process: i32,
    /// None if it had ended before its watch began.
    pub(super) name: Option<String>,
    pub(super) status: Option<ExitStatus>,
}

impl Exit {
    pub(super) fn kind(&self) -> ExitKind {
        self.status.map_or(ExitKind::Unknown, kind_of)
    }
}

async fn exit_of(process: Process, statuses: Option<&Statuses>) -> io::Result<Exit> {
    let unknown = Exit { process: process.id, name: ProcessInfo::name(process.id), status: None };
    let info = || ProcessInfo::of(process.id).filter(|info| info.started == process.started);
    let descriptor = match pidfd_open(Pid::from_raw(process.id).ok_or(Errno::INVAL)?, PidfdFlags::empty()) {
        Err(Errno::SRCH) => return Ok(unknown),
        // It becomes readable at the exit, and is never read. Tokio has no safe way to wait for any descriptor.
        opened => pipe::Receiver::from_owned_fd_unchecked(opened?)?,
    };
    // Its number may have been reused since the search.
    let Some(living) = info() else { return Ok(unknown) };
    descriptor.readable().await?;
    // Only a zombie shows its status, so the parent may be quicker. To those who may not inspect it, it shows a success.
    let mut status = info().and_then(|zombie| zombie.exit_status).filter(|_| living.may_be_inspected);
    if status.is_none()
        && let Some(statuses) = statuses
    {
        status = statuses.of(process.id).await;
    }
    // Most agents take a zombie for a running process.
    for _ in (0..REAPING.1).take_while(|_| info().is_some()) {
        sleep(REAPING.0).await;
    }
    Ok(Exit { status, ..unknown })
}

/// Many servers exit with an error status when they are asked to terminate, so such a status proves no crash.
fn kind_of(status: ExitStatus) -> ExitKind {
    let is_among = |signals: &[Signal], number: i32| signals.iter().any(|signal| signal.as_raw() == number);
    match (status.code(), status.signal()) {
        (Some(code), _) if code == 0 || is_among(&REQUESTS, code - BY_SIGNAL) => ExitKind::Clean,
        (_, Some(signal)) if is_among(&REQUESTS, signal) => ExitKind::Clean,
        (_, Some(signal)) if is_among(&CRASHES, signal) => ExitKind::Crash,
        _ => ExitKind::Unknown,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::process::{Command, Stdio};

    use super::*;

    /// EXEC-33: the status of a process tells a crash from a clean exit, where it can.
    #[tokio::test]
    async fn the_way_in_which_a_process_ends_is_noticed() {
        let ends = [
            ("kill -KILL $$", ExitKind::Crash),
            ("ulimit -c 0; kill -SEGV $$", ExitKind::Crash),
            ("kill -TERM $$", ExitKind::Clean),
            ("exit 0", ExitKind::Clean),
            ("exit 143", ExitKind::Clean),
            ("exit 1", ExitKind::Unknown),
        ];
        for (end, expected) in ends {
            let mut child = Command::new("sh").args(["-c", &format!("read line; {end}")]).stdin(Stdio::piped()).spawn().unwrap();
            let id = i32::try_from(child.id()).unwrap();
            // A new program has no arguments for a moment.
            let info = std::iter::repeat_with(|| ProcessInfo::of(id).unwrap()).find(|info| info.may_be_inspected).unwrap();
            let let_go = async { drop(child.stdin.take()) };
            let (kind, ()) = tokio::join!(biased; exit_of(Process { started: info.started, id }, None), let_go);
            assert_eq!(kind.unwrap().kind(), expected, "{end}");
            child.wait().unwrap();
        }
    }
}
