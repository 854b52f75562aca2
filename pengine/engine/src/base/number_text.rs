//! Fast formatting of integers. Graphs and histories hold so many numbers that the formatting of the standard library would take a
//! tenth of the scheduling time.

use smol_str::SmolStr;

/// Formats a number in decimal.
pub(crate) fn digits(number: impl itoa::Integer) -> SmolStr {
    SmolStr::new(itoa::Buffer::new().format(number))
}
