//! Durations on command lines.

use std::time::Duration;

use pengine::cib::parse_interval_ms;

/// Parses a duration such as `90`, `90s`, `5min` or `PT5M`, as a configuration would have it.
///
/// # Errors
///
/// The text is no duration. The message says what to write.
pub fn parse_duration(text: &str) -> Result<Duration, String> {
    parse_duration_ms(text).map(Duration::from_millis)
}

/// Does the same as [`parse_duration`], and returns milliseconds.
///
/// # Errors
///
/// The text is no duration.
pub fn parse_duration_ms(text: &str) -> Result<u64, String> {
    parse_interval_ms(text).map(u64::from).ok_or_else(|| format!("'{text}' is not a duration; use for example 90s or 5min"))
}
