//! Waits for the exit of processes that are not children of the daemon.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use rustix::io::Errno;
use rustix::process::{Pid, PidfdFlags, Resource, getrlimit, pidfd_open};
use tokio::net::unix::pipe;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::super::process_info::ProcessInfo;
use super::search::{Clues, Process, Searcher};

/// The most processes that are watched, if the limit of open files allows more.
const MOST_WATCHED: u64 = 10_000;
/// How often, and how many times, to check whether a process that has exited is reaped.
const REAPING: (Duration, u32) = (Duration::from_millis(2), 50);

#[derive(Debug)]
pub(super) struct Processes {
    searcher: Searcher,
    /// Each watched process takes a file descriptor. Most of those must remain for agents and clients.
    descriptors: Arc<Semaphore>,
}

impl Processes {
    pub(super) fn new(socket: PathBuf) -> Self {
        let most = getrlimit(Resource::Nofile).current.map_or(MOST_WATCHED, |limit| MOST_WATCHED.min(limit / 4));
        Self { searcher: Searcher::new(socket), descriptors: Arc::new(Semaphore::new(usize::try_from(most).unwrap_or(0))) }
    }

    /// Waits until a process of a service has exited. If it has none, that is for ever.
    pub(super) async fn wait_for_exit(&self, clues: Clues) -> io::Result<()> {
        let mut exits = JoinSet::new();
        for process in self.searcher.find(clues).await? {
            let descriptors = Arc::clone(&self.descriptors);
            exits.spawn(async move {
                let _descriptor = descriptors.acquire().await;
                exit_of(process).await
            });
        }
        match exits.join_next().await {
            Some(exit) => exit?,
            None => std::future::pending().await,
        }
    }
}

async fn exit_of(process: Process) -> io::Result<()> {
    let exists = || ProcessInfo::of(process.id).is_some_and(|info| info.started == process.started);
    let descriptor = match pidfd_open(Pid::from_raw(process.id).ok_or(Errno::INVAL)?, PidfdFlags::empty()) {
        Err(Errno::SRCH) => return Ok(()),
        // It becomes readable at the exit, and is never read. Tokio has no safe way to wait for any descriptor.
        opened => pipe::Receiver::from_owned_fd_unchecked(opened?)?,
    };
    // Its number may have been reused since the search.
    if exists() {
        descriptor.readable().await?;
    }
    // Most agents take a zombie for a running process.
    for _ in (0..REAPING.1).take_while(|_| exists()) {
        sleep(REAPING.0).await;
    }
    Ok(())
}
