//! Escapes XML attribute values, and makes XML ids.

use std::fmt;

use super::storable::{REPLACEMENT, is_forbidden, is_name};

/// Displays a text as an XML attribute value, with special characters escaped (GRAPH-34). Those that XML forbids become U+FFFD.
#[derive(Debug, Clone, Copy)]
pub struct Escaped<'t>(pub &'t str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped(f, self.0)
    }
}

/// Writes a text as an XML attribute value, with special characters escaped.
///
/// # Errors
///
/// Fails if `out` fails. Writing to a string can't fail.
#[inline]
pub fn write_escaped(out: &mut impl fmt::Write, text: &str) -> fmt::Result {
    if text.bytes().any(is_special) { write_with_escapes(out, text) } else { out.write_str(text) }
}

#[inline]
fn is_special(byte: u8) -> bool {
    /// A look into a table is faster than the comparisons.
    static SPECIAL: [bool; 256] = {
        let mut special = [false; 256];
        let mut byte = 0;
        while byte < 256 {
            // U+FFFE and U+FFFF begin with 0xef.
            special[byte] = matches!(byte as u8, b'<' | b'>' | b'&' | b'"' | 0..=0x1f | 0x7f | 0xef);
            byte += 1;
        }
        special
    };
    SPECIAL[usize::from(byte)]
}

#[cold]
fn write_with_escapes(out: &mut impl fmt::Write, text: &str) -> fmt::Result {
    text.chars().try_for_each(|letter| match letter {
        '<' => out.write_str("&lt;"),
        '>' => out.write_str("&gt;"),
        '&' => out.write_str("&amp;"),
        '"' => out.write_str("&quot;"),
        _ if is_forbidden(letter) => out.write_str(REPLACEMENT),
        _ if letter.is_ascii_control() => write!(out, "&#x{:02X};", u32::from(letter)),
        _ => out.write_char(letter),
    })
}

/// Writes ` name="value"`, with special characters in the value escaped.
///
/// # Errors
///
/// Fails if `out` fails. Writing to a string can't fail.
pub fn write_attribute(out: &mut impl fmt::Write, name: &str, value: &str) -> fmt::Result {
    out.write_str(" ")?;
    out.write_str(name)?;
    out.write_str("=\"")?;
    write_escaped(out, value)?;
    out.write_str("\"")
}

/// Turns a text into a valid XML id or element name.
#[must_use]
pub fn xml_id(text: &str) -> String {
    let allowed = |c: char| c.is_alphanumeric() && (c.is_ascii() || is_name(&c.to_string())) || matches!(c, '_' | '-' | '.');
    let mut id: String = text.chars().map(|c| if allowed(c) { c } else { '.' }).collect();
    if id.starts_with(|c: char| !(c.is_alphabetic() || c == '_')) {
        id.replace_range(..id.chars().next().map_or(0, char::len_utf8), "_");
    }
    id
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_what_ends_a_value_and_control_characters() {
        assert_eq!(Escaped("a<b>\"&'é\t\x7f").to_string(), "a&lt;b&gt;&quot;&amp;'é&#x09;&#x7F;");
    }

    #[test]
    fn ids_are_made_valid() {
        assert_eq!(xml_id("1-fail-count-R#stop_0"), "_-fail-count-R.stop_0");
        assert_eq!(xml_id("status-n1"), "status-n1");
    }
}
