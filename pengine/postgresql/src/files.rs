//! Files that must be whole after a kill or a power loss.

use std::ffi::OsString;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use pengine_host::files::{Durability, NewFile};

use crate::error::{AtPath, Result};

/// A path with a further ending.
pub(crate) fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = OsString::from(path.components().as_path());
    name.push(format!(".{suffix}"));
    name.into()
}

/// Replaces a file in one step, and syncs it. Only its owner may read it.
pub(crate) fn replace(path: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    NewFile::with_mode(path, 0o600).and_then(|file| file.write_parts(&[content.as_ref()], Durability::Durable)).at(path)
}

/// Renames a file or a directory, and syncs that.
pub(crate) fn rename(from: &Path, to: &Path) -> Result<()> {
    fs::rename(from, to).at(from)?;
    to.parent().map_or(Ok(()), sync)
}

pub(crate) fn sync(path: &Path) -> Result<()> {
    File::open(path).and_then(|file| file.sync_all()).at(path)
}

pub(crate) fn exists(path: &Path) -> Result<bool> {
    Ok(fs::symlink_metadata(path).if_present(path)?.is_some())
}

/// Removes a file, if it is there.
pub(crate) fn remove(path: &Path) -> Result<()> {
    // A read-only file system refuses even for a missing file.
    if exists(path)? { fs::remove_file(path).if_present(path).map(drop) } else { Ok(()) }
}

/// Removes a directory with its contents, if it is there.
pub(crate) fn remove_all(path: &Path) -> Result<()> {
    fs::remove_dir_all(path).if_present(path).map(drop)
}

/// The sorted names in a directory. A missing one has none.
pub(crate) fn names(directory: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(directory).if_present(directory)?.into_iter().flatten() {
        names.push(entry.at(directory)?.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}

/// How many bytes the server could still write on the file system of a path.
pub(crate) fn free_space(path: &Path) -> Result<u64> {
    rustix::fs::statvfs(path).map(|found| found.f_bavail.saturating_mul(found.f_frsize)).at(path)
}
