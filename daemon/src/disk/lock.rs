//! The lock against a second daemon on the same state folder.

use std::fs::{self, File, OpenOptions, Permissions};
use std::io::{self, Read, Seek, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};

use rustix::fs::{FlockOperation, flock};
use rustix::io::Errno;
use tracing::warn;

use super::folder::{self, Access};

/// A lock. It ends when it is dropped, or with the process.
#[derive(Debug)]
pub struct Lock {
    file: File,
}

impl Drop for Lock {
    fn drop(&mut self) {
        // Closing is not enough while a child that is being started has a copy of the file.
        let _ = flock(&self.file, FlockOperation::Unlock);
    }
}

/// Why a state folder can't be locked.
#[derive(Debug, thiserror::Error)]
pub enum LockError {
    /// Another daemon has it.
    #[error("{} is in use by another pengined{}; end that one, or give this one a --state-dir of its own", folder.display(), process(*.pid))]
    Held {
        /// The state folder.
        folder: PathBuf,
        /// The number of the other daemon's process, if it is known.
        pid: Option<u32>,
    },
    /// The system's error.
    #[error("can't lock {}: {source}", path.display())]
    Io {
        /// The lock file.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
}

fn process(pid: Option<u32>) -> String {
    pid.map_or_else(String::new, |pid| format!(" (process {pid})"))
}

impl Lock {
    /// Locks a state folder. The folder is created if it is missing.
    ///
    /// # Errors
    ///
    /// [`LockError`].
    pub fn take(state: &Path) -> Result<Self, LockError> {
        let path = state.join("lock");
        let failure = |source| LockError::Io { path: path.clone(), source };
        folder::create(state, Access::Everybody).map_err(failure)?;
        let mut file = open(&path).map_err(failure)?;
        if !try_lock(&file, &path).map_err(failure)? {
            let replacement = if is_held_by_strangers(&file, &path) { replace(&file, &path).map_err(failure)? } else { None };
            file = replacement.ok_or_else(|| LockError::Held { folder: state.to_owned(), pid: holder(&mut file) })?;
        }
        // The lock works without the number, too, for example on a full disk.
        if let Err(error) = sign(&mut file) {
            warn!("the number of this process can't be written into {}: {error}", path.display());
        }
        Ok(Self { file })
    }

    /// The number of the process that has locked a state folder last.
    pub(crate) fn process(state: &Path) -> io::Result<u32> {
        fs::read_to_string(state.join("lock"))?.trim().parse().map_err(io::Error::other)
    }
}

/// Opens a lock file, and closes it to other users: whoever can read a file can lock it.
fn open(path: &Path) -> io::Result<File> {
    let file = OpenOptions::new().read(true).write(true).create(true).truncate(false).mode(0o600).open(path)?;
    if let Err(error) = file.set_permissions(Permissions::from_mode(0o600)) {
        warn!("{} can't be closed to other users: {error}", path.display());
    }
    Ok(file)
}

/// Returns false if somebody else has the lock, or has replaced the file.
fn try_lock(file: &File, path: &Path) -> io::Result<bool> {
    match flock(file, FlockOperation::NonBlockingLockExclusive) {
        Ok(()) => is_at(file, path),
        Err(Errno::WOULDBLOCK) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

fn is_at(file: &File, path: &Path) -> io::Result<bool> {
    Ok(file.metadata()?.ino() == fs::metadata(path)?.ino())
}

/// Whether only users who can't be running a daemon here have the lock. They may have opened the file of version 0.1.0, which all could
/// read. If no holder is visible, it is taken for a daemon.
fn is_held_by_strangers(file: &File, path: &Path) -> bool {
    let (Ok(own), Ok(path)) = (file.metadata(), fs::canonicalize(path)) else { return false };
    // Processes and their descriptors disappear while they are listed.
    let entries = |folder: PathBuf| fs::read_dir(folder).into_iter().flatten().flatten();
    let holds = |process: &PathBuf| {
        let mut open = entries(process.join("fd")).filter(|entry| fs::read_link(entry.path()).is_ok_and(|target| target == path));
        open.any(|entry| {
            fs::read_to_string(process.join("fdinfo").join(entry.file_name())).is_ok_and(|info| info.contains("FLOCK"))
        })
    };
    let holders: Vec<PathBuf> = entries("/proc".into()).map(|process| process.path()).filter(holds).collect();
    let is_stranger = |process| fs::metadata(process).is_ok_and(|process| ![0, own.uid()].contains(&process.uid()));
    !holders.is_empty() && holders.iter().all(is_stranger)
}

/// Puts a new, locked file in the place of the old one. None if another daemon does that first.
fn replace(old: &File, path: &Path) -> io::Result<Option<File>> {
    let draft = path.with_extension("new");
    let new = open(&draft)?;
    if !try_lock(&new, &draft)? || !is_at(old, path)? {
        return Ok(None);
    }
    fs::rename(draft, path)?;
    warn!("{} was replaced, because another user had locked it", path.display());
    Ok(Some(new))
}

/// Writes the number of this process into the file.
fn sign(file: &mut File) -> io::Result<()> {
    file.set_len(0)?;
    file.rewind()?;
    writeln!(file, "{}", std::process::id())
}

fn holder(file: &mut File) -> Option<u32> {
    let mut text = String::new();
    file.read_to_string(&mut text).ok()?;
    text.trim().parse().ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::disk::Store;

    #[test]
    fn agents_of_other_users_may_come_by() {
        let state = tempfile::tempdir().unwrap();
        Lock::take(&state.path().join("state")).unwrap();
        Store::open(&state.path().join("state"), 1).unwrap();
        let mode = |name: &str| std::fs::metadata(state.path().join(name)).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode("state") & 0o555, mode("state/configuration")), (0o555, 0o700));
    }

    #[test]
    fn a_second_lock_is_refused_with_the_owner() {
        let state = tempfile::tempdir().unwrap();
        let folder = state.path().join("a/b");
        let lock = Lock::take(&folder).unwrap();
        let refusal = Lock::take(&folder).unwrap_err();
        assert!(refusal.to_string().contains(&format!("(process {})", std::process::id())), "{refusal}");
        drop(lock);
        Lock::take(&folder).unwrap();
    }
}
