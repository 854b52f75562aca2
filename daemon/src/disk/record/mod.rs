//! Keeps the record of incidents and of people's changes in one file of JSON lines (NODE-100).
//!
//! New lines are appended. When the file is full, it is written again without the lines that later ones have replaced. All calls may
//! wait for the disk, so the event loop makes none.

mod contents;

use std::fs::{self, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

pub(crate) use contents::{Checkpoint, Contents, Line};
use tracing::warn;

use super::archive::check_room;
use super::folder::{self, Access, Durability};

pub(super) const FOLDER: &str = "record";
const FILE: &str = "record.jsonl";
const MOST_BYTES: usize = 8 * 1024 * 1024;

#[derive(Debug)]
pub(crate) struct RecordStore {
    folder: PathBuf,
    most_bytes: usize,
    /// None until the file has been read. One that can't be read is never replaced.
    loaded: Mutex<Option<Loaded>>,
}

#[derive(Debug, Default)]
struct Loaded {
    contents: Contents,
    file_bytes: usize,
    /// A write has failed, so the file lacks something.
    is_behind: bool,
}

impl RecordStore {
    /// The store in a state directory. Its file is read when it is first needed.
    pub(crate) fn in_state(state: &Path) -> Self {
        Self { folder: state.join(FOLDER), most_bytes: MOST_BYTES, loaded: Mutex::default() }
    }

    pub(crate) fn read<T>(&self, find: impl FnOnce(&Contents) -> T) -> io::Result<T> {
        self.with_loaded(|loaded| find(&loaded.contents))
    }

    /// Adds lines, and returns the texts of the new ones. If they can't be written, they stay in memory, and the next call tries again.
    pub(crate) fn add(&self, lines: impl IntoIterator<Item = Line>, now: i64) -> io::Result<Vec<String>> {
        self.with_loaded(|loaded| {
            let new: Vec<String> = lines.into_iter().filter_map(|line| loaded.contents.add(line)).collect();
            if !new.is_empty() || loaded.is_behind {
                let written = self.write(loaded, &new, now);
                if let (Err(error), false) = (&written, loaded.is_behind) {
                    warn!("the record of incidents and changes in {} can't be written: {error}", self.folder.display());
                }
                loaded.is_behind = written.is_err();
            }
            new
        })
    }

    fn with_loaded<T>(&self, work: impl FnOnce(&mut Loaded) -> T) -> io::Result<T> {
        let mut guard = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        let loaded = match guard.take() {
            Some(loaded) => loaded,
            None => self.load()?,
        };
        Ok(work(guard.insert(loaded)))
    }

    fn load(&self) -> io::Result<Loaded> {
        let path = self.folder.join(FILE);
        let bytes = match fs::read(&path) {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            Err(error) => return Err(io::Error::new(error.kind(), format!("{} can't be read: {error}", path.display()))),
        };
        let (mut loaded, mut damaged) = (Loaded { file_bytes: bytes.len(), ..Loaded::default() }, 0);
        for text in bytes.split(|&byte| byte == b'\n').filter(|text| !text.is_empty()) {
            match serde_json::from_slice(text) {
                Ok(line) => drop(loaded.contents.add(line)),
                Err(_) => damaged += 1,
            }
        }
        if damaged > 0 {
            warn!(lines = damaged, "damaged lines in {} are skipped. The other nodes send their copies", path.display());
        }
        Ok(loaded)
    }

    fn write(&self, loaded: &mut Loaded, new: &[String], now: i64) -> io::Result<()> {
        let (appended, path) = (joined(new.iter().map(String::as_str)), self.folder.join(FILE));
        let is_full = loaded.file_bytes + appended.len() > self.most_bytes;
        if is_full || loaded.is_behind {
            // The room that this leaves is for the checkpoint and for new lines.
            loaded.contents.shrink(self.most_bytes / 4 * 3, now);
        }
        folder::create(&self.folder, Access::Owner)?;
        check_room(&self.folder)?;
        if is_full || loaded.is_behind || !path.try_exists()? {
            let whole = joined(loaded.contents.weeks().into_values().flatten());
            folder::remove_drafts(&self.folder)?;
            folder::write(&self.folder, FILE, &[whole.as_bytes()], Durability::Durable)?;
            loaded.file_bytes = whole.len();
            return Ok(());
        }
        let mut file = OpenOptions::new().append(true).mode(0o600).open(path)?;
        file.write_all(appended.as_bytes())?;
        loaded.file_bytes += appended.len();
        file.sync_data()
    }
}

/// The line break comes first, because a power loss may have cut the last line.
fn joined<'t>(lines: impl Iterator<Item = &'t str>) -> String {
    lines.flat_map(|line| ["\n", line]).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine_control::{RecordEntry, Recorded};

    use super::*;

    fn loss(time: i64, node: &str) -> Line {
        Line::Entry(RecordEntry { time, what: Recorded::NodeLost { node: node.to_owned() } })
    }

    /// What a daemon finds at its start.
    fn saved(state: &Path) -> Vec<Line> {
        RecordStore::in_state(state).read(|contents| contents.entries().cloned().map(Line::Entry).collect()).unwrap()
    }

    #[test]
    fn a_damaged_or_half_written_line_loses_nothing_else() {
        let state = tempfile::tempdir().unwrap();
        RecordStore::in_state(state.path()).add([loss(1, "a"), loss(2, "b"), loss(3, "c"), loss(4, "d")], 4).unwrap();
        let path = state.path().join(FOLDER).join(FILE);
        let mut bytes = fs::read(&path).unwrap();
        let name = bytes.windows(3).position(|part| part == b"\"b\"").unwrap();
        bytes[name + 1] = 0xff;
        fs::write(&path, &bytes[..bytes.len() - 5]).unwrap();
        RecordStore::in_state(state.path()).add([loss(5, "e")], 5).unwrap();
        assert_eq!(saved(state.path()), [loss(1, "a"), loss(3, "c"), loss(5, "e")]);
    }

    #[test]
    fn a_full_record_drops_only_what_has_filled_it_and_says_so() {
        let state = tempfile::tempdir().unwrap();
        let store = RecordStore { most_bytes: 4000, ..RecordStore::in_state(state.path()) };
        store.add([loss(1, "quiet")], 1).unwrap();
        for hundred in 0..10 {
            store.add((0..100).map(|time| loss(hundred * 100 + time, "flapping")), 1000).unwrap();
            assert!(fs::metadata(state.path().join(FOLDER).join(FILE)).unwrap().len() <= 4000);
        }
        let lines = saved(state.path());
        assert_eq!((&lines[0], lines.last()), (&loss(1, "quiet"), Some(&loss(999, "flapping"))));
        let topic = Some("node flapping".to_owned());
        assert!(
            lines
                .iter()
                .any(|line| matches!(line, Line::Entry(entry) if entry.what == Recorded::Dropped { topic: topic.clone() }))
        );
        assert!(store.add([loss(5, "flapping")], 1000).unwrap().is_empty(), "another node doesn't bring it back");
    }

    #[test]
    fn a_full_record_first_drops_what_is_older_than_a_year() {
        let state = tempfile::tempdir().unwrap();
        let store = RecordStore { most_bytes: 4000, ..RecordStore::in_state(state.path()) };
        let now = 500 * 86_400;
        store.add((0..40).map(|time| loss(time, &format!("n{time}"))), 40).unwrap();
        store.add((0..50).map(|days| loss(now - days * 7 * 86_400, "a")), now).unwrap();
        assert_eq!(saved(state.path()).len(), 51, "the year's entries, and the one that tells what was dropped");
    }

    #[test]
    fn what_could_not_be_written_is_written_later() {
        let state = tempfile::tempdir().unwrap();
        let store = RecordStore::in_state(state.path());
        store.add([loss(1, "a")], 1).unwrap();
        let path = state.path().join(FOLDER).join(FILE);
        fs::remove_file(&path).unwrap();
        fs::create_dir(&path).unwrap();
        assert_eq!(store.add([loss(2, "b")], 2).unwrap().len(), 1);
        assert!(
            RecordStore::in_state(state.path()).add([], 2).is_err(),
            "a file that can't be read is not taken for an empty one"
        );
        fs::remove_dir(&path).unwrap();
        store.add([], 3).unwrap();
        assert_eq!(saved(state.path()), [loss(1, "a"), loss(2, "b")]);
    }
}
