//! Converts bytes to text. XML says in which encoding it is: by a byte order mark, or in its declaration.

use std::ops::Range;

use encoding_rs::{Encoding, UTF_8};
use memchr::memchr;

use crate::files::ReadError;

/// How many bytes at the start of a file may have its declaration, and show whether it is text.
const START: usize = 1000;

/// Converts bytes to text without a byte order mark. Lines end with a line feed alone.
pub(super) fn decode(bytes: &[u8]) -> Result<String, ReadError> {
    let (text, encoding, has_errors) = declared_encoding(bytes)?.decode(bytes);
    if text.bytes().take(START).any(|byte| byte == 0) {
        return Err(ReadError::Binary);
    }
    if has_errors {
        return Err(no_text(text.split(char::REPLACEMENT_CHARACTER).next().unwrap_or_default(), encoding));
    }
    let mut text = text.into_owned();
    // The text may be saved again, as UTF-8. Spaces replace the old name, so that each character keeps its place.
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
    let start = String::from_utf8_lossy(bytes.get(..START).unwrap_or(bytes));
    let Some(declared) = encoding_declaration(&start) else { return Ok(UTF_8) };
    let name = &start[declared.name];
    // A declaration of UTF-16 that can be read as bytes is left from a conversion. `output_encoding` makes UTF-8 of it.
    Encoding::for_label(name.as_bytes()).map(Encoding::output_encoding).ok_or_else(|| ReadError::UnknownEncoding(name.to_owned()))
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

/// Returns the error for a wrong byte behind this text.
fn no_text(before: &str, encoding: &'static Encoding) -> ReadError {
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line = before.matches('\n').count() + 1;
    ReadError::NoText { line, column: before[line_start..].chars().count() + 1, encoding: encoding.name() }
}
