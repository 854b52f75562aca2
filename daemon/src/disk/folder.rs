//! Folders with numbered files. A file is there completely or not at all.

use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

pub(super) use pengine_host::files::{Durability, remove_drafts};
use pengine_host::files::{NewFile, folder_of};

/// Who can read a folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    /// Only its owner, because configurations contain passwords.
    Owner,
    /// Everybody.
    Everybody,
}

/// Creates a folder and its parents. They survive a power loss.
pub(super) fn create(folder: &Path, access: Access) -> io::Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    let parent = folder_of(folder);
    create(parent, Access::Everybody)?;
    let mode = match access {
        Access::Owner => 0o700,
        Access::Everybody => 0o755,
    };
    DirBuilder::new().mode(mode).create(folder)?;
    File::open(parent)?.sync_all()
}

/// The files whose names are this prefix and a number, in the order of their numbers.
pub(super) fn numbered(folder: &Path, prefix: &str) -> io::Result<Vec<(u64, PathBuf)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        files.extend(number_of(&path, prefix).map(|number| (number, path)));
    }
    files.sort();
    Ok(files)
}

/// The number of such a file.
pub(super) fn number_of(file: &Path, prefix: &str) -> Option<u64> {
    leading_number(file.file_name()?.to_str()?.strip_prefix(prefix)?)
}

fn leading_number(text: &str) -> Option<u64> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    text[..end].parse().ok()
}

/// Writes a file that only the daemon's user can read.
pub(super) fn write(folder: &Path, name: &str, contents: &[&[u8]], durability: Durability) -> io::Result<PathBuf> {
    let path = folder.join(name);
    NewFile::with_mode(&path, 0o600)?.write_parts(contents, durability)?;
    Ok(path)
}

/// Removes a file, unless it is gone already.
pub(super) fn remove(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// None for a file that its writer has removed meanwhile, because it was old.
pub(super) fn unless_rotated<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
