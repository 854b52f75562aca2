//! Writes files completely or not at all.

use std::ffi::OsString;
use std::fs::{self, File, OpenOptions, Permissions};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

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
        Self::create_with(path, None)
    }

    /// Does the same as [`NewFile::create`], but only the user can read the new file, whoever could read the old one.
    ///
    /// # Errors
    ///
    /// If the file can't be created.
    pub fn create_private(path: &Path) -> io::Result<Self> {
        Self::create_with(path, Some(Permissions::from_mode(0o600)))
    }

    fn create_with(path: &Path, permissions: Option<Permissions>) -> io::Result<Self> {
        // A symbolic link stays; its target is replaced.
        let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        let present = fs::metadata(&target).ok();
        if present.as_ref().is_some_and(|present| !present.is_file()) {
            let file = OpenOptions::new().write(true).open(&target)?;
            return Ok(Self { target, draft: None, file });
        }
        let (draft, file) = create_draft(&target)?;
        let new = Self { target, draft: Some(draft), file };
        if let Some(permissions) = permissions.or_else(|| present.map(|present| present.permissions())) {
            new.file.set_permissions(permissions)?;
        }
        Ok(new)
    }

    /// Writes the text and replaces the old file.
    ///
    /// # Errors
    ///
    /// If the text can't be written. Then the old file stays.
    pub fn write(mut self, text: &str) -> io::Result<()> {
        self.file.write_all(text.as_bytes())?;
        if let Some(draft) = self.draft.as_ref() {
            fs::rename(draft, &self.target)?;
            self.draft = None;
        }
        Ok(())
    }
}

/// Creates a temporary file in the folder of the target.
fn create_draft(target: &Path) -> io::Result<(PathBuf, File)> {
    let name = target.file_name().ok_or_else(|| io::Error::from(ErrorKind::InvalidInput))?;
    let process = std::process::id();
    for attempt in 0_u32.. {
        let mut draft = OsString::from(".");
        draft.push(name);
        draft.push(format!(".{process}-{attempt}.new"));
        let draft = target.with_file_name(draft);
        match OpenOptions::new().write(true).create_new(true).open(&draft) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            result => return result.map(|file| (draft, file)),
        }
    }
    Err(ErrorKind::AlreadyExists.into())
}

impl Drop for NewFile {
    fn drop(&mut self) {
        if let Some(draft) = &self.draft {
            // A temporary file that stays does no harm.
            let _ = fs::remove_file(draft);
        }
    }
}
