//! Reads and writes CIB files, as people have them: packed or not, in many encodings.
//!
//! A file becomes text in steps: read, unpack by its content, and decode. [`ReadError`] has all messages.

#[cfg(feature = "reports")]
pub(crate) mod archive;
mod encoding;
mod error;
mod gzip;
mod new_file;
mod packing;

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

pub use error::ReadError;
pub use gzip::GzipPacker;
pub use new_file::{Durability, NewFile, ensure_symlink, folder_of, remove_drafts, replace_by_link};
pub use packing::{Packing, pack_bzip2};
pub use pengine::TextPart;

/// The limit for a regular file.
const LARGEST_FILE_MIB: usize = 1024;

/// Whether a file is compressed, or has the name of such a file. Plain text must not be written to it then.
#[must_use]
pub fn is_packed(path: &Path) -> bool {
    let mut start = Vec::new();
    // Whoever reads or writes the file next reports why that fails.
    let is_read = path.is_file() && File::open(path).and_then(|file| file.take(8).read_to_end(&mut start)).is_ok();
    Packing::of_name(path).is_some() || is_read && Packing::of_content(&start).is_some()
}

/// The same name, if it is the name of a file in a folder, and doesn't lead out of it.
#[must_use]
pub fn plain_name(name: &str) -> Option<&str> {
    let path = Path::new(name);
    (path.file_name() == Some(path.as_os_str())).then_some(name)
}

/// Reads a text file. Decompresses it if it is packed with bzip2, gzip or xz.
///
/// # Errors
///
/// [`ReadError`].
pub fn read(path: &Path) -> Result<String, ReadError> {
    let file = File::open(path).map_err(|error| other_ending(path).unwrap_or(ReadError::Io(error)))?;
    let metadata = file.metadata()?;
    if metadata.is_dir() {
        return Err(ReadError::Folder);
    }
    let bytes = if metadata.is_file() {
        if metadata.len() > (LARGEST_FILE_MIB as u64) << 20 {
            return Err(too_large(LARGEST_FILE_MIB));
        }
        // A program that reads a CIB often adds to it, so there is a little more room.
        let size = usize::try_from(metadata.len()).unwrap_or(0);
        read_at_most(file, LARGEST_FILE_MIB, size + size / 8)?
    } else {
        read_at_most(file, packing::LARGEST_MIB, 0)?
    };
    text(&bytes)
}

/// A device or a pipe may never end.
fn read_at_most(stream: impl Read, mib: usize, capacity: usize) -> Result<Vec<u8>, ReadError> {
    let mut bytes = Vec::with_capacity(capacity);
    let length = stream.take(((mib as u64) << 20) + 1).read_to_end(&mut bytes)?;
    if length > mib << 20 { Err(too_large(mib)) } else { Ok(bytes) }
}

fn too_large(mib: usize) -> ReadError {
    io::Error::new(io::ErrorKind::FileTooLarge, format!("this has more than {mib} MiB, which is too large for a configuration"))
        .into()
}

/// Reads a stream to its end as text.
///
/// # Errors
///
/// [`ReadError`].
pub fn read_stream(stream: impl Read) -> Result<String, ReadError> {
    text(&read_at_most(stream, packing::LARGEST_MIB, 0)?)
}

/// Converts the content of a file to text. It may be packed. Its encoding is UTF-8, or the one that a byte order mark or the XML
/// declaration names.
///
/// # Errors
///
/// [`ReadError`].
pub fn text(bytes: &[u8]) -> Result<String, ReadError> {
    text_with(bytes, |packing| packing.unpack_at_most(bytes, packing::LARGEST_MIB))
}

/// The same for a caller that has its own limit for the unpacking.
pub(crate) fn text_with(bytes: &[u8], unpack: impl FnOnce(Packing) -> Result<Vec<u8>, ReadError>) -> Result<String, ReadError> {
    let unpacked = Packing::of_content(bytes).map(unpack).transpose()?;
    let bytes = unpacked.as_deref().unwrap_or(bytes);
    if let Some(inner) = unpacked.as_deref().and_then(Packing::of_content) {
        return Err(ReadError::PackedTwice(inner));
    }
    if let Some(name) = packing::archive(bytes) {
        return Err(ReadError::Archive(name));
    }
    Some(encoding::decode(bytes)?).filter(|text| !text.trim_start().is_empty()).ok_or(ReadError::Empty)
}

/// Returns the error that names a file with another ending, if there is one: `pe-input-7.bz2` for `pe-input-7`.
fn other_ending(path: &Path) -> Option<ReadError> {
    if path.try_exists().ok()? {
        return None;
    }
    let plain = if Packing::of_name(path).is_some() { path.with_extension("") } else { path.to_owned() };
    let others = [".bz2", ".gz", ".xz", ""].map(|ending| {
        let mut name = plain.clone().into_os_string();
        name.push(ending);
        PathBuf::from(name)
    });
    let similar = others.into_iter().find(|other| other.is_file())?;
    Some(ReadError::OtherEnding { similar: similar.display().to_string() })
}

#[cfg(test)]
mod tests;
