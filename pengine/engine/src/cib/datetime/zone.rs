//! The time zone in which rules are evaluated (CIB-65, CIB-72).

use std::fmt;
use std::str::FromStr;

use jiff::{Timestamp, tz};

/// A time zone with its rule for daylight saving time. The default is UTC.
///
/// Its text has the POSIX form of the variable `TZ`. That needs no database of zones, so it means the same on every machine.
///
/// ```
/// # use pengine_engine as pengine;
/// let berlin: pengine::cib::TimeZone = "CET-1CEST,M3.5.0,M10.5.0/3".parse()?;
/// assert_eq!(berlin.offset_at(1_700_000_000), 3600);
/// # Ok::<(), pengine::cib::TimeZoneError>(())
/// ```
#[derive(Debug, Clone)]
pub struct TimeZone {
    text: String,
    rules: tz::TimeZone,
}

/// Why a text or a file is not a time zone.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("this is not a time zone: {0}")]
pub struct TimeZoneError(String);

impl TimeZone {
    /// Takes the rule that is in force at `now` from the content of a file such as `/etc/localtime`. Where the clocks follow no yearly
    /// rule at that time, as in Morocco, the result has only the offset of that time. So read the file again from time to time.
    ///
    /// # Errors
    ///
    /// The bytes don't have the format TZif.
    pub fn from_tzif(bytes: &[u8], now: i64) -> Result<Self, TimeZoneError> {
        let history = tz::TimeZone::tzif("local", bytes).map_err(|error| TimeZoneError(error.to_string()))?;
        let offset = history.to_offset(timestamp(now)).seconds();
        // The last line has the rule for the time after all changes that the file lists.
        let last_line = bytes.rsplit(|&byte| byte == b'\n').nth(1);
        let rule = last_line.and_then(|line| str::from_utf8(line).ok()?.parse::<Self>().ok());
        rule.filter(|rule| rule.offset_at(now) == offset).map_or_else(|| Self::fixed(offset), Ok)
    }

    fn fixed(offset: i32) -> Result<Self, TimeZoneError> {
        // POSIX counts to the west.
        let (sign, posix_sign) = if offset < 0 { ('-', '+') } else { ('+', '-') };
        let (hours, minutes, seconds) = (offset.abs() / 3600, offset.abs() / 60 % 60, offset.abs() % 60);
        format!("<{sign}{hours:02}{minutes:02}>{posix_sign}{hours}:{minutes:02}:{seconds:02}").parse()
    }

    /// By how many seconds the zone is ahead of UTC, at a time in seconds since the epoch.
    #[must_use]
    pub fn offset_at(&self, time: i64) -> i32 {
        self.rules.to_offset(timestamp(time)).seconds()
    }

    /// The offset at the moment when the zone's clocks show this time. Of an hour that occurs twice, the first is meant.
    pub(super) fn offset_of_local(&self, local: i64) -> i64 {
        let moment = self.rules.to_timestamp(tz::TimeZone::UTC.to_datetime(timestamp(local)));
        moment.map_or(0, |moment| timestamp(local).as_second() - moment.as_second())
    }

    /// When the clocks change next.
    #[doc(hidden)]
    #[must_use]
    pub fn next_change(&self, now: i64) -> Option<i64> {
        self.rules.following(timestamp(now)).next().map(|change| change.timestamp().as_second())
    }

    /// Formats a time as `strftime` does.
    #[doc(hidden)]
    #[must_use]
    pub fn format(&self, time: i64, format: &'static str) -> String {
        match Timestamp::from_second(time) {
            Ok(time) => time.to_zoned_datetime(self.rules.clone()).strftime(format).to_string(),
            Err(_) => time.to_string(),
        }
    }

    /// Formats a time like `Thu Oct 26 14:23:49 2017`.
    #[doc(hidden)]
    #[must_use]
    pub fn date_text(&self, time: i64) -> String {
        self.format(time, DATE_FORMAT)
    }

    /// Formats a time like `2017-10-26 14:23:49 +02:00`, or with `Z` in UTC.
    #[doc(hidden)]
    #[must_use]
    pub fn text_with_offset(&self, time: i64) -> String {
        if self.offset_at(time) == 0 { super::format_utc(time) } else { self.format(time, "%F %T %:z") }
    }

    /// Reads what [`Self::date_text`] has written.
    #[doc(hidden)]
    #[must_use]
    pub fn read_date_text(&self, text: &str) -> Option<i64> {
        let local = jiff::fmt::strtime::parse(DATE_FORMAT, text).ok()?.to_datetime().ok()?;
        Some(self.rules.to_timestamp(local).ok()?.as_second())
    }

    /// Parses a time that a user has typed. Without an offset, it is what the zone's clocks show on that day.
    #[doc(hidden)]
    #[must_use]
    pub fn parse_time(&self, text: &str, now: i64) -> Option<i64> {
        let time = super::DateTime::parse(text, now, self)?;
        let local = time.epoch_seconds() + time.offset;
        Some(if time.is_local { local - self.offset_of_local(local) } else { time.epoch_seconds() })
    }
}

const DATE_FORMAT: &str = "%a %b %e %H:%M:%S %Y";

fn timestamp(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds).unwrap_or(if seconds < 0 { Timestamp::MIN } else { Timestamp::MAX })
}

impl Default for TimeZone {
    fn default() -> Self {
        Self { text: "UTC0".to_owned(), rules: tz::TimeZone::UTC }
    }
}

impl PartialEq for TimeZone {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for TimeZone {}

impl FromStr for TimeZone {
    type Err = TimeZoneError;

    fn from_str(text: &str) -> Result<Self, TimeZoneError> {
        let rules = tz::TimeZone::posix(text).map_err(|error| TimeZoneError(error.to_string()))?;
        Ok(Self { text: text.to_owned(), rules })
    }
}

impl fmt::Display for TimeZone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for TimeZone {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for TimeZone {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}
