//! Writes the action log beside the saved inputs, in numbered files of JSON lines (NODE-59).

use std::fs::{File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

use pengine::history::LogEntry;
use pengine_host::pacemaker::{ACTION_LOG_PREFIX, ACTION_LOG_SUFFIX, action_log_folder};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::{JoinHandle, spawn_blocking};
use tracing::warn;

use super::archive::check_room;
use super::folder::{self, unless_rotated};
use super::writer_end;

/// A file is closed when it has this size.
const FILE_BYTES: u64 = 256 * 1024;
const MOST_FILES: usize = 32;
/// How many batches of entries may wait, so that a slow disk doesn't fill the memory.
const MOST_WAITING: usize = 4096;
/// How many entries are kept in memory while the disk is full.
const MOST_UNWRITTEN: usize = 10_000;
/// Entries are synced after this time. Syncing each one would hold up the disk during a recovery, and the other nodes have them, too.
const SYNC_DELAY: Duration = Duration::from_secs(1);
/// How long the later entries of a burst wait for each other. Waking the thread for each costs more than writing it.
const GATHERING: Duration = Duration::from_millis(20);

/// Entries with their place in the queue. A bounded channel would allocate all its places in advance.
type Batch = (Vec<LogEntry>, OwnedSemaphorePermit);

/// Writes in a thread beside the event loop.
#[derive(Debug)]
pub(crate) struct ActionLogWriter {
    batches: Sender<Batch>,
    places: Arc<Semaphore>,
    writing: JoinHandle<()>,
}

impl ActionLogWriter {
    pub(crate) fn start(inputs: &Path) -> Self {
        let folder = action_log_folder(inputs);
        let (batches, waiting) = mpsc::channel();
        Self {
            batches,
            places: Arc::new(Semaphore::new(MOST_WAITING)),
            writing: spawn_blocking(move || write_all(&folder, &waiting)),
        }
    }

    pub(crate) fn append(&self, entries: Vec<LogEntry>) {
        if !Arc::clone(&self.places).try_acquire_owned().is_ok_and(|place| self.batches.send((entries, place)).is_ok()) {
            warn!("some actions are missing from the action log, because the disk is too slow");
        }
    }

    /// Waits until everything is written, unless the disk hangs.
    pub(crate) async fn close(self) {
        drop(self.batches);
        writer_end::wait(self.writing, "the action log").await;
    }
}

fn write_all(folder: &Path, waiting: &Receiver<Batch>) {
    let (mut unwritten, mut is_failing) = (Vec::new(), false);
    loop {
        let next =
            if unwritten.is_empty() { waiting.recv().map_err(RecvTimeoutError::from) } else { waiting.recv_timeout(SYNC_DELAY) };
        let is_last = matches!(next, Err(RecvTimeoutError::Disconnected));
        unwritten.extend(next.into_iter().flat_map(|(entries, _)| entries));
        let result =
            if unwritten.is_empty() { Ok(()) } else { write_until(folder, &mut unwritten, waiting, Instant::now() + SYNC_DELAY) };
        if let (Err(error), false) = (&result, is_failing) {
            warn!("the action log in {} can't be written: {error}", folder.display());
        }
        is_failing = result.is_err();
        unwritten.drain(..unwritten.len().saturating_sub(MOST_UNWRITTEN));
        if is_last {
            return;
        }
    }
}

/// Writes some entries and what comes until a time, and syncs that. The file is opened each time, because somebody may have deleted it.
fn write_until(folder: &Path, unwritten: &mut Vec<LogEntry>, waiting: &Receiver<Batch>, end: Instant) -> io::Result<()> {
    let mut file = open_newest(folder)?;
    loop {
        write_lines(&mut file, unwritten)?;
        unwritten.clear();
        match end.checked_duration_since(Instant::now()).map(|left| waiting.recv_timeout(left)) {
            Some(Ok(next)) => {
                std::thread::sleep(GATHERING);
                unwritten
                    .extend(std::iter::once(next).chain(waiting.try_iter().take(MOST_WAITING)).flat_map(|(entries, _)| entries));
            }
            Some(Err(RecvTimeoutError::Timeout | RecvTimeoutError::Disconnected)) | None => return file.sync_data(),
        }
    }
}

/// A file of the action log.
#[derive(Debug)]
pub(crate) struct LogFile {
    pub(super) path: PathBuf,
    pub(super) modified: i64,
    pub(crate) text: String,
}

/// The files beside a directory of inputs that were written since some time, the oldest first.
pub(crate) fn action_logs_since(inputs: &Path, since: Option<i64>) -> io::Result<Vec<LogFile>> {
    let mut files = Vec::new();
    for (_, path) in unless_rotated(folder::numbered(&action_log_folder(inputs), ACTION_LOG_PREFIX))?.into_iter().flatten().rev()
    {
        let Some(modified) = unless_rotated(path.metadata())?.map(|file| file.mtime()) else { continue };
        if since.is_some_and(|since| modified < since) {
            break;
        }
        let Some(bytes) = unless_rotated(std::fs::read(&path))? else { continue };
        files.push(LogFile { path, modified, text: String::from_utf8_lossy(&bytes).into_owned() });
    }
    files.reverse();
    Ok(files)
}

/// Whether the disk has no room for the log beside a directory of inputs.
pub(crate) fn is_action_log_full(inputs: &Path) -> bool {
    check_room(&action_log_folder(inputs)).is_err_and(|error| error.kind() == io::ErrorKind::StorageFull)
}

/// Appends entries at once and without a sync, for a practice cluster.
pub fn append_to_action_log(inputs: &Path, entries: &[LogEntry]) -> io::Result<()> {
    write_lines(&mut open_newest(&action_log_folder(inputs))?, entries)
}

fn write_lines(file: &mut File, entries: &[LogEntry]) -> io::Result<()> {
    let mut lines = Vec::new();
    for entry in entries {
        // The line break comes first, because a power loss may have cut the last line.
        lines.push(b'\n');
        serde_json::to_writer(&mut lines, entry)?;
    }
    file.write_all(&lines)
}

/// Opens the newest file, or begins another one and removes the oldest.
fn open_newest(folder: &Path) -> io::Result<File> {
    if !folder.try_exists()? {
        folder::create(folder, folder::Access::Owner)?;
    }
    check_room(folder)?;
    let files = folder::numbered(folder, ACTION_LOG_PREFIX)?;
    let mut options = OpenOptions::new();
    options.append(true).create(true).mode(0o600);
    let number = match files.last() {
        Some((_, newest)) if newest.metadata()?.len() < FILE_BYTES => return options.open(newest),
        Some((number, _)) => number + 1,
        None => 1,
    };
    files.iter().rev().skip(MOST_FILES - 1).try_for_each(|(_, old)| folder::remove(old))?;
    options.open(folder.join(format!("{ACTION_LOG_PREFIX}{number:06}{ACTION_LOG_SUFFIX}")))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::history::{ActionLog, LogEvent};

    use super::*;

    fn write(folder: &Path, time: i64, size: usize) {
        let entry = LogEntry { time, node: "alice".to_owned(), event: LogEvent::Planned { transition: "x".repeat(size) } };
        write_until(folder, &mut vec![entry], &mpsc::channel().1, Instant::now()).unwrap();
    }

    fn times(folder: &Path) -> Vec<i64> {
        let files = folder::numbered(folder, ACTION_LOG_PREFIX).unwrap();
        let texts: Vec<String> = files.iter().map(|(_, file)| std::fs::read_to_string(file).unwrap()).collect();
        texts.iter().flat_map(|text| ActionLog::parse(text)).map(|entry| entry.time).collect()
    }

    /// NODE-59: the action log is bounded.
    #[test]
    fn the_oldest_entries_make_room() {
        let folder = tempfile::tempdir().unwrap();
        (0..40).for_each(|time| write(folder.path(), time, 300_000));
        assert_eq!(times(folder.path()), Vec::from_iter(8..40));
    }

    #[test]
    fn a_line_that_a_power_loss_has_cut_spoils_no_other() {
        let folder = tempfile::tempdir().unwrap();
        write(folder.path(), 1, 1);
        open_newest(folder.path()).unwrap().write_all(b"\n{\"time\":2,\"no").unwrap();
        write(folder.path(), 3, 1);
        assert_eq!(times(folder.path()), [1, 3]);
    }
}
