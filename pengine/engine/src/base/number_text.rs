//! Fast formatting of integers. Graphs and histories hold so many numbers that the formatting of the standard library would take a
//! tenth of the scheduling time.

use smol_str::SmolStr;

/// Formats a number of up to 64 bits in decimal.
pub(crate) fn digits(number: impl Into<i128>) -> SmolStr {
    let number = number.into();
    if number == 0 {
        // Most intervals are 0.
        return SmolStr::new_static("0");
    }
    let mut text = [b'-'; 21];
    let (mut start, mut rest) = (text.len(), u64::try_from(number.unsigned_abs()).unwrap_or(u64::MAX));
    while rest > 0 {
        start -= 1;
        // The remainder is less than 10, so the cast loses nothing.
        text[start] = b'0' + (rest % 10) as u8;
        rest /= 10;
    }
    start -= usize::from(number < 0);
    std::str::from_utf8(&text[start..]).map(SmolStr::new).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use crate::base::number_text::digits;

    #[test]
    fn digits_are_those_that_display_writes() {
        for number in [0, 7, 10, 99, 100, -1, -10, i64::MAX, i64::MIN] {
            assert_eq!(digits(number), number.to_string());
        }
        assert_eq!(digits(u64::MAX), u64::MAX.to_string());
    }
}
