//! Why a file can't be used.

use std::io;

use crate::files::Packing;

/// Why a file or stream has no usable text. The message doesn't name the file: the caller knows it.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// The system can't read the file.
    #[error("{0}")]
    Io(#[from] io::Error),
    /// There is no such file, but one whose name differs only in its ending.
    #[error("there is no such file, but there is {similar}")]
    OtherEnding {
        /// The name of the other file.
        similar: String,
    },
    /// The path leads to a folder.
    #[error("this is a directory; name a file in it")]
    Folder,
    /// There is nothing in the file, or only white space.
    #[error("this is empty")]
    Empty,
    /// The file is packed, but can't be unpacked.
    #[error("this is packed with {packing}, but damaged or cut off: {error}")]
    Damaged {
        /// How the file is packed.
        packing: Packing,
        /// What the unpacker says.
        error: io::Error,
    },
    /// What comes of unpacking it is packed again.
    #[error("this is packed twice, the first time with {0}; unpack it once")]
    PackedTwice(Packing),
    /// The file is an archive.
    #[error("this is a {0} archive; unpack it, and name the CIB that was in it")]
    Archive(&'static str),
    /// The file is not text of any kind.
    #[error(
        "this contains a NUL byte, so it is a binary file, or a text in UTF-32 or in UTF-16 without a byte order mark; convert such a \
         text to UTF-8, for example with 'iconv -f UTF-16LE -t UTF-8 OLD > NEW'"
    )]
    Binary,
    /// The text is not in the encoding that it should have. Without a declaration, that is UTF-8.
    #[error(
        "line {line}, column {column}: this is not valid {encoding} text; convert the file to UTF-8, for example with \
         'iconv -f WINDOWS-1252 -t UTF-8 OLD > NEW'"
    )]
    NoText {
        /// The line of the first wrong byte, from 1.
        line: usize,
        /// The column of this byte in characters, from 1.
        column: usize,
        /// The name of the encoding.
        encoding: &'static str,
    },
    /// The encoding of the text is unknown.
    #[error("the encoding of this text, {0}, is not supported; convert the file to UTF-8 with 'iconv -f {0} -t UTF-8 OLD > NEW'")]
    UnknownEncoding(String),
}
