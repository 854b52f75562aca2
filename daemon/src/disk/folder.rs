//! Folders with numbered files. A file is there completely or not at all.

use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// The suffix of a file that is not complete.
const DRAFT: &str = ".draft";

/// When a file counts as written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Durability {
    /// When it would survive a power loss.
    Durable,
    /// When others can read it.
    Visible,
}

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
    let parent = parent(folder);
    create(parent, Access::Everybody)?;
    let mode = match access {
        Access::Owner => 0o700,
        Access::Everybody => 0o755,
    };
    DirBuilder::new().mode(mode).create(folder)?;
    File::open(parent)?.sync_all()
}

fn parent(folder: &Path) -> &Path {
    folder.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// The files whose names are this prefix and a number, in the order of their numbers.
pub(super) fn numbered(folder: &Path, prefix: &str) -> io::Result<Vec<(u64, PathBuf)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name();
        let number = name.to_str().and_then(|name| leading_number(name.strip_prefix(prefix)?));
        files.extend(number.map(|number| (number, entry.path())));
    }
    files.sort();
    Ok(files)
}

fn leading_number(text: &str) -> Option<u64> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    text[..end].parse().ok()
}

/// Writes a file under a temporary name, and renames it when it is complete.
pub(super) fn write(folder: &Path, name: &str, contents: &[&[u8]], durability: Durability) -> io::Result<PathBuf> {
    let (draft, target) = (folder.join(format!("{name}{DRAFT}")), folder.join(name));
    let written = write_draft(&draft, contents, durability).and_then(|()| fs::rename(&draft, &target));
    written.inspect_err(|_| {
        // On a full disk, other files need the space.
        let _ = fs::remove_file(&draft);
    })?;
    if durability == Durability::Durable {
        File::open(folder)?.sync_all().inspect_err(|_| {
            // The new name may or may not survive a power loss. After an error, the file must not appear later.
            let _ = fs::remove_file(&target);
        })?;
    }
    Ok(target)
}

/// How many bytes are written at once. An input has hundreds of small parts.
const BUFFER: usize = 64 * 1024;

fn write_draft(draft: &Path, contents: &[&[u8]], durability: Durability) -> io::Result<()> {
    let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(draft)?;
    let mut buffer = io::BufWriter::with_capacity(BUFFER, &file);
    contents.iter().try_for_each(|part| buffer.write_all(part))?;
    buffer.flush()?;
    if durability == Durability::Durable {
        file.sync_all()?;
    }
    Ok(())
}

/// Removes files that were not completed.
pub(super) fn remove_drafts(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.as_os_str().as_encoded_bytes().ends_with(DRAFT.as_bytes()) {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}
