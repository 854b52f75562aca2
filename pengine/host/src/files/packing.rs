//! Packed files: what the name of a file says, and what the file is.

use std::fmt;
use std::io::{self, Read};
use std::path::Path;

use crate::files::ReadError;

/// How a file is packed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Packing {
    Bzip2,
    Gzip,
    Xz,
}

/// The limit for the unpacked size. Without one, a small file could use up all memory.
pub(super) const LARGEST_MIB: usize = 500;

/// An xz file says how much memory it needs, up to 4 GiB. `xz -9` needs 65 MiB.
const XZ_MEMORY_KIB: u32 = 130 << 10;

/// Archives that people take for a CIB: how they begin, and their names. A tar archive has its mark further inside.
const ARCHIVES: [(&[u8], &str); 3] = [(b"\x28\xb5\x2f\xfd", "zstd"), (b"PK\x03\x04", "ZIP"), (b"7z\xbc\xaf\x27\x1c", "7z")];
pub(super) const TAR: &str = "tar";
const TAR_MARK: (usize, &[u8]) = (257, b"ustar");

impl Packing {
    const ALL: [Self; 3] = [Self::Bzip2, Self::Gzip, Self::Xz];

    /// What the name of a file says.
    #[must_use]
    pub fn of_name(path: &Path) -> Option<Self> {
        let ending = path.extension()?;
        Self::ALL.into_iter().find(|packing| ending == packing.ending())
    }

    /// What the content of a file says.
    pub(crate) fn of_content(bytes: &[u8]) -> Option<Self> {
        Self::ALL.into_iter().find(|packing| bytes.starts_with(packing.mark()))
    }

    /// The end of the names of such files.
    #[must_use]
    pub fn ending(self) -> &'static str {
        match self {
            Self::Bzip2 => "bz2",
            Self::Gzip => "gz",
            Self::Xz => "xz",
        }
    }

    /// How such files begin.
    fn mark(self) -> &'static [u8] {
        match self {
            Self::Bzip2 => b"BZh",
            Self::Gzip => b"\x1f\x8b",
            Self::Xz => b"\xfd7zXZ\0",
        }
    }

    /// Unpacks a stream while it is read.
    pub(super) fn unpacker<'r>(self, packed: impl Read + 'r) -> Box<dyn Read + 'r> {
        match self {
            Self::Bzip2 => Box::new(bzip2::read::MultiBzDecoder::new(packed)),
            Self::Gzip => Box::new(flate2::read::MultiGzDecoder::new(packed)),
            Self::Xz => Box::new(lzma_rust2::XzReader::new_mem_limit(packed, true, XZ_MEMORY_KIB)),
        }
    }

    /// Unpacks a file.
    pub(crate) fn unpack_at_most(self, packed: &[u8], mib: usize) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        self.unpack_into(&mut bytes, packed, mib).map(|()| bytes)
    }

    /// The same into an empty buffer. After an error it has what was unpacked until then.
    pub(crate) fn unpack_into(self, bytes: &mut Vec<u8>, packed: &[u8], mib: usize) -> Result<(), ReadError> {
        let (unpacked, limit) = (self.unpacker(packed), mib << 20);
        unpacked.take(limit as u64 + 1).read_to_end(bytes).map_err(|error| ReadError::Damaged { packing: self, error })?;
        if bytes.len() > limit {
            let reason =
                format!("this has more than {mib} MiB when it is unpacked; if it really is a CIB, unpack it with '{self} -d'");
            return Err(io::Error::new(io::ErrorKind::FileTooLarge, reason).into());
        }
        Ok(())
    }
}

impl fmt::Display for Packing {
    /// Writes the name of the program that packs and unpacks such files.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Bzip2 => "bzip2",
            Self::Gzip => "gzip",
            Self::Xz => "xz",
        })
    }
}

/// Returns the name of the archive that a file is.
pub(super) fn archive(bytes: &[u8]) -> Option<&'static str> {
    let (at, mark) = TAR_MARK;
    let is_tar = bytes.get(at..).is_some_and(|rest| rest.starts_with(mark));
    let known = ARCHIVES.iter().find(|(mark, _)| bytes.starts_with(mark));
    known.map(|&(_, name)| name).or_else(|| is_tar.then_some(TAR))
}

/// Compresses a text for a file whose name ends in `.bz2`.
///
/// # Errors
///
/// None in practice, because this writes only to memory.
pub fn pack_bzip2(text: &str) -> io::Result<Vec<u8>> {
    let mut packed = Vec::new();
    bzip2::read::BzEncoder::new(text.as_bytes(), bzip2::Compression::best()).read_to_end(&mut packed)?;
    Ok(packed)
}
