//! Reads what log files have gained.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{Read as _, Seek as _, SeekFrom};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use rustix::fs::OFlags;

const LOG_FOLDER: &str = "/var/log";
/// How many entries of that folder are looked at, and how deep.
const MOST_ENTRIES: usize = 2_000;
const DEEPEST: usize = 3;
/// How many logs a resource can have.
const MOST_OWN: usize = 16;
/// How much is read of the beginning, and of the end, of what a file has gained.
const MOST_BYTES: u64 = 32 * 1024;

/// How long a file was.
#[derive(Debug, Clone, Copy)]
struct Length {
    inode: u64,
    bytes: u64,
}

#[derive(Debug, Default)]
pub(super) struct LogFiles {
    /// Those that the resource's parameters name, or that its processes have open.
    own: BTreeSet<PathBuf>,
    /// During an operation this has all in [`LOG_FOLDER`], too.
    lengths: BTreeMap<PathBuf, Length>,
}

/// None unless it is a regular file.
fn length_of(path: &Path) -> Option<Length> {
    fs::metadata(path).ok().filter(fs::Metadata::is_file).map(|file| Length { inode: file.ino(), bytes: file.len() })
}

/// The regular files in the folder of logs, without the journal's.
fn in_log_folder() -> Vec<PathBuf> {
    let (mut folders, mut files, mut left) = (vec![(PathBuf::from(LOG_FOLDER), 1)], Vec::new(), MOST_ENTRIES);
    while let Some((folder, depth)) = folders.pop() {
        for entry in fs::read_dir(folder).into_iter().flatten().flatten().take(left) {
            left -= 1;
            match entry.file_type() {
                Ok(kind) if kind.is_file() => files.push(entry.path()),
                Ok(kind) if kind.is_dir() && depth < DEEPEST && entry.file_name() != "journal" => {
                    folders.push((entry.path(), depth + 1))
                }
                _ => {}
            }
        }
    }
    files
}

impl LogFiles {
    pub fn add(&mut self, paths: impl Iterator<Item = PathBuf>) {
        for path in paths {
            if self.own.len() < MOST_OWN {
                self.own.insert(path);
            }
        }
    }

    fn measure(&mut self, paths: Vec<PathBuf>) {
        self.lengths.extend(paths.into_iter().filter_map(|path| length_of(&path).map(|length| (path, length))));
    }

    pub fn measure_all(&mut self) {
        self.measure_own();
        self.measure(in_log_folder());
    }

    pub fn measure_own(&mut self) {
        self.lengths.clear();
        self.measure(self.own.iter().cloned().collect());
    }

    pub fn measure_new(&mut self) {
        self.measure(self.own.iter().filter(|path| !self.lengths.contains_key(*path)).cloned().collect());
    }

    /// What the resource's logs have gained since they were measured. A service that dies at once is never seen with an open log, so
    /// those in the folder of logs count, too, that have the name of its agent in their paths, or that the agent has mentioned.
    pub fn gains(&self, agent: &str, said: &str, since: SystemTime) -> Vec<(PathBuf, String)> {
        let agent = agent.to_ascii_lowercase();
        let is_meant = |path: &PathBuf| {
            let below = path.strip_prefix(LOG_FOLDER).unwrap_or(path).to_string_lossy().to_ascii_lowercase();
            below.split('/').any(|part| part.starts_with(&agent)) || said.contains(&*path.to_string_lossy())
        };
        let paths: BTreeSet<PathBuf> = in_log_folder().into_iter().filter(is_meant).chain(self.own.iter().cloned()).collect();
        paths.into_iter().filter_map(|path| self.gain_of(&path, since).map(|text| (path, text))).collect()
    }

    fn gain_of(&self, path: &Path, since: SystemTime) -> Option<String> {
        length_of(path)?;
        // It may have become a pipe meanwhile.
        let mut file =
            File::options().read(true).custom_flags((OFlags::NONBLOCK | OFlags::NOCTTY).bits().cast_signed()).open(path).ok()?;
        let now = file.metadata().ok().filter(fs::Metadata::is_file)?;
        let old = match self.lengths.get(path) {
            Some(old) if old.inode == now.ino() && old.bytes <= now.len() => old.bytes,
            // It was rotated.
            Some(_) => 0,
            // Of an older file that was not measured, nobody can tell what is new.
            None => now.created().ok().filter(|created| *created + std::time::Duration::from_millis(20) >= since).map(|_| 0)?,
        };
        let mut read = |from: u64| {
            let mut bytes = Vec::new();
            file.seek(SeekFrom::Start(from)).and_then(|_| (&file).take(MOST_BYTES).read_to_end(&mut bytes)).ok()?;
            (!bytes.contains(&0)).then(|| String::from_utf8_lossy(&bytes).into_owned())
        };
        if now.len() - old <= MOST_BYTES {
            return read(old);
        }
        // A line that is cut may have lost the name of its password.
        let (first, last) = (read(old)?, read(now.len() - MOST_BYTES)?);
        Some([first.rsplit_once('\n')?.0, last.split_once('\n')?.1].join("\n"))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    fn only_new_lines_of_regular_files_are_read_also_after_a_rotation() {
        let folder = tempfile::tempdir().unwrap();
        let [grown, rotated, pipe] = ["grown", "rotated", "pipe"].map(|name| folder.path().join(name));
        [&grown, &rotated].into_iter().for_each(|path| fs::write(path, "an old and long line\n").unwrap());
        rustix::fs::mknodat(rustix::fs::CWD, &pipe, rustix::fs::FileType::Fifo, 0o600.into(), 0).unwrap();
        let mut files = LogFiles::default();
        files.add([&grown, &rotated, &pipe].into_iter().cloned());
        files.measure_own();
        File::options().append(true).open(&grown).unwrap().write_all(b"new\n").unwrap();
        fs::write(&rotated, "first\n").unwrap();
        assert_eq!(
            files.gains("no-such-agent", "", SystemTime::now()),
            [(grown, "new\n".to_owned()), (rotated, "first\n".to_owned())]
        );
    }
}
