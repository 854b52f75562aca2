//! Finds the main processes of a service. Its workers come and go, so only processes that have outlived their parents are considered.
//!
//! A wrong guess costs one extra monitor, and a missed process the wait for a regular one.

use std::collections::{BTreeSet, HashMap};
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use pengine_control::SOCKET_VARIABLE;
use tokio::sync::oneshot;

use super::super::environment::INSTANCE;
use super::super::process_info::{ProcessInfo, Variables};
use crate::core::AgentCall;

/// The most processes that are watched for one resource.
const MOST_PROCESSES: usize = 8;
/// The shortest pause after a look at all processes. The searches that are asked for meanwhile share the next one.
const PAUSE: Duration = Duration::from_millis(200);
/// A pause is also this many times as long as the look, which limits the CPU time on a large machine.
const PAUSE_FACTOR: u32 = 20;

/// What tells the processes of a resource.
#[derive(Debug, Clone)]
pub(super) struct Clues {
    pub(super) resource: String,
    pid_files: Vec<PathBuf>,
    /// When its agent may have started processes, in clock ticks.
    launches: Vec<RangeInclusive<u64>>,
    /// Processes that started before this clock tick are left out.
    pub(super) started_since: u64,
}

impl Clues {
    pub(super) fn of(call: &AgentCall, launches: Vec<RangeInclusive<u64>>) -> Self {
        let files = call.parameters.iter().filter(|(name, value)| name.contains("pid") && value.starts_with('/'));
        Self {
            resource: call.resource.clone(),
            pid_files: files.map(|(_, path)| path.into()).collect(),
            launches,
            started_since: 0,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Process {
    /// When it started, in clock ticks. The oldest processes sort first.
    pub(super) started: u64,
    pub(super) id: i32,
}

type Search = (Clues, oneshot::Sender<io::Result<Vec<Process>>>);

/// Searches in a thread of its own, because a pid file or the memory of a process may be on a disk that hangs.
#[derive(Debug)]
pub(super) struct Searcher {
    /// The daemon's socket. It tells its services from those of another daemon.
    socket: PathBuf,
    thread: OnceLock<mpsc::Sender<Search>>,
}

impl Searcher {
    pub(super) fn new(socket: PathBuf) -> Self {
        Self { socket, thread: OnceLock::new() }
    }

    pub(super) async fn find(&self, clues: Clues) -> io::Result<Vec<Process>> {
        let searches = match self.thread.get() {
            Some(searches) => searches,
            None => {
                let ((searches, asked), socket) = (mpsc::channel(), self.socket.clone());
                thread::Builder::new().name("processes".to_owned()).spawn(move || serve(&asked, &socket))?;
                self.thread.get_or_init(|| searches)
            }
        };
        let (answer, found) = oneshot::channel();
        searches.send((clues, answer)).map_err(|_| io::ErrorKind::BrokenPipe)?;
        found.await.map_err(io::Error::other)?
    }
}

fn serve(asked: &mpsc::Receiver<Search>, socket: &Path) {
    while let Ok(first) = asked.recv() {
        // A search needs a look that begins after it was asked for.
        let searches: Vec<Search> = std::iter::once(first).chain(asked.try_iter()).collect();
        let begun = Instant::now();
        let detached = detached_processes(socket);
        let pause = PAUSE.max(begun.elapsed() * PAUSE_FACTOR);
        for (clues, answer) in searches {
            let found = detached.as_ref().map(|detached| choose(&clues, detached)).map_err(|error| error.kind().into());
            // The watch may have been cancelled.
            let _ = answer.send(found);
        }
        thread::sleep(pause);
    }
}

/// A process that may have outlived the agent which started it.
#[derive(Debug)]
struct Detached {
    process: Process,
    /// The resource in its environment. Many servers overwrite that, and `su -` clears it.
    resource: Option<String>,
    is_child_of_init: bool,
}

/// The children of init and of the daemon's other ancestors, one of which adopts what agents leave behind.
fn detached_processes(socket: &Path) -> io::Result<Vec<Detached>> {
    let mut all = HashMap::new();
    for entry in fs::read_dir("/proc")? {
        let id = entry?.file_name().to_str().and_then(|name| name.parse::<i32>().ok());
        all.extend(id.and_then(|id| Some((id, ProcessInfo::of(id).filter(|info| !info.is_dead)?))));
    }
    let own = i32::try_from(std::process::id()).map_err(io::Error::other)?;
    let parent_of = |id: &i32| all.get(id).map(|info| info.parent).filter(|&parent| parent > 0);
    let ancestors: BTreeSet<i32> = std::iter::successors(parent_of(&own), parent_of).take(all.len()).chain([1]).collect();
    let adopted = all.iter().filter(|&(id, info)| ancestors.contains(&info.parent) && !ancestors.contains(id));
    // If the daemon is init, the agents themselves are among its children.
    let found = adopted.filter(|&(&id, info)| id != own && info.parent != own).filter_map(|(&id, info)| {
        let variables = Variables::of(id);
        variables.get(SOCKET_VARIABLE).is_none_or(|theirs| Path::new(theirs) == socket).then(|| Detached {
            process: Process { started: info.started, id },
            resource: variables.get(INSTANCE).map(str::to_owned),
            is_child_of_init: info.parent == 1,
        })
    });
    Ok(found.collect())
}

fn choose(clues: &Clues, detached: &[Detached]) -> Vec<Process> {
    let belongs = |candidate: &&Detached| match &candidate.resource {
        Some(resource) => *resource == clues.resource,
        None => candidate.is_child_of_init && clues.launches.iter().any(|launch| launch.contains(&candidate.process.started)),
    };
    let named: BTreeSet<Process> = clues.pid_files.iter().filter_map(|path| process_in(path)).collect();
    let others: BTreeSet<Process> = detached.iter().filter(belongs).map(|candidate| candidate.process).collect();
    let found = named.iter().chain(others.difference(&named)).copied();
    found.filter(|process| process.started >= clues.started_since).take(MOST_PROCESSES).collect()
}

/// The running process that a pid file names. The parameter may well be something else.
fn process_in(path: &Path) -> Option<Process> {
    let mut text = String::new();
    // Opening a pipe would block.
    File::open(Some(path).filter(|path| path.is_file())?).ok()?.take(64).read_to_string(&mut text).ok()?;
    let id = text.split_whitespace().next()?.parse().ok().filter(|&id| id > 0)?;
    ProcessInfo::of(id).filter(|info| !info.is_dead).map(|info| Process { started: info.started, id })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_without_a_resource_belongs_to_the_call_during_which_it_started() {
        let detached = |id, started, resource: Option<&str>| Detached {
            process: Process { started, id },
            resource: resource.map(str::to_owned),
            is_child_of_init: true,
        };
        let all = [detached(1, 5, Some("web")), detached(2, 15, Some("db")), detached(3, 15, None), detached(4, 25, None)];
        let clues = Clues { resource: "web".to_owned(), pid_files: Vec::new(), launches: vec![10..=20], started_since: 0 };
        assert_eq!(choose(&clues, &all).iter().map(|process| process.id).collect::<Vec<_>>(), [1, 3]);
    }
}
