//! Rewinds and copies. They take long, so they run in a process of their own, which only a stop ends.
//!
//! That process and its programs have the file `repair.lock` as their standard input, so it is locked as long as any of them lives.

mod copy;
mod rewind;

use std::fs::{self, File};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use rustix::fs::{FlockOperation, flock};
use rustix::io::Errno;
use rustix::process::{Pid, Signal, kill_process_group};
use serde::{Deserialize, Serialize};

pub(crate) use self::copy::{has_user_data, old_copy};
use crate::clock::{Moment, wait_until};
use crate::error::{AtPath, Error, Result};
use crate::instance::Instance;
use crate::rule::position::Position;
use crate::server::processes;
use crate::server::sql::Connection;
use crate::server::wal::{Wal, WalFile};
use crate::state_file::{Data, State, StateFile};
use crate::{NAME, files};

/// With this argument and the path of an [`Order`], the agent's program is the repair.
pub(crate) const ARGUMENT: &str = "repair";
/// How long the server gets for a clean shutdown.
const SHUTDOWN_TIME: Duration = Duration::from_secs(600);

const LOCK: &str = "repair.lock";
const ORDER: &str = "repair.json";
const PROCESS: &str = "repair.pid";
const FAILURE: &str = "repair.failure";
const REQUEST: &str = "repair.request";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Method {
    Rewind,
    Copy,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Job {
    pub(crate) method: Method,
    /// The ballot of the instance from the moment its data is touched.
    pub(crate) floor: Position,
}

#[derive(Debug, Serialize, Deserialize)]
struct Order {
    instance: Instance,
    job: Job,
    primary: Connection,
}

/// The lock of the repair, unless one has it.
fn try_lock(instance: &Instance) -> Result<Option<File>> {
    let path = instance.run_path(LOCK);
    let file = File::create(&path).at(&path)?;
    match flock(&file, FlockOperation::NonBlockingLockExclusive) {
        Err(Errno::WOULDBLOCK) => Ok(None),
        result => result.map(|()| Some(file)).at(&path),
    }
}

pub(crate) fn is_running(instance: &Instance) -> Result<bool> {
    Ok(try_lock(instance)?.is_none())
}

/// The method of the repair that runs.
pub(crate) fn running(instance: &Instance) -> Result<Option<Method>> {
    if is_running(instance)? { Ok(Some(Order::read(&instance.run_path(ORDER))?.job.method)) } else { Ok(None) }
}

pub(crate) fn last_failure(instance: &Instance) -> Result<Option<String>> {
    let path = instance.run_path(FAILURE);
    fs::read_to_string(&path).if_present(&path)
}

/// Ends the pause before the next repair.
pub(crate) fn request(instance: &Instance) -> Result<()> {
    files::remove(&instance.run_path(FAILURE))?;
    files::replace(&instance.run_path(REQUEST), "")
}

pub(crate) fn take_request(instance: &Instance) -> Result<bool> {
    let path = instance.run_path(REQUEST);
    Ok(fs::remove_file(&path).if_present(&path)?.is_some())
}

pub(crate) fn spawn(instance: &Instance, job: Job, primary: Connection) -> Result<()> {
    let Some(lock) = try_lock(instance)? else { return Ok(()) };
    let (order, program) = (instance.run_path(ORDER), Path::new("/proc/self/exe"));
    files::remove(&instance.run_path(PROCESS))?;
    files::remove(&instance.run_path(FAILURE))?;
    files::replace(&order, serde_json::to_vec(&Order { instance: instance.clone(), job, primary })?)?;
    let mut command = Command::new(program);
    command.arg0(NAME).arg(ARGUMENT).arg(order).env_clear().current_dir("/").process_group(0);
    command.stdin(lock).stdout(Stdio::null()).stderr(Stdio::null()).spawn().map(drop).at(program)
}

/// Ends the repair with its programs. The state file says at each moment what the data is good for.
pub(crate) fn kill(instance: &Instance, deadline: Moment) -> Result<()> {
    let (path, mut group) = (instance.run_path(PROCESS), None);
    let has_ended = wait_until(deadline.remaining() / 2, || {
        if !is_running(instance)? {
            return Ok(true);
        }
        group = fs::read_to_string(&path).if_present(&path)?.and_then(|text| text.parse::<i32>().ok()).filter(|&group| group > 1);
        match group.and_then(Pid::from_raw).map(|group| kill_process_group(group, Signal::KILL)) {
            None | Some(Ok(()) | Err(Errno::SRCH)) => Ok(false),
            Some(Err(error)) => Err(error).at(&path),
        }
    })?;
    if has_ended { Ok(()) } else { Err(Error::Unstoppable(group.into_iter().collect())) }
}

/// The repair itself.
pub(crate) fn run(order: &str) -> Result<()> {
    let order = Order::read(Path::new(order))?;
    files::replace(&order.instance.run_path(PROCESS), std::process::id().to_string())?;
    let result = match order.job.method {
        Method::Rewind => order.rewind(),
        Method::Copy => order.copy(),
    };
    let Err(error) = result else { return Ok(()) };
    files::replace(&order.instance.run_path(FAILURE), error.to_string())?;
    // A copy that was only asked for must not keep an intact replica from following.
    order.update(|state| state.wants_copy &= state.data != Data::Intact)
}

/// Where repairs keep the WAL of the commits that they discard.
pub(crate) fn discarded_directory(instance: &Instance) -> PathBuf {
    instance.state_path("discarded")
}

impl Order {
    fn read(path: &Path) -> Result<Self> {
        Ok(serde_json::from_slice(&fs::read(path).at(path)?)?)
    }

    /// Changes the state between two actions of the agent, which therefore never reads the position of data that is being changed.
    fn update(&self, change: impl FnOnce(&mut State)) -> Result<()> {
        let _lock = self.instance.lock()?;
        StateFile::open(&self.instance)?.update(change)
    }

    fn stop_server(&self) -> Result<()> {
        processes::stop(&self.instance, SHUTDOWN_TIME, Moment::after(2 * SHUTDOWN_TIME))
    }

    /// Keeps the WAL after the floor if it has a commit. A client may have been told of its success, if it has cancelled its wait for
    /// the replicas, or has not waited at all. `pg_rewind` overwrites these files even behind a hard link.
    fn keep_discarded_commits(&self) -> Result<()> {
        let (wal, floor) = (Wal::open(&self.instance)?, self.job.floor);
        let history = wal.history()?;
        let (mut has_commit, mut end) = (false, floor.lsn);
        wal.read(&history, floor.lsn, |record| {
            (has_commit, end) = (record.is_commit, record.end);
            !has_commit
        })?;
        // What can't be read may have a commit, too.
        if !has_commit && end >= history.end.lsn {
            return Ok(());
        }
        let directory = discarded_directory(&self.instance).join(format!("from-{}-{:016X}", floor.timeline, floor.lsn.0));
        fs::create_dir_all(&directory).at(&directory)?;
        for path in wal.segments_from(&history, floor.lsn).into_iter().map(|segment| wal.path(WalFile::Segment(segment))) {
            let copy = directory.join(path.file_name().unwrap_or_default());
            fs::copy(&path, &copy).at(&copy)?;
            files::sync(&copy)?;
        }
        directory.ancestors().take(3).try_for_each(files::sync)
    }
}
