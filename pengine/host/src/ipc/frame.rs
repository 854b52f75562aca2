//! The header of a message, in its two forms (SVC-20, SVC-21).

use std::io::Read as _;

use bzip2::Compression;
use bzip2::read::BzEncoder;

use super::{USUAL_SIZE, number};

/// The size of a header.
pub const HEADER_SIZE: usize = 40;

/// The largest datagram from Pacemaker 3.0.1 on (SVC-23).
const LARGEST_PART: usize = 131_072;

/// What a message is.
pub mod flag {
    /// The text is compressed.
    pub const COMPRESSED: u32 = 0x1;
    /// The client waits for an answer.
    pub const WAITING: u32 = 0x200;
    /// An event.
    pub const EVENT: u32 = 0x1_0000;
    /// One of several parts.
    pub const PART: u32 = 0x8_0000;
    /// The last part.
    pub const LAST_PART: u32 = 0x10_0000;
}

/// How a version of Pacemaker writes messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Form {
    /// Up to 3.0.0: long texts are compressed.
    Compressing,
    /// From 3.0.1 on: long texts are split into parts.
    Splitting,
}

/// The header of a datagram.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Header {
    /// How the datagram is written.
    pub form: Form,
    /// The number of the request. An answer has the same one.
    pub id: i32,
    /// See [`flag`].
    pub flags: u32,
    /// The size of the text with its final zero byte, before it was compressed.
    pub text_size: u32,
    /// The size of the compressed text. 0 if it isn't compressed.
    pub packed_size: u32,
    /// The number of the part.
    pub part: u16,
}

/// Why a datagram is not understood.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum HeaderError {
    /// There is no complete header.
    #[error("it has only {0} bytes")]
    Short(usize),
    /// The header says another size.
    #[error("it has {real} bytes, but says {said}")]
    Size {
        /// What the header says.
        said: i32,
        /// What came.
        real: usize,
    },
    /// This program doesn't know the version of the protocol.
    #[error("its version of the protocol is unknown")]
    Version,
}

impl Header {
    /// Reads the header of a datagram.
    ///
    /// # Errors
    ///
    /// [`HeaderError`].
    pub fn read(datagram: &[u8]) -> Result<Self, HeaderError> {
        let Some(header) = datagram.first_chunk::<HEADER_SIZE>() else { return Err(HeaderError::Short(datagram.len())) };
        let said = number(header, 8);
        if usize::try_from(said) != Ok(datagram.len()) {
            return Err(HeaderError::Size { said, real: datagram.len() });
        }
        let unsigned = |at| number(header, at).cast_unsigned();
        let (id, text_size) = (number(header, 0), unsigned(24));
        match (header[36], header[32]) {
            (1, _) => {
                let (packed_size, flags) = (unsigned(28), unsigned(32));
                Ok(Self { form: Form::Compressing, id, flags, text_size, packed_size, part: 0 })
            }
            (0, 1) => {
                let part = u16::from_ne_bytes([header[34], header[35]]);
                Ok(Self { form: Form::Splitting, id, flags: unsigned(28), text_size, packed_size: 0, part })
            }
            _ => Err(HeaderError::Version),
        }
    }

    /// Returns a datagram with this header and content.
    #[must_use]
    pub fn datagram(&self, content: &[u8], ends_with_zero: bool) -> Vec<u8> {
        let size = HEADER_SIZE + content.len() + usize::from(ends_with_zero);
        let mut bytes = Vec::with_capacity(size);
        bytes.resize(HEADER_SIZE, 0);
        let mut put = |at: usize, value: &[u8]| bytes[at..at + value.len()].copy_from_slice(value);
        put(0, &self.id.to_ne_bytes());
        // All datagrams are smaller than 2 GiB: the transport allows no larger ones.
        put(8, &i32::try_from(size).unwrap_or(i32::MAX).to_ne_bytes());
        put(24, &self.text_size.to_ne_bytes());
        match self.form {
            Form::Compressing => {
                put(28, &self.packed_size.to_ne_bytes());
                put(32, &self.flags.to_ne_bytes());
                put(36, &[1]);
            }
            Form::Splitting => {
                put(28, &self.flags.to_ne_bytes());
                put(32, &[1]);
                put(34, &self.part.to_ne_bytes());
            }
        }
        bytes.extend(content);
        bytes.resize(size, 0);
        bytes
    }
}

/// A text that doesn't fit into a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the answer has {packed} bytes even when compressed, but the connection allows only {largest}")]
pub struct TooLarge {
    /// The size of the compressed text with its header.
    pub packed: usize,
    /// The largest message.
    pub largest: usize,
}

impl Form {
    /// Makes datagrams of a text. None of them is larger than `largest`.
    ///
    /// # Errors
    ///
    /// [`TooLarge`].
    pub fn datagrams(self, id: i32, flags: u32, text: &str, largest: usize) -> Result<Vec<Vec<u8>>, TooLarge> {
        let bytes = text.as_bytes();
        let text_size = |text: &[u8]| u32::try_from(text.len() + 1).unwrap_or(u32::MAX);
        let header = Header { form: self, id, flags, text_size: text_size(bytes), packed_size: 0, part: 0 };
        match self {
            // The kernel may lack the contiguous memory for a large datagram.
            Self::Compressing if HEADER_SIZE + bytes.len() < largest.min(USUAL_SIZE) => Ok(vec![header.datagram(bytes, true)]),
            Self::Compressing => {
                // The final zero byte is part of the compressed text. Large blocks take longer, and few texts need them.
                let pack = |level| {
                    let mut packed = Vec::new();
                    // Reading from memory can't fail.
                    let _ = BzEncoder::new(bytes.chain(&[0][..]), level).read_to_end(&mut packed);
                    packed
                };
                let fits = |packed: &Vec<u8>| HEADER_SIZE + packed.len() <= largest;
                let packed = Some(pack(Compression::fast())).filter(fits).unwrap_or_else(|| pack(Compression::best()));
                if !fits(&packed) {
                    return Err(TooLarge { packed: HEADER_SIZE + packed.len(), largest });
                }
                let packed_size = u32::try_from(packed.len()).unwrap_or(u32::MAX);
                let header = Header { flags: flags | flag::COMPRESSED, packed_size, ..header };
                Ok(vec![header.datagram(&packed, false)])
            }
            Self::Splitting => {
                let room = largest.min(LARGEST_PART) - HEADER_SIZE - 1;
                if bytes.len() <= room {
                    return Ok(vec![header.datagram(bytes, true)]);
                }
                let parts = bytes.chunks(room);
                let last = parts.len() - 1;
                let datagram = |(number, part): (usize, &[u8])| {
                    let end = if number == last { flag::LAST_PART } else { 0 };
                    // 65,535 parts hold 8 GB. No answer is that long.
                    let part_number = u16::try_from(number).unwrap_or(u16::MAX);
                    let flags = flags | flag::PART | end;
                    Header { flags, text_size: text_size(part), part: part_number, ..header }.datagram(part, true)
                };
                Ok(parts.enumerate().map(datagram).collect())
            }
        }
    }
}
