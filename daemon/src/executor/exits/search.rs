//! Finds the processes of a service. Its workers come and go, so only processes that have outlived their parents are considered.
//!
//! A wrong guess costs one extra monitor, and a missed process the wait for a regular one.

use std::collections::{BTreeSet, HashMap};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::{OnceLock, mpsc};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use pengine_control::SOCKET_VARIABLE;
use pengine_controller::core::AgentCall;
use tokio::sync::oneshot;

use super::super::environment::INSTANCE;
use super::super::process_info::{ProcessInfo, Variables};
use super::super::service_files::{Finding, Party, ServiceFiles, Task, Wanted};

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

/// The processes of a service.
#[derive(Debug, Default)]
pub(super) struct Service {
    /// The main process is one of these.
    pub(super) candidates: Vec<Process>,
    pub(super) helpers: Vec<Process>,
    /// Pid files name the candidates.
    pub(super) has_pid_file: bool,
}

impl Service {
    pub(super) fn processes(&self) -> impl Iterator<Item = Process> {
        self.candidates.iter().chain(&self.helpers).copied()
    }
}

/// What a pid file says.
#[derive(Debug)]
struct Named {
    id: i32,
    /// Who but root can have written that.
    writers: BTreeSet<Party>,
}

type Search = (Clues, Vec<Named>, oneshot::Sender<io::Result<Service>>);

/// Searches in a thread of its own, because the memory of a process may be on a disk that hangs.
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

    pub(super) async fn find(&self, clues: Clues, files: &ServiceFiles) -> io::Result<Service> {
        let tasks = clues.pid_files.iter().map(|path| Task { path: path.clone(), wanted: Wanted::Process });
        let named = files.read_patiently(tasks.collect()).await.into_iter().filter_map(|(_, finding)| match finding {
            Finding::Process { id, writers } => Some(Named { id, writers }),
            _ => None,
        });
        let searches = match self.thread.get() {
            Some(searches) => searches,
            None => {
                let ((searches, asked), socket) = (mpsc::channel(), self.socket.clone());
                thread::Builder::new().name("processes".to_owned()).spawn(move || serve(&asked, &socket))?;
                self.thread.get_or_init(|| searches)
            }
        };
        let (answer, found) = oneshot::channel();
        searches.send((clues, named.collect(), answer)).map_err(|_| io::ErrorKind::BrokenPipe)?;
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
        for (clues, named, answer) in searches {
            let found = detached.as_ref().map(|detached| choose(&clues, &named, detached)).map_err(|error| error.kind().into());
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

fn choose(clues: &Clues, named: &[Named], detached: &[Detached]) -> Service {
    let belongs = |candidate: &&Detached| match &candidate.resource {
        Some(resource) => *resource == clues.resource,
        None => candidate.is_child_of_init && clues.launches.iter().any(|launch| launch.contains(&candidate.process.started)),
    };
    let is_recent = |process: &Process| process.started >= clues.started_since;
    let found: BTreeSet<Process> = detached.iter().filter(belongs).map(|candidate| candidate.process).filter(is_recent).collect();
    let main: BTreeSet<Process> = named.iter().filter_map(|named| named.process(&found)).filter(is_recent).collect();
    let (has_pid_file, others) = (!main.is_empty(), Vec::from_iter(found.difference(&main).copied().take(MOST_PROCESSES)));
    // If some are not watched, the main one may be among those.
    if has_pid_file || found.len() > MOST_PROCESSES {
        Service { candidates: Vec::from_iter(main), helpers: others, has_pid_file }
    } else {
        Service { candidates: others, helpers: Vec::new(), has_pid_file }
    }
}

impl Named {
    /// The running process. The logs of that process become evidence, so no user may name that of another one, unless it was
    /// `found` to be the service's anyway.
    fn process(&self, found: &BTreeSet<Process>) -> Option<Process> {
        let process = Process { started: ProcessInfo::of(self.id).filter(|info| !info.is_dead)?.started, id: self.id };
        let owner = ProcessInfo::user(self.id).map(Party::User);
        (found.contains(&process) || self.writers.iter().all(|&writer| Some(writer) == owner)).then_some(process)
    }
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
        let clues = Clues {
            resource: "web".to_owned(),
            pid_files: Vec::new(),
            launches: vec![RangeInclusive::new(10, 20)],
            started_since: 0,
        };
        assert_eq!(choose(&clues, &[], &all).processes().map(|process| process.id).collect::<Vec<_>>(), [1, 3]);
    }

    #[test]
    fn a_pid_file_counts_only_if_its_writer_owns_the_process() {
        let (id, user) = (std::process::id().cast_signed(), rustix::process::getuid().as_raw());
        let clues = Clues { resource: "web".to_owned(), pid_files: Vec::new(), launches: Vec::new(), started_since: 0 };
        let counts = |writer| choose(&clues, &[Named { id, writers: BTreeSet::from([writer]) }], &[]).has_pid_file;
        assert_eq!([Party::User(user), Party::User(user + 1), Party::Anybody].map(counts), [true, false, false]);
    }
}
