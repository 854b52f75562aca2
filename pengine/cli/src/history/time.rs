//! Times as people write and read them: in the time zone of this machine.

use jiff::civil::{DateTime, Time};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use pengine::cib::parse_epoch_seconds;

use super::super::{CommandError, real_now, status};

/// Reads a time: how long ago it is, a time of today, or a date.
pub(super) fn parse(text: &str) -> Result<i64, CommandError> {
    let now = real_now();
    let ago = text.trim().trim_end_matches("ago").trim_end();
    let ago = || ago.parse::<SignedDuration>().ok().map(|span| now.saturating_sub(span.as_secs().abs()));
    let in_zone = |time: DateTime| TimeZone::system().to_timestamp(time).ok().map(|time| time.as_second());
    let today = || Some(here(now)?.date().to_datetime(text.trim().parse::<Time>().ok()?)).and_then(in_zone);
    let date = || text.trim().parse::<DateTime>().ok().filter(|_| !text.trim_end().ends_with('Z')).and_then(in_zone);
    ago().or_else(today).or_else(date).or_else(|| parse_epoch_seconds(text, now)).ok_or_else(|| {
        let reason = format_args!("'{text}' is no time; use '2h', '30 minutes', '08:00' or '2026-12-24 08:00'");
        CommandError::new(status::USAGE, reason)
    })
}

/// Shows a time, as Pacemaker's tools do.
pub(super) fn text(seconds: i64) -> String {
    here(seconds).map_or_else(|| seconds.to_string(), |time| time.strftime("%Y-%m-%d %H:%M:%S").to_string())
}

fn here(seconds: i64) -> Option<DateTime> {
    Some(TimeZone::system().to_datetime(Timestamp::from_second(seconds).ok()?))
}
