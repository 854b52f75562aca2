//! Reads and writes CIB files, as people have them: packed or not, in many encodings.
//!
//! A file becomes text in steps: read, unpack, decode, and refuse what is no CIB. [`ReadError`] has all messages.

#[cfg(feature = "reports")]
pub(crate) mod archive;
mod content;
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

/// Whether a file is compressed, according to its name.
#[must_use]
pub fn is_packed(path: &Path) -> bool {
    Packing::of_name(path).is_some()
}

/// The same name, if it is the name of a file in a folder, and doesn't lead out of it.
#[must_use]
pub fn plain_name(name: &str) -> Option<&str> {
    let path = Path::new(name);
    (path.file_name() == Some(path.as_os_str())).then_some(name)
}

/// Reads a text file. Decompresses it if its name ends in `.bz2`, `.gz` or `.xz`.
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
    text_of_file(path, bytes, |packing, packed| packing.unpack_at_most(packed, packing::LARGEST_MIB))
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

/// Converts the content of a file with this name to text.
pub(crate) fn text_of_file(
    name: &Path,
    bytes: Vec<u8>,
    unpack: impl FnOnce(Packing, &[u8]) -> Result<Vec<u8>, ReadError>,
) -> Result<String, ReadError> {
    match (Packing::of_name(name), Packing::of_content(&bytes)) {
        (None, None) => text(bytes),
        (Some(named), Some(packing)) if named == packing => text(unpack(packing, &bytes)?),
        (_, Some(packing)) => Err(ReadError::NamedWrongly(packing)),
        // Another cause, such as an empty file, says more than the name.
        (Some(named), None) => text(bytes).and(Err(ReadError::NotPacked(named))),
    }
}

/// Converts the content of a file with this name to text, and unpacks it if the name says so.
///
/// # Errors
///
/// [`ReadError`].
pub fn unpacked_text(name: &Path, bytes: Vec<u8>) -> Result<String, ReadError> {
    text_of_file(name, bytes, |packing, packed| packing.unpack_at_most(packed, packing::LARGEST_MIB))
}

/// Reads a stream to its end as text.
///
/// # Errors
///
/// [`ReadError`].
pub fn read_stream(stream: impl Read) -> Result<String, ReadError> {
    text(read_at_most(stream, packing::LARGEST_MIB, 0)?)
}

/// Converts the bytes of a CIB to text. Their encoding is UTF-8, or the one that a byte order mark or the XML declaration names.
///
/// # Errors
///
/// [`ReadError`].
pub fn text(bytes: Vec<u8>) -> Result<String, ReadError> {
    content::refuse_packed(&bytes)?;
    let text = content::without_code_fence(content::without_colours(encoding::decode(bytes)?));
    content::refuse_foreign(&text)?;
    Ok(text)
}

/// Returns the error that names a file with another ending, if there is one: `pe-input-7.bz2` for `pe-input-7`.
fn other_ending(path: &Path) -> Option<ReadError> {
    if path.try_exists().ok()? {
        return None;
    }
    let plain = if is_packed(path) { path.with_extension("") } else { path.to_owned() };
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
