//! Durations on command lines.

use std::time::Duration;

use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};
use pengine::cib::{parse_interval_ms, parse_time_ms};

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

/// Parses how long something lasts from now. Unlike an interval of the configuration, that can be weeks, months or years.
///
/// # Errors
///
/// The text is no duration.
pub fn parse_lifetime(text: &str) -> Result<Duration, String> {
    lifetime_from(Timestamp::now(), text).ok_or_else(|| format!("'{text}' is not a duration; use for example 30min, 2h or P7D"))
}

fn lifetime_from(now: Timestamp, text: &str) -> Option<Duration> {
    if !text.starts_with('P') {
        return u64::try_from(parse_time_ms(text)?).ok().map(Duration::from_millis);
    }
    // Pacemaker also takes forms that ISO 8601 doesn't have, such as `P30S`.
    let Ok(span) = text.parse::<Span>() else { return parse_duration(text).ok() };
    let end = now.to_zoned_datetime(TimeZone::UTC).checked_add(span).ok()?;
    u64::try_from(end.timestamp().as_second() - now.as_second()).ok().map(Duration::from_secs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_lifetime_is_not_shortened() {
        let hours = |text| lifetime_from(Timestamp::UNIX_EPOCH, text).map(|time| time.as_secs() / 3600);
        assert_eq!(["PT2H", "2000h", "P1W", "P2M", "P1Y"].map(hours), [2, 2000, 7 * 24, 59 * 24, 365 * 24].map(Some));
        assert_eq!(hours("soon"), None);
    }
}
