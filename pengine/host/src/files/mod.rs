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
use std::io::Read;
use std::path::{Path, PathBuf};

pub use error::ReadError;
pub use gzip::GzipPacker;
pub use new_file::{Durability, NewFile, folder_of, remove_drafts, replace_by_link};
pub use packing::{Packing, pack_bzip2};
pub use pengine::TextPart;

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
    let mut file = File::open(path).map_err(|error| other_ending(path).unwrap_or(ReadError::Io(error)))?;
    let metadata = file.metadata()?;
    if metadata.is_dir() {
        return Err(ReadError::Folder);
    }
    // A program that reads a CIB often adds to it, so there is a little more room.
    let size = usize::try_from(metadata.len()).unwrap_or(0);
    let mut bytes = Vec::with_capacity(size + size / 8);
    file.read_to_end(&mut bytes)?;
    text_of_file(path, bytes, packing::LARGEST_MIB)
}

/// Converts the content of a file with this name to text. Unpacked, it may have `largest_mib`.
pub(crate) fn text_of_file(name: &Path, bytes: Vec<u8>, largest_mib: usize) -> Result<String, ReadError> {
    match (Packing::of_name(name), Packing::of_content(&bytes)) {
        (None, None) => text(bytes),
        (Some(named), Some(packing)) if named == packing => text(packing.unpack_at_most(&bytes, largest_mib)?),
        (_, Some(packing)) => Err(ReadError::NamedWrongly(packing)),
        // Another cause, such as an empty file, says more than the name.
        (Some(named), None) => text(bytes).and(Err(ReadError::NotPacked(named))),
    }
}

/// Reads a stream to its end as text.
///
/// # Errors
///
/// [`ReadError`].
pub fn read_stream(mut stream: impl Read) -> Result<String, ReadError> {
    let mut bytes = Vec::new();
    stream.read_to_end(&mut bytes)?;
    text(bytes)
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
