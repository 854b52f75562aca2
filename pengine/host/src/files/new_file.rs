//! Writes files completely or not at all.

use std::ffi::OsString;
use std::fs::{self, File, OpenOptions, Permissions};
use std::io::{self, BufWriter, ErrorKind, Seek as _, Write};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _, fchown};
use std::path::{Path, PathBuf};

use rustix::fs::{FallocateFlags, fallocate};
use rustix::io::Errno;

/// The suffix of a file that is not complete.
const DRAFT: &str = ".draft";
/// How many bytes are written at once. A text may come in hundreds of small parts.
const BUFFER: usize = 64 * 1024;

/// When a file counts as written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Durability {
    /// When it would survive a power loss.
    Durable,
    /// When others can read it.
    Visible,
}

/// A new file that replaces an old one only when it is complete.
#[derive(Debug)]
pub struct NewFile {
    /// The path of the file.
    target: PathBuf,
    /// The temporary file. There is none for a target such as a pipe, which can't be replaced.
    draft: Option<PathBuf>,
    file: File,
}

impl NewFile {
    /// Creates the temporary file. Call this early: it fails if the place is not writable.
    ///
    /// # Errors
    ///
    /// If the file can't be created.
    pub fn create(path: &Path) -> io::Result<Self> {
        Self::named_by_user(path, |old| old)
    }

    /// Does the same as [`NewFile::create`], but only the user can read the new file, whoever could read the old one.
    ///
    /// # Errors
    ///
    /// If the file can't be created.
    pub fn create_private(path: &Path) -> io::Result<Self> {
        Self::named_by_user(path, |_| Some(0o600))
    }

    /// Does the same as [`NewFile::create`] for a text that may have passwords, such as a CIB. If there is no old file whose mode it
    /// keeps, only the user can read it.
    ///
    /// # Errors
    ///
    /// If the file can't be created.
    pub fn create_for_cib(path: &Path) -> io::Result<Self> {
        Self::named_by_user(path, |old| old.or(Some(0o600)))
    }

    /// Opens the file itself, for a caller that holds it open and would not see a new one. It keeps its text until it gets the new one.
    /// If it doesn't exist, only the user can read it, because tools write CIBs this way.
    ///
    /// # Errors
    ///
    /// If the file can't be opened or created.
    pub fn in_place(path: &Path) -> io::Result<Self> {
        let file = OpenOptions::new().write(true).create(true).truncate(false).mode(0o600).open(path)?;
        Ok(Self { target: path.to_owned(), draft: None, file })
    }

    /// Whether the text goes to a temporary file first.
    #[must_use]
    pub fn has_draft(&self) -> bool {
        self.draft.is_some()
    }

    /// Creates the temporary file for a file that a program keeps for itself. It gets exactly this mode. It replaces whatever has its
    /// name, and doesn't follow a symbolic link.
    ///
    /// # Errors
    ///
    /// If the file can't be created.
    pub fn with_mode(path: &Path, mode: u32) -> io::Result<Self> {
        Self::draft_of(path.to_owned(), Some(mode))
    }

    /// `mode` chooses by that of the old file. None leaves it to the umask.
    fn named_by_user(path: &Path, mode: fn(Option<u32>) -> Option<u32>) -> io::Result<Self> {
        // A symbolic link stays; its target is replaced.
        let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        let present = metadata_if_present(&target)?;
        if present.as_ref().is_some_and(|present| !present.is_file()) {
            let file = OpenOptions::new().write(true).open(&target)?;
            return Ok(Self { target, draft: None, file });
        }
        Self::draft_of(target, mode(present.map(|present| present.mode() & 0o7777)))
    }

    fn draft_of(target: PathBuf, mode: Option<u32>) -> io::Result<Self> {
        // The draft has its mode from the start. Whoever opened it before a later change could read the text.
        let (draft, file) = create_draft(&target, mode.unwrap_or(0o666))?;
        let new = Self { target, draft: Some(draft), file };
        if let Some(mode) = mode {
            // The umask may have taken something away.
            new.file.set_permissions(Permissions::from_mode(mode))?;
        }
        Ok(new)
    }

    /// Gives the new file the owner and group of the old one, if there is one.
    ///
    /// # Errors
    ///
    /// If this process may not do that.
    pub fn keep_owner(&self) -> io::Result<()> {
        let Some(old) = metadata_if_present(&self.target)? else { return Ok(()) };
        let new = self.file.metadata()?;
        if (old.uid(), old.gid()) == (new.uid(), new.gid()) {
            Ok(())
        } else {
            fchown(&self.file, Some(old.uid()), Some(old.gid()))
        }
    }

    /// The temporary file, for example to reserve space in it.
    #[must_use]
    pub fn as_file(&self) -> &File {
        &self.file
    }

    /// Adds a large part to the temporary file, before [`NewFile::write`] completes it.
    ///
    /// # Errors
    ///
    /// If it can't be written.
    pub fn append(&mut self, part: &[u8]) -> io::Result<()> {
        // Ext4 writes a file without reserved space to the disk while it is renamed. If there is no space, the writing says so.
        let end = self.file.stream_position()?;
        let _ = fallocate(&self.file, FallocateFlags::KEEP_SIZE, end, part.len() as u64);
        self.file.write_all(part)
    }

    /// Writes the text and replaces the old file.
    ///
    /// # Errors
    ///
    /// If the text can't be written. Then the old file stays.
    pub fn write(self, text: &str) -> io::Result<()> {
        self.write_parts(&[text.as_bytes()], Durability::Visible)
    }

    /// Writes the parts one after another, and replaces the old file.
    ///
    /// # Errors
    ///
    /// If they can't be written. Then no new name appears, and an old file stays, unless only the sync of the folder failed.
    pub fn write_parts(mut self, parts: &[&[u8]], durability: Durability) -> io::Result<()> {
        let length = parts.iter().map(|part| part.len() as u64).sum();
        let is_in_place = self.draft.is_none() && self.file.metadata()?.is_file();
        // A full disk must show before the old text is overwritten. Not each file system can reserve space.
        if is_in_place && fallocate(&self.file, FallocateFlags::KEEP_SIZE, 0, length) == Err(Errno::NOSPC) {
            return Err(Errno::NOSPC.into());
        }
        let mut buffer = BufWriter::with_capacity(BUFFER, &self.file);
        parts.iter().try_for_each(|part| buffer.write_all(part))?;
        buffer.into_inner()?;
        let Some(draft) = &self.draft else { return if is_in_place { self.file.set_len(length) } else { Ok(()) } };
        let is_durable = durability == Durability::Durable;
        if is_durable {
            self.file.sync_all()?;
        }
        let had_file = is_durable && self.target.exists();
        fs::rename(draft, &self.target)?;
        self.draft = None;
        if is_durable {
            File::open(folder_of(&self.target)).and_then(|folder| folder.sync_all()).inspect_err(|_| {
                // A new name may or may not survive a power loss. After an error, the file must not appear later.
                if !had_file {
                    let _ = fs::remove_file(&self.target);
                }
            })?;
        }
        Ok(())
    }
}

/// Creates a temporary file in the folder of the target.
fn create_draft(target: &Path, mode: u32) -> io::Result<(PathBuf, File)> {
    let name = target.file_name().ok_or_else(|| io::Error::from(ErrorKind::InvalidInput))?;
    let process = std::process::id();
    for attempt in 0_u32.. {
        let mut draft = OsString::from(".");
        draft.push(name);
        draft.push(format!(".{process}-{attempt}{DRAFT}"));
        let draft = target.with_file_name(draft);
        match OpenOptions::new().write(true).create_new(true).mode(mode).open(&draft) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            result => return result.map(|file| (draft, file)),
        }
    }
    Err(ErrorKind::AlreadyExists.into())
}

impl Drop for NewFile {
    fn drop(&mut self) {
        if let Some(draft) = &self.draft {
            // On a full disk, other files need the space. Otherwise a temporary file that stays does no harm.
            let _ = fs::remove_file(draft);
        }
    }
}

/// The folder that a path is in. A name without a folder is in the current one.
#[must_use]
pub fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Removes the temporary files that killed processes have left in a folder. Nobody may write there meanwhile.
///
/// # Errors
///
/// If the folder can't be read, or a file can't be removed.
pub fn remove_drafts(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.as_os_str().as_encoded_bytes().ends_with(DRAFT.as_bytes()) {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Makes a path a symbolic link to a target, unless it is one. A present file is replaced in one step, because a program may be using it.
///
/// # Errors
///
/// See [`replace_by_link`].
pub fn ensure_symlink(target: &Path, path: &Path) -> io::Result<()> {
    if fs::read_link(path).is_ok_and(|present| present == target) {
        return Ok(());
    }
    replace_by_link(path, |draft| std::os::unix::fs::symlink(target, draft))
}

/// Creates a link, or replaces a file by one in one step. `link` makes it under the temporary name that it gets.
///
/// # Errors
///
/// If the link can't be made or renamed.
pub fn replace_by_link(path: &Path, link: impl FnOnce(&Path) -> io::Result<()>) -> io::Result<()> {
    let mut draft = path.as_os_str().to_owned();
    draft.push(".new");
    let draft = PathBuf::from(draft);
    match fs::remove_file(&draft) {
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    link(&draft)?;
    fs::rename(&draft, path)
}

fn metadata_if_present(path: &Path) -> io::Result<Option<fs::Metadata>> {
    match fs::metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        found => found.map(Some),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_file_of_a_program_has_its_mode_and_follows_no_link() {
        let folder = tempfile::tempdir().unwrap();
        let (path, other) = (folder.path().join("file"), folder.path().join("other"));
        fs::write(&other, "other").unwrap();
        replace_by_link(&path, |draft| std::os::unix::fs::symlink(&other, draft)).unwrap();
        NewFile::with_mode(&path, 0o660).unwrap().write_parts(&[b"one", b"two"], Durability::Durable).unwrap();
        assert_eq!([&path, &other].map(|path| fs::read_to_string(path).unwrap()), ["onetwo", "other"]);
        assert_eq!(fs::metadata(&path).unwrap().mode() & 0o7777, 0o660);
    }

    #[test]
    fn only_the_drafts_of_killed_processes_are_removed() {
        let folder = tempfile::tempdir().unwrap();
        let count = || fs::read_dir(folder.path()).unwrap().count();
        let path = folder.path().join("file");
        NewFile::create(&path).unwrap().write("old").unwrap();
        std::mem::forget(NewFile::create(&path).unwrap());
        assert_eq!(count(), 2);
        remove_drafts(folder.path()).unwrap();
        assert_eq!((count(), fs::read_to_string(&path).unwrap()), (1, "old".to_owned()));
    }

    #[test]
    fn a_file_that_can_not_be_examined_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("loop");
        std::os::unix::fs::symlink(&path, &path).unwrap();
        assert!(NewFile::create(&path).is_err());
    }
}
