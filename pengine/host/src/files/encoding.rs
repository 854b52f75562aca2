//! Converts bytes to text. XML says in which encoding it is: by a byte order mark, or in its declaration.

use std::ops::Range;

use encoding_rs::{DecoderResult, Encoding, UTF_8, UTF_16BE, UTF_16LE};
use memchr::memchr;

use crate::files::ReadError;

/// How UTF-32 begins. `encoding_rs` doesn't know it.
const UTF_32_MARKS: [&[u8]; 4] = [b"\xff\xfe\0\0", b"\0\0\xfe\xff", b"<\0\0\0", b"\0\0\0<"];

/// How many bytes at the start of a file show its encoding, and whether it is text.
const START: usize = 1000;

/// Converts bytes to text without a byte order mark. A declaration loses the name of another encoding: spaces replace it, so that each
/// character keeps its place. Lines end with a line feed alone.
pub(super) fn decode(bytes: Vec<u8>) -> Result<String, ReadError> {
    if UTF_32_MARKS.iter().any(|mark| bytes.starts_with(mark)) {
        return Err(ReadError::UnknownEncoding("UTF-32".to_owned()));
    }
    let (encoding, mark_length) = match Encoding::for_bom(&bytes) {
        Some(found) => found,
        // Each character of the first tag has a zero byte beside it.
        None if bytes.starts_with(b"<\0") => (UTF_16LE, 0),
        None if bytes.starts_with(b"\0<") => (UTF_16BE, 0),
        None => (declared_encoding(&bytes)?, 0),
    };
    let mut text = if encoding == UTF_8 {
        utf_8(bytes, mark_length)?
    } else {
        other(bytes.get(mark_length..).unwrap_or_default(), encoding)?
    };
    if let Some(declared) = encoding_declaration(&text)
        && Encoding::for_label(text[declared.name].as_bytes()) != Some(UTF_8)
    {
        let spaces = " ".repeat(text[declared.whole.clone()].chars().count());
        text.replace_range(declared.whole, &spaces);
    }
    // XML reads all line ends as this one. With it, messages count lines correctly.
    Ok(if memchr(b'\r', text.as_bytes()).is_some() { text.replace("\r\n", "\n").replace('\r', "\n") } else { text })
}

/// Returns the encoding that a text with letters of one byte declares. Without a declaration, it is UTF-8.
fn declared_encoding(bytes: &[u8]) -> Result<&'static Encoding, ReadError> {
    let start = bytes.get(..START).unwrap_or(bytes);
    if start.contains(&0) {
        return Err(ReadError::Binary);
    }
    let start = String::from_utf8_lossy(start);
    let Some(declared) = encoding_declaration(&start) else { return Ok(UTF_8) };
    let name = &start[declared.name];
    match Encoding::for_label(name.as_bytes()) {
        // The declaration could be read as bytes, so somebody has converted the file and kept its declaration.
        Some(encoding) if encoding == UTF_16LE || encoding == UTF_16BE => Ok(UTF_8),
        Some(encoding) => Ok(encoding),
        None => Err(ReadError::UnknownEncoding(name.to_owned())),
    }
}

/// Where a declaration names the encoding.
struct EncodingDeclaration {
    /// `encoding="NAME"`
    whole: Range<usize>,
    name: Range<usize>,
}

fn encoding_declaration(text: &str) -> Option<EncodingDeclaration> {
    let declaration = text.starts_with("<?xml").then(|| text.get(..text.find("?>")?))??;
    let start = declaration.find("encoding")?;
    let quote = start + declaration[start..].find(['"', '\''])?;
    let name = quote + 1;
    let end = name + declaration[name..].find(&declaration[quote..name])?;
    Some(EncodingDeclaration { whole: start..end + 1, name: name..end })
}

fn utf_8(mut bytes: Vec<u8>, mark_length: usize) -> Result<String, ReadError> {
    bytes.drain(..mark_length);
    String::from_utf8(bytes).map_err(|error| {
        let valid = error.as_bytes().get(..error.utf8_error().valid_up_to()).unwrap_or_default();
        no_text(&String::from_utf8_lossy(valid), UTF_8)
    })
}

fn other(bytes: &[u8], encoding: &'static Encoding) -> Result<String, ReadError> {
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let room = decoder.max_utf8_buffer_length_without_replacement(bytes.len()).unwrap_or(bytes.len());
    let mut text = String::with_capacity(room);
    match decoder.decode_to_string_without_replacement(bytes, &mut text, true) {
        (DecoderResult::InputEmpty, _) => Ok(text),
        _ => Err(no_text(&text, encoding)),
    }
}

/// Returns the error for a wrong byte behind this text.
fn no_text(before: &str, encoding: &'static Encoding) -> ReadError {
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line = before.matches('\n').count() + 1;
    ReadError::NoText { line, column: before[line_start..].chars().count() + 1, encoding: encoding.name() }
}
