//! Writes the log in a thread of its own, so that a stalled disk or journal doesn't stop the daemon.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::os::unix::net::UnixDatagram;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{self, Receiver, Sender, SyncSender};
use std::thread;
use std::time::Duration;

use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

/// How many entries may wait. Further ones are lost.
const CAPACITY: usize = 20_000;
/// How long to wait until an error is written. The daemon may reset the machine next.
const ERROR_TIME: Duration = Duration::from_millis(200);
/// How long the first entry after a silence waits for further ones. Waking the thread for each costs more than writing it.
const GATHERING: Duration = Duration::from_millis(3);
/// Entries are joined up to this size, within which a pipe doesn't mix them with the output of others.
const MOST_JOINED: usize = 4096;
/// Where the journal takes entries.
const JOURNAL_SOCKET: &str = "/run/systemd/journal/socket";

/// Where the entries go.
#[derive(Debug)]
pub(super) enum Sink {
    StandardError,
    File(PathBuf, File),
    Journal(UnixDatagram),
}

impl Sink {
    pub(super) fn file(path: &Path) -> io::Result<Self> {
        Ok(Self::File(path.to_owned(), OpenOptions::new().append(true).create(true).mode(0o640).open(path)?))
    }

    pub(super) fn journal() -> io::Result<Self> {
        let socket = UnixDatagram::unbound()?;
        // The journal ignores an empty entry. This finds out whether it is there.
        socket.send_to(&[], JOURNAL_SOCKET)?;
        Ok(Self::Journal(socket))
    }

    fn write(&mut self, entry: &[u8]) -> io::Result<()> {
        match self {
            Self::StandardError => io::stderr().write_all(entry),
            Self::File(_, file) => file.write_all(entry),
            Self::Journal(socket) => socket.send_to(entry, JOURNAL_SOCKET).map(drop),
        }
    }
}

#[derive(Debug)]
enum Job {
    Write(Vec<u8>),
    Reopen,
    /// Answers when all before it is done.
    Confirm(SyncSender<()>),
}

/// The way to the thread.
#[derive(Debug, Clone)]
pub(super) struct LogQueue {
    /// A bounded channel would allocate all its places in advance.
    jobs: Sender<Job>,
    state: Arc<State>,
}

#[derive(Debug, Default)]
struct State {
    waiting: AtomicUsize,
    lost: AtomicUsize,
    /// A confirmation is overdue, so nobody waits for another one.
    is_stalled: AtomicBool,
}

impl LogQueue {
    pub(super) fn start(sink: Sink) -> io::Result<Self> {
        let (jobs, receiver) = mpsc::channel();
        let state = Arc::new(State::default());
        let shared = Arc::clone(&state);
        thread::Builder::new().name("log".to_owned()).spawn(move || work(sink, &receiver, &shared))?;
        Ok(Self { jobs, state })
    }

    /// Returns false if the queue is full.
    fn offer(&self, job: Job) -> bool {
        let take_place = |waiting| (waiting < CAPACITY).then_some(waiting + 1);
        self.state.waiting.try_update(Ordering::Relaxed, Ordering::Relaxed, take_place).is_ok() && self.jobs.send(job).is_ok()
    }

    /// Opens the file again.
    pub(super) fn reopen(&self) -> io::Result<()> {
        if self.offer(Job::Reopen) { Ok(()) } else { Err(io::Error::other("the log is stalled")) }
    }

    /// Waits until all is written, but not longer than this.
    pub(super) fn flush(&self, limit: Duration) {
        let (done, confirmation) = mpsc::sync_channel(1);
        if !self.state.is_stalled.swap(true, Ordering::Relaxed) && self.offer(Job::Confirm(done)) {
            // After the limit the daemon goes on without it.
            let _ = confirmation.recv_timeout(limit);
        }
    }
}

fn work(mut sink: Sink, jobs: &Receiver<Job>, state: &State) {
    for first in jobs {
        thread::sleep(GATHERING);
        carry_out(&mut sink, std::iter::once(first).chain(jobs.try_iter()), state);
    }
}

fn carry_out(sink: &mut Sink, jobs: impl Iterator<Item = Job>, state: &State) {
    let mut jobs = jobs.inspect(|_| _ = state.waiting.fetch_sub(1, Ordering::Relaxed)).peekable();
    while let Some(mut job) = jobs.next() {
        while let (Job::Write(entries), Some(Job::Write(next)), Sink::StandardError | Sink::File(..)) =
            (&mut job, jobs.peek(), &sink)
            && entries.len() + next.len() <= MOST_JOINED
        {
            entries.extend(next);
            jobs.next();
        }
        match (job, &sink) {
            // A log that fails has no place to say so.
            (Job::Write(entry), _) => drop(sink.write(&entry)),
            (Job::Reopen, Sink::File(path, _)) => match Sink::file(path) {
                Ok(new) => *sink = new,
                Err(error) => tracing::warn!("the log can't be reopened: {error}"),
            },
            (Job::Reopen, _) => {}
            (Job::Confirm(done), _) => {
                state.is_stalled.store(false, Ordering::Relaxed);
                let _ = done.send(());
            }
        }
        let lost = state.lost.swap(0, Ordering::Relaxed);
        if lost > 0 {
            state.is_stalled.store(false, Ordering::Relaxed);
            tracing::warn!("the log was stalled, and has lost {lost} entries");
        }
    }
}

/// Takes one entry in one piece.
#[derive(Debug)]
pub(super) struct EntryWriter<'q> {
    queue: &'q LogQueue,
    is_error: bool,
}

impl Write for EntryWriter<'_> {
    fn write(&mut self, entry: &[u8]) -> io::Result<usize> {
        if !self.queue.offer(Job::Write(entry.to_vec())) {
            self.queue.state.lost.fetch_add(1, Ordering::Relaxed);
        } else if self.is_error {
            self.queue.flush(ERROR_TIME);
        }
        Ok(entry.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<'q> MakeWriter<'q> for LogQueue {
    type Writer = EntryWriter<'q>;

    fn make_writer(&'q self) -> Self::Writer {
        EntryWriter { queue: self, is_error: false }
    }

    fn make_writer_for(&'q self, metadata: &Metadata<'_>) -> Self::Writer {
        EntryWriter { queue: self, is_error: *metadata.level() == Level::ERROR }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;
    use std::io::{BufRead, BufReader};
    use std::os::fd::OwnedFd;

    use super::*;

    #[test]
    fn a_file_that_was_renamed_is_begun_anew() {
        let folder = tempfile::tempdir().unwrap();
        let (path, old) = (folder.path().join("log"), folder.path().join("log.1"));
        let queue = LogQueue::start(Sink::file(&path).unwrap()).unwrap();
        queue.make_writer().write_all(b"one\n").unwrap();
        fs::rename(&path, &old).unwrap();
        queue.make_writer().write_all(b"two\n").unwrap();
        queue.reopen().unwrap();
        queue.make_writer().write_all(b"three\n").unwrap();
        queue.flush(Duration::from_secs(3600));
        assert_eq!(fs::read_to_string(&old).unwrap(), "one\ntwo\n");
        assert_eq!(fs::read_to_string(&path).unwrap(), "three\n");
    }

    #[test]
    fn a_log_that_nobody_reads_keeps_its_first_entries_and_holds_nobody_up() {
        let (reader, writer) = io::pipe().unwrap();
        let queue = LogQueue::start(Sink::File(PathBuf::new(), OwnedFd::from(writer).into())).unwrap();
        for number in 0..3 * CAPACITY {
            EntryWriter { queue: &queue, is_error: number > CAPACITY }.write_all(format!("{number:099}\n").as_bytes()).unwrap();
        }
        drop(queue);
        let numbers: Vec<usize> = BufReader::new(reader).lines().map(|line| line.unwrap().parse().unwrap()).collect();
        assert!((CAPACITY..2 * CAPACITY).contains(&numbers.len()) && numbers[CAPACITY - 1] == CAPACITY - 1);
    }
}
