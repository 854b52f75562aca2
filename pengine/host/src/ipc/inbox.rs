//! Collects the parts of messages, and unpacks them.

use std::io::{self, Read};

use super::frame::HEADER_SIZE;
use super::{Form, Header, HeaderError, flag};

/// A complete message.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
pub struct Message {
    /// How it was written. The answer has to be written in the same way.
    pub form: Form,
    /// The number of the request.
    pub id: i32,
    /// See [`flag`].
    pub flags: u32,
    /// The size of the text with its final zero byte.
    text_size: usize,
    /// The text without its final zero byte, or the compressed text.
    #[serde(skip)]
    pub content: Vec<u8>,
}

/// Why a message can't be used.
#[derive(Debug, thiserror::Error)]
pub enum InboxError {
    /// A datagram is damaged.
    #[error("a message can't be read: {0}")]
    Header(#[from] HeaderError),
    /// A part is missing or comes twice.
    #[error("part {found} of a message came when part {expected} was due")]
    Order {
        /// The part that was due.
        expected: usize,
        /// The part that came.
        found: u16,
    },
    /// The text is longer than this many bytes.
    #[error("a message is longer than {} MB", .0 / 1_000_000)]
    TooLong(usize),
    /// The text doesn't have the size that the header says.
    #[error("the text of a message has another size than its header says")]
    Size,
    /// The text can't be unpacked.
    #[error("a message can't be unpacked: {0}")]
    Unpack(#[from] io::Error),
    /// The text is not in UTF-8.
    #[error("a message is no text")]
    NoText,
}

/// The parts of a message that have come so far.
#[derive(Debug)]
pub struct Inbox {
    unfinished: Option<Message>,
    parts: usize,
    longest: usize,
}

impl Inbox {
    /// An inbox for texts of at most this many bytes.
    #[must_use]
    pub fn new(longest: usize) -> Self {
        Self { unfinished: None, parts: 0, longest }
    }

    /// Takes a datagram. Returns the message if it is complete.
    ///
    /// # Errors
    ///
    /// [`InboxError`]. The parts that came before are forgotten.
    pub fn take(&mut self, datagram: &[u8]) -> Result<Option<Message>, InboxError> {
        let begun = self.unfinished.take();
        let header = Header::read(datagram)?;
        let content = datagram.get(HEADER_SIZE..).unwrap_or_default();
        let text_size = usize::try_from(header.text_size).unwrap_or(usize::MAX);
        if text_size > self.longest {
            return Err(InboxError::TooLong(self.longest));
        }
        let is_packed = header.form == Form::Compressing && header.flags & flag::COMPRESSED != 0;
        let said = if is_packed { usize::try_from(header.packed_size).unwrap_or(usize::MAX) } else { text_size };
        if said != content.len() || said == 0 {
            return Err(InboxError::Size);
        }
        let content = if is_packed { content } else { content.strip_suffix(&[0]).ok_or(InboxError::Size)? };
        let message = |content| Message { form: header.form, id: header.id, flags: header.flags, text_size, content };
        if header.form == Form::Compressing || header.flags & flag::PART == 0 {
            return Ok(Some(message(content.to_vec())));
        }
        // A new message may begin before the last one is complete: its sender has given up.
        let mut begun = begun.filter(|begun| begun.id == header.id && header.part != 0);
        let expected = if begun.is_some() { self.parts } else { 0 };
        if usize::from(header.part) != expected {
            return Err(InboxError::Order { expected, found: header.part });
        }
        let whole = begun.get_or_insert_with(|| message(Vec::new()));
        whole.content.extend(content);
        whole.text_size = whole.content.len() + 1;
        if whole.text_size > self.longest {
            return Err(InboxError::TooLong(self.longest));
        }
        self.parts = expected + 1;
        if header.flags & flag::LAST_PART != 0 {
            return Ok(begun);
        }
        self.unfinished = begun;
        Ok(None)
    }
}

impl Message {
    fn is_packed(&self) -> bool {
        self.form == Form::Compressing && self.flags & flag::COMPRESSED != 0
    }

    /// Whether a slightly larger message of this kind couldn't be sent, though it is compressed.
    #[must_use]
    pub fn nearly_fills(&self, largest: usize) -> bool {
        self.is_packed() && self.content.len() > largest / 5 * 4
    }

    /// Returns at most this many bytes from the beginning of the text, as far as it is valid.
    #[must_use]
    pub fn beginning(&self, most: usize) -> String {
        let mut start = Vec::new();
        let mut unpacked: Box<dyn Read + '_> = if self.is_packed() {
            Box::new(bzip2::read::BzDecoder::new(self.content.as_slice()))
        } else {
            Box::new(self.content.as_slice())
        };
        // Damaged data has no beginning, or one that says nothing.
        let _ = unpacked.by_ref().take(most as u64).read_to_end(&mut start);
        String::from_utf8_lossy(&start).into_owned()
    }

    /// Returns the text.
    ///
    /// # Errors
    ///
    /// [`InboxError`].
    pub fn text(self) -> Result<String, InboxError> {
        let bytes = if self.is_packed() {
            let mut bytes = Vec::with_capacity(self.text_size);
            // One byte more than the header says is enough to see that it is wrong.
            let limit = self.text_size as u64 + 1;
            bzip2::read::BzDecoder::new(self.content.as_slice()).take(limit).read_to_end(&mut bytes)?;
            if bytes.len() != self.text_size || bytes.pop() != Some(0) {
                return Err(InboxError::Size);
            }
            bytes
        } else {
            self.content
        };
        String::from_utf8(bytes).map_err(|_| InboxError::NoText)
    }
}
