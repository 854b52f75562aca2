//! Times as people write and read them: in the time zone of this machine.

use jiff::civil::{DateTime, Time};
use jiff::tz::TimeZone;
use jiff::{Span, SpanRelativeTo, Timestamp};
use pengine::cib::parse_epoch_seconds;

use super::{CommandError, real_now, status};

/// Reads a time: how long ago it is, a time of today, or a date. A day alone means its beginning.
pub(crate) fn parse(text: &str) -> Result<i64, CommandError> {
    parse_at(text, real_now()).ok_or_else(|| {
        let reason = format_args!("'{text}' is not a time; use '2h', '30 minutes', '08:00', 'yesterday' or '2026-12-24 08:00'");
        CommandError::new(status::USAGE, reason)
    })
}

fn parse_at(text: &str, now: i64) -> Option<i64> {
    let text = text.trim();
    let ago = || {
        // 13:44:20 would also pass for a span.
        let span: Span = Some(text).filter(|text| !text.contains(':'))?.trim_end_matches("ago").trim_end().parse().ok()?;
        Some(now.saturating_sub(span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.as_secs().abs()))
    };
    let in_zone = |time: DateTime| TimeZone::system().to_timestamp(time).ok().map(|time| time.as_second());
    let with_offset = || text.parse::<Timestamp>().ok().map(|time| time.as_second());
    // Callers of crm_report leave out leading zeros.
    let loosely = |format| DateTime::strptime(format, text).ok();
    let date = || {
        text.parse()
            .ok()
            .or_else(|| ["%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d"].into_iter().find_map(loosely))
            .and_then(in_zone)
    };
    let today = || Some(here(now)?.date().to_datetime(text.parse::<Time>().ok()?)).and_then(in_zone);
    let named_day = || match text {
        "today" => in_zone(here(now)?.start_of_day()),
        "yesterday" => in_zone(here(now)?.yesterday().ok()?.start_of_day()),
        _ => None,
    };
    // Each of these also accepts the form before it, and drops a part of it. So the most exact one comes first.
    named_day().or_else(ago).or_else(with_offset).or_else(date).or_else(today).or_else(|| parse_epoch_seconds(text, now))
}

/// Shows a time, as Pacemaker's tools do.
pub(crate) fn text(seconds: i64) -> String {
    here(seconds).map_or_else(|| seconds.to_string(), |time| time.strftime("%Y-%m-%d %H:%M:%S").to_string())
}

fn here(seconds: i64) -> Option<DateTime> {
    Some(TimeZone::system().to_datetime(Timestamp::from_second(seconds).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: i64 = 1_700_000_000;

    #[test]
    fn days_and_dates_count() {
        for (typed, ago) in [("2h", 7_200), ("30 minutes ago", 1_800), ("3 days", 259_200), ("1 week", 604_800), ("P1D", 86_400)]
        {
            assert_eq!(parse_at(typed, NOW), Some(NOW - ago), "{typed}");
        }
        assert_eq!(parse_at("2023-11-15 00:13:20+02:00", NOW), Some(NOW));
        assert_eq!(parse_at("2020-01-02 08:00", NOW).map(text).as_deref(), Some("2020-01-02 08:00:00"));
        assert_eq!(parse_at("2020-1-2 8:0:0", NOW), parse_at("2020-01-02 08:00", NOW));
        assert_eq!(parse_at("08:00:20", NOW), parse_at("08:00", NOW).map(|time| time + 20));
        assert_eq!(parse_at("08:00", NOW).map(text), Some(format!("{} 08:00:00", &text(NOW)[..10])));
        assert_eq!(parse_at("today", NOW), parse_at("00:00", NOW));
        assert_eq!(parse_at("yesterday", NOW), parse_at("00:00", NOW - 86_400));
    }
}
