//! Recognises files that people take for a CIB.

use crate::files::ReadError;
use crate::files::packing::{Packing, archive};

/// Refuses packed files and archives.
pub(super) fn refuse_packed(bytes: &[u8]) -> Result<(), ReadError> {
    if let Some(packing) = Packing::of_content(bytes) {
        return Err(ReadError::Packed(packing));
    }
    archive(bytes).map_or(Ok(()), |name| Err(ReadError::Archive(name)))
}

/// Refuses texts that hold no CIB in any language. Other XML is left to the parser.
pub(super) fn refuse_foreign(text: &str) -> Result<(), ReadError> {
    let start = text.trim_start();
    // A pasted text may begin with `[root@oak ~]#`.
    let is_no_prompt = |rest: &str| !rest.starts_with(char::is_alphabetic);
    if start.is_empty() {
        Err(ReadError::Empty)
    } else if start.starts_with('{') || start.strip_prefix('[').is_some_and(is_no_prompt) {
        Err(ReadError::Json)
    } else {
        Ok(())
    }
}

/// Removes the colour codes of a terminal. Neither XML nor the configuration language has a use for their first character.
pub(super) fn without_colours(text: String) -> String {
    const START: &str = "\u{1b}[";
    if memchr::memchr(0x1b, text.as_bytes()).is_none() {
        return text;
    }
    let mut parts = text.split(START);
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == ';').strip_prefix('m') {
            Some(rest) => plain.push_str(rest),
            None => plain.extend([START, part]),
        }
    }
    // `tput sgr0` also resets the character set.
    plain.replace("\u{1b}(B", "")
}

/// Removes the marks of a Markdown code block around a whole text. The lines keep their numbers.
pub(super) fn without_code_fence(text: String) -> String {
    let inside = ["```", "~~~"].into_iter().find_map(|mark| text.trim().strip_prefix(mark)?.strip_suffix(mark)?.split_once('\n'));
    let Some((_, inside)) = inside else { return text };
    let skipped = text.lines().take_while(|line| line.trim().is_empty()).count() + 1;
    // A declaration has to be at the very beginning of XML.
    if inside.starts_with("<?xml") { inside.to_owned() } else { "\n".repeat(skipped) + inside }
}
