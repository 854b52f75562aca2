//! Parses integers and booleans.

/// The result of [`leading_integer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LeadingInteger<'t> {
    /// The number; the nearest one of 64 bits if it is too large.
    pub value: i64,
    /// Whether the number in the text is beyond 64 bits.
    pub overflow: bool,
    /// The text after the digits.
    pub rest: &'t str,
}

/// Parses an integer at the start of a text: optional white space, an optional sign, and digits (CIB-79).
#[must_use]
#[inline]
pub fn leading_integer(text: &str) -> Option<LeadingInteger<'_>> {
    // So few digits can't overflow, and nearly all texts begin with them.
    const SHORT: usize = 18;
    let (mut value, mut length) = (0, 0);
    for digit in text.bytes().take(SHORT).map(|byte| byte.wrapping_sub(b'0')).take_while(|&digit| digit < 10) {
        value = value * 10 + i64::from(digit);
        length += 1;
    }
    if length == 0 || length == SHORT {
        return any_leading_integer(text);
    }
    Some(LeadingInteger { value, overflow: false, rest: text.get(length..).unwrap_or_default() })
}

#[cold]
fn any_leading_integer(text: &str) -> Option<LeadingInteger<'_>> {
    let bytes = text.as_bytes();
    let is_space = |byte: &u8| matches!(byte, b' ' | b'\t' | b'\n' | b'\r' | 0x0b | 0x0c);
    let mut at = bytes.iter().take_while(|byte| is_space(byte)).count();
    let negative = bytes.get(at) == Some(&b'-');
    at += usize::from(matches!(bytes.get(at), Some(b'-' | b'+')));
    let start = at;
    let (mut value, mut overflow) = (0_i64, false);
    while let Some(digit) = bytes.get(at).map(|byte| byte.wrapping_sub(b'0')).filter(|&digit| digit < 10) {
        // With its sign from the first digit on, the least number of 64 bits fits, too.
        let digit = i64::from(digit);
        let next = value.checked_mul(10).and_then(|value| value.checked_add(if negative { -digit } else { digit }));
        overflow |= next.is_none();
        value = next.filter(|_| !overflow).unwrap_or(if negative { i64::MIN } else { i64::MAX });
        at += 1;
    }
    (at > start).then(|| LeadingInteger { value, overflow, rest: text.get(at..).unwrap_or_default() })
}

/// Parses an integer at the start of a text, and ignores the rest.
#[must_use]
pub fn parse_integer(text: &str) -> Option<i64> {
    leading_integer(text).map(|number| number.value)
}

/// Parses a boolean: `true`, `on`, `yes`, `y`, `1`, `false`, `off`, `no`, `n` or `0` in any case (CIB-77).
#[must_use]
pub fn parse_bool(text: &str) -> Option<bool> {
    const TRUE: [&str; 5] = ["true", "on", "yes", "y", "1"];
    const FALSE: [&str; 5] = ["false", "off", "no", "n", "0"];
    if TRUE.iter().any(|word| text.eq_ignore_ascii_case(word)) {
        Some(true)
    } else if FALSE.iter().any(|word| text.eq_ignore_ascii_case(word)) {
        Some(false)
    } else {
        None
    }
}

/// Whether a text is a boolean with the value true.
#[must_use]
pub fn is_true(text: &str) -> bool {
    parse_bool(text) == Some(true)
}
