//! What an XML document can hold. The writer replaces other characters, so that its text can always be read. A configuration must keep
//! its meaning, so whoever accepts one refuses them first.

use std::borrow::Cow;

use super::ElementRef;

/// Programs that use libxml2, such as `pcs`, refuse deeper documents.
pub(super) const MAX_DEPTH: usize = 250;
/// They also refuse values of more than 10 MB, and escaping can make a value six times as long.
const MAX_VALUE_BYTES: usize = 1 << 20;
pub(super) const REPLACEMENT: &str = "\u{fffd}";

/// Why something can't be stored in a CIB. No message quotes a value, because it may be a password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)] // The messages say it.
pub enum Unstorable {
    #[error("'{}' contains the character U+{:04X}, which XML can't store; remove it", .place.escape_debug(), u32::from(*.letter))]
    Character { place: String, letter: char },
    #[error("'{}' can't be the name of an XML attribute; use ASCII letters, digits, '.', '-' and '_'", .name.escape_debug())]
    Name { name: String },
    #[error("'{}' is longer than 1 MiB; keep such data in a file", .place.escape_debug())]
    TooLong { place: String },
    #[error("elements are nested more than {MAX_DEPTH} levels deep; use fewer levels")]
    TooDeep,
}

/// Whether XML 1.0 forbids a character, even as a reference such as `&#x1B;`.
pub(super) fn is_forbidden(letter: char) -> bool {
    matches!(letter, '\0'..='\x08' | '\x0b' | '\x0c' | '\x0e'..='\x1f' | '\u{fffe}' | '\u{ffff}')
}

/// Whether a character can't be part of a line for people that is also stored as XML.
#[must_use]
pub fn is_unprintable(letter: char) -> bool {
    letter.is_control() || is_forbidden(letter)
}

/// A text without the escape sequences of terminals and without invisible characters. Line feeds and tabs stay.
#[must_use]
pub fn plain(text: &str) -> String {
    let (mut plain, mut letters) = (String::with_capacity(text.len()), text.chars());
    while let Some(letter) = letters.next() {
        if letter == '\x1b' {
            letters = after_escape(letters.as_str()).chars();
        } else if matches!(letter, '\n' | '\t') || !is_unprintable(letter) && !is_invisible(letter) {
            plain.push(letter);
        }
    }
    plain
}

/// Characters without width, and those that change the direction of writing.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Skips the rest of a sequence for colours and movements, for a title or a link, or for a character set. Anything else stays, because
/// it may be the beginning of a secret.
fn after_escape(text: &str) -> &str {
    let rest = if let Some(control) = text.strip_prefix('[') {
        control.trim_start_matches(|letter| matches!(letter, ' '..='?')).strip_prefix(|letter| matches!(letter, '@'..='~'))
    } else if let Some(command) = text.strip_prefix(']') {
        let end = command.trim_start_matches(|letter: char| !letter.is_control());
        end.strip_prefix('\x07').or_else(|| end.strip_prefix("\x1b\\"))
    } else {
        text.strip_prefix("(B")
    };
    rest.unwrap_or(text)
}

/// Returns a text as it is after writing and reading it: with U+FFFD for each character that XML forbids.
#[must_use]
pub fn as_stored(text: &str) -> Cow<'_, str> {
    if text.contains(is_forbidden) { text.replace(is_forbidden, REPLACEMENT).into() } else { text.into() }
}

/// Checks a value. The message calls it `place`.
///
/// # Errors
///
/// It has a forbidden character, or is too long.
pub fn check_value(place: &str, value: &str) -> Result<(), Unstorable> {
    if value.len() > MAX_VALUE_BYTES {
        Err(Unstorable::TooLong { place: shortened(place) })
    } else {
        check_characters(place, value)
    }
}

/// The same for a text of any length.
///
/// # Errors
///
/// It has a forbidden character.
pub fn check_characters(place: &str, text: &str) -> Result<(), Unstorable> {
    // U+FFFE and U+FFFF begin with 0xef.
    if text.bytes().all(|byte| byte >= b' ' && byte != 0xef) {
        return Ok(());
    }
    let forbidden = text.chars().find(|&letter| is_forbidden(letter));
    forbidden.map_or(Ok(()), |letter| Err(Unstorable::Character { place: shortened(place), letter }))
}

fn shortened(place: &str) -> String {
    place.chars().take(100).collect()
}

/// Checks the name of an XML attribute.
///
/// # Errors
///
/// The parser would refuse it, or take it for a namespace.
pub fn check_name(name: &str) -> Result<(), Unstorable> {
    if name != "xmlns" && is_name(name) { Ok(()) } else { Err(Unstorable::Name { name: name.to_owned() }) }
}

pub(super) fn is_name(name: &str) -> bool {
    if name.is_ascii() {
        return name.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_')
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.'));
    }
    // XML's letters are not Unicode's: `ü` is one, but `µ` is not. The parser has the table.
    roxmltree::Document::parse(&format!("<{name}/>")).is_ok_and(|document| document.root_element().tag_name().name() == name)
}

/// Checks that an element and its content will be read as they are. A `status` section in it is skipped.
///
/// # Errors
///
/// One of the things that can't be stored.
pub fn check_element(top: ElementRef<'_>) -> Result<(), Unstorable> {
    let mut open = vec![(top, 1)];
    while let Some((element, depth)) = open.pop() {
        if depth > MAX_DEPTH {
            return Err(Unstorable::TooDeep);
        }
        let pair = if element.name() == "nvpair" { element.attr("name") } else { None };
        for (name, value) in element.attributes() {
            check_name(name)?;
            check_value(pair.unwrap_or(name), value)?;
        }
        open.extend(element.children().filter(|child| depth > 1 || child.name() != "status").map(|child| (child, depth + 1)));
    }
    Ok(())
}

/// Replaces the forbidden characters that version 0.1.0 wrote into the status section. They are in its saved inputs, its answers and
/// its messages to other nodes. The configuration stays as it is.
pub(super) fn with_repaired_status(text: &str) -> Option<String> {
    let start = text.find("<status")?;
    let end = text.rfind("</status>")?;
    let status = text.get(start..end)?;
    let mut repaired = as_stored(status).into_owned();
    for byte in (0..b' ').filter(|&byte| is_forbidden(byte.into())) {
        let reference = format!("&#x{byte:02X};");
        if repaired.contains(&reference) {
            repaired = repaired.replace(&reference, REPLACEMENT);
        }
    }
    (repaired != status).then(|| [&text[..start], &repaired, &text[end..]].concat())
}
