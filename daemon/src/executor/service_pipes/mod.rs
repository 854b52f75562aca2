//! Goes on reading the pipes that services have inherited from their agents. Without a reader, a service would die or hang at its next
//! output (NODE-66).
//!
//! The limit of open files applies to the whole process, so there is one list of these pipes.

mod marks;

use std::io;
use std::os::fd::OwnedFd;
use std::sync::{Mutex, MutexGuard, PoisonError};

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde::{Deserialize, Serialize};
use tokio::net::unix::pipe::Receiver;
use tokio::task::{AbortHandle, spawn_blocking};

use self::marks::Mark;
pub(super) use self::marks::mark_in;

/// The most pipes from one action of a resource. A monitor may leave a child behind each time.
const MOST_OF_AN_ACTION: usize = 16;

/// The oldest first.
static PIPES: Mutex<Vec<Pipe>> = Mutex::new(Vec::new());

/// The call that a pipe was made for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Origin {
    pub(super) resource: String,
    pub(super) action: String,
    /// It is an operation that goes on beyond the daemon, and may start a service.
    pub(super) is_lasting: bool,
}

#[derive(Debug)]
struct Pipe {
    origin: Origin,
    inode: u64,
    reader: AbortHandle,
}

impl Drop for Pipe {
    fn drop(&mut self) {
        self.reader.abort();
        Mark::own(self.inode).remove();
    }
}

fn pipes() -> MutexGuard<'static, Vec<Pipe>> {
    PIPES.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Reads a pipe to its end, unless too many newer ones follow.
pub(super) fn drain(pipe: OwnedFd, origin: &Origin) -> io::Result<()> {
    let (inode, limit) = (rustix::fs::fstat(&pipe)?.st_ino, getrlimit(Resource::Nofile));
    let mut pipe = Receiver::from_owned_fd(copy_beyond(&pipe, limit).unwrap_or(pipe))?;
    let mut all = pipes();
    // Agents need at least half of the usual numbers.
    let is_full = limit.maximum.zip(limit.current).is_some_and(|(hard, soft)| all.len() as u64 >= hard - soft / 2);
    if all.iter().filter(|other| other.origin == *origin).count() >= MOST_OF_AN_ACTION {
        all.extract_if(.., |other| other.origin == *origin).next();
    } else if is_full && all.extract_if(.., |other| !other.origin.is_lasting).next().is_none() {
        return Err(io::ErrorKind::QuotaExceeded.into());
    }
    let reader = tokio::spawn(async move {
        // An error ends the pipe, too.
        let _ = tokio::io::copy(&mut pipe, &mut tokio::io::sink()).await;
        pipes().retain(|pipe| pipe.inode != inode);
    });
    all.push(Pipe { origin: origin.clone(), inode, reader: reader.abort_handle() });
    Mark::own(inode).write(origin)
}

/// A copy with a number above the usual limit of open files. That is raised only for a moment, because agents would inherit it.
fn copy_beyond(file: &OwnedFd, limit: Rlimit) -> io::Result<OwnedFd> {
    let first = limit.current.and_then(|soft| u16::try_from(soft).ok()).ok_or(io::ErrorKind::Unsupported)?;
    setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit })?;
    let copy = rustix::io::fcntl_dupfd_cloexec(file, first.into());
    setrlimit(Resource::Nofile, limit)?;
    Ok(copy?)
}

/// Reads the pipes of earlier runners from now on, whether these still run or not.
pub(super) async fn take_over() -> io::Result<()> {
    let marks = Mark::of_others()?;
    if marks.is_empty() {
        return Ok(());
    }
    let places = spawn_blocking(marks::open_pipes).await??;
    for mark in marks {
        let is_known = pipes().iter().any(|pipe| pipe.inode == mark.inode);
        if let Some(places) = places.get(&mark.inode).filter(|_| !is_known) {
            let Some(pipe) = places.iter().find_map(|place| mark.open(place)) else { continue };
            drain(pipe, &mark.origin()?)?;
        }
        mark.remove();
    }
    Ok(())
}

/// Closes the pipes that another runner reads now, and returns whether any are left.
pub(super) fn needs_this_process() -> bool {
    let mut pipes = pipes();
    if let Ok(marks) = Mark::of_others() {
        pipes.retain(|pipe| marks.iter().all(|mark| mark.inode != pipe.inode) || Mark::own(pipe.inode).exists());
    }
    !pipes.is_empty()
}
