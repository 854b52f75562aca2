//! Messages as bytes: a header, the XML, and a zero byte (REMOTE-5, REMOTE-6).

use std::io;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

use super::message::{Element, ParseError};

const HEADER_BYTES: u32 = 40;
/// The first number of a header. It shows the byte order of the others.
const MARK: u32 = 0xBADA_DBBD;
/// The longest message that is read. The answer to a tool may have a whole CIB, and a result all output of an agent.
const MAX_BYTES: u32 = 32 * 1024 * 1024;
/// A longer message is parsed in another thread, so that the event loop goes on.
const QUICK_BYTES: usize = 64 * 1024;

type Header = [u8; HEADER_BYTES as usize];

/// Why no message could be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// The peer has closed the channel.
    #[error("the other side has closed the connection")]
    Closed,
    /// The system's error, or that of TLS.
    #[error("{0}")]
    Io(io::Error),
    /// The bytes are no header.
    #[error("the other side has sent a damaged message header")]
    Header,
    /// The header announces so many bytes.
    #[error("the other side has sent a message of {0} bytes, and the limit is {MAX_BYTES}")]
    TooLarge(u32),
    /// The text is no XML element.
    #[error("the other side has sent a damaged message: {0}")]
    Damaged(#[from] ParseError),
}

impl From<io::Error> for ReadError {
    fn from(error: io::Error) -> Self {
        let is_closed = matches!(error.kind(), io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionAborted);
        if is_closed { Self::Closed } else { Self::Io(error) }
    }
}

/// How many bytes follow a header.
fn length_after(header: &Header) -> Result<u32, ReadError> {
    let bytes = |at: usize| [header[at], header[at + 1], header[at + 2], header[at + 3]];
    let readers: [fn([u8; 4]) -> u32; 2] = [u32::from_le_bytes, u32::from_be_bytes];
    let number = readers.into_iter().find(|number| number(bytes(0)) == MARK).ok_or(ReadError::Header)?;
    let [total, offset, compressed, length] = [24, 28, 32, 36].map(|at| number(bytes(at)));
    if offset != HEADER_BYTES || compressed != 0 || length.checked_add(HEADER_BYTES) != Some(total) {
        return Err(ReadError::Header);
    }
    if length > MAX_BYTES { Err(ReadError::TooLarge(length)) } else { Ok(length) }
}

fn parse(body: &[u8]) -> Result<Element, ReadError> {
    // The output of an agent may be in any encoding, and must not cost its node the connection.
    let text = String::from_utf8_lossy(body.strip_suffix(&[0]).unwrap_or(body));
    Ok(Element::parse(&text).or_else(|error| Element::parse(&without_control_characters(&text)).map_err(|_| error))?)
}

/// Pacemaker writes the control characters in the output of agents in ways that XML forbids.
fn without_control_characters(text: &str) -> String {
    let plain = text.replace(|letter: char| letter.is_ascii_control() && !letter.is_ascii_whitespace() || letter == '\x0c', " ");
    let mut parts = plain.split("&#");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |mut text, part| {
        let reference = part.split_once(';').and_then(|(code, rest)| {
            Some((code.strip_prefix('x').map_or_else(|| code.parse(), |hex| u32::from_str_radix(hex, 16)).ok()?, rest))
        });
        match reference {
            Some((0..=8 | 11 | 12 | 14..=31, rest)) => text.extend([" ", rest]),
            _ => text.extend(["&#", part]),
        }
        text
    })
}

/// Reads the next message.
pub(crate) async fn read(input: &mut (impl AsyncRead + Unpin)) -> Result<Element, ReadError> {
    let body = read_body(input).await?;
    if body.len() <= QUICK_BYTES {
        return parse(&body);
    }
    tokio::task::spawn_blocking(move || parse(&body)).await.map_err(io::Error::other)?
}

async fn read_body(input: &mut (impl AsyncRead + Unpin)) -> Result<Vec<u8>, ReadError> {
    let mut header: Header = [0; HEADER_BYTES as usize];
    input.read_exact(&mut header).await?;
    let length = u64::from(length_after(&header)?);
    // The memory grows with what really arrives.
    let mut body = Vec::new();
    if input.take(length).read_to_end(&mut body).await? as u64 == length { Ok(body) } else { Err(ReadError::Closed) }
}

/// Reads all messages in some bytes, up to the first error. This is for tests and fuzzers.
#[must_use]
pub fn read_all(mut bytes: &[u8]) -> (Vec<Element>, ReadError) {
    let mut messages = Vec::new();
    loop {
        match futures_lite::future::block_on(read_body(&mut bytes)).and_then(|body| parse(&body)) {
            Ok(message) => messages.push(message),
            Err(error) => return (messages, error),
        }
    }
}

/// Writes a message. Each write is a TLS record of its own, which Pacemaker relies on.
pub(crate) async fn write(output: &mut (impl AsyncWrite + Unpin), message: &Element) -> io::Result<()> {
    let body = format!("{message}\0");
    let length =
        u32::try_from(body.len()).ok().filter(|length| *length <= u32::MAX - HEADER_BYTES).ok_or(io::ErrorKind::FileTooLarge)?;
    let numbers = [MARK, 1, 0, 0, 0, 0, HEADER_BYTES + length, HEADER_BYTES, 0, length];
    output.write_all(numbers.map(u32::to_le_bytes).as_flattened()).await?;
    output.write_all(body.as_bytes()).await?;
    output.flush().await
}
