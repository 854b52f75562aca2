//! The file of the memo. It has the boot in its first line, and an entry in each further one.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use pengine_host::files::{Durability, NewFile};
use pengine_node::recovery::{Memo, MemoEntry, room_after};

use super::folders;

pub(super) const NAME: &str = "memo.jsonl";

#[derive(Debug)]
pub(super) struct MemoFile {
    pub(super) path: PathBuf,
    file: File,
    /// How many bytes may still be added.
    room: usize,
}

impl MemoFile {
    /// Writes a file in the first of two folders that takes it.
    pub(super) fn create([usual, spare]: &[PathBuf; 2], parts: &[&[u8]]) -> io::Result<Self> {
        let create = |folder: &Path| {
            let (path, length) = (folder.join(NAME), parts.iter().map(|part| part.len()).sum::<usize>());
            NewFile::with_mode(&path, 0o600)?.write_parts(parts, Durability::Visible)?;
            io::Result::Ok(Self { file: File::options().append(true).open(&path)?, path, room: room_after(length) })
        };
        create(usual).or_else(|error| folders::create_private(spare).and_then(|()| create(spare)).or(Err(error)))
    }

    pub(super) fn append(&mut self, line: &str) -> io::Result<()> {
        self.room = self.room.saturating_sub(line.len());
        self.file.write_all(line.as_bytes())
    }

    /// A copy with a line that could not be appended.
    pub(super) fn copy_with(&self, line: &str, folders: &[PathBuf; 2]) -> io::Result<Self> {
        Self::create(folders, &[&whole_lines(&fs::read(&self.path)?).collect::<Vec<_>>().concat(), line.as_bytes()])
    }

    pub(super) fn is_long(&self) -> bool {
        self.room == 0
    }

    /// Lets the next daemon see that this one has run until now. Fails if somebody has removed the file.
    pub(super) fn touch(&self) -> io::Result<()> {
        // A memo that looks old only leads to more probes.
        let _ = self.file.set_modified(SystemTime::now());
        if self.file.metadata()?.nlink() == 0 { Err(io::Error::other("the memo was removed")) } else { Ok(()) }
    }
}

/// A crash or a full disk may have cut the last line short. Its event has then had no effects.
fn whole_lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|&byte| byte == b'\n').filter(|line| line.ends_with(b"\n"))
}

/// The memo in a folder, with its boot.
pub(super) fn read(folder: &Path) -> io::Result<(String, Memo)> {
    let path = folder.join(NAME);
    let (bytes, absence) = (fs::read(&path)?, fs::metadata(&path)?.modified()?.elapsed().unwrap_or_default());
    let mut lines = whole_lines(&bytes);
    let boot = String::from_utf8_lossy(lines.next().unwrap_or_default()).into_owned();
    let entries: Vec<MemoEntry> = lines.map(serde_json::from_slice).collect::<Result<_, _>>()?;
    Ok((boot, Memo::of(entries, absence).map_err(io::Error::other)?))
}
