//! Takes the time and the writer out of a line of Pacemaker's log, of syslog or of the journal.

use jiff::civil::DateTime;
use jiff::fmt::strtime::BrokenDownTime;
use jiff::tz::Offset;

/// In the files of corosync and `pengined`, these stand where others have the host.
const SEVERITIES: [&str; 7] = ["debug", "info", "notice", "warn", "warning", "error", "crit"];

/// A line of a log.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Line<'t> {
    /// Its time in seconds since the epoch. Without a zone, this takes the local time for UTC.
    pub time: i64,
    pub has_zone: bool,
    /// Agents don't name their host in Pacemaker's log.
    pub host: Option<&'t str>,
    /// The program, and the message.
    pub text: &'t str,
}

/// The first word of a text, and the rest.
fn word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_once(char::is_whitespace).map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}

fn seconds(time: DateTime, offset: Offset) -> Option<i64> {
    Some(offset.to_timestamp(time).ok()?.as_second())
}

impl<'t> Line<'t> {
    /// Reads a line. Most formats have no year.
    fn parse(line: &'t str, year: i16) -> Option<Self> {
        let (first, rest) = word(line);
        let (time, has_zone, rest) = if first.starts_with(|letter: char| letter.is_ascii_digit()) {
            (first.parse::<jiff::Timestamp>().ok()?.as_second(), true, rest)
        } else if first.ends_with("]:") {
            // Older agents write `IPaddr2(vip)[123]: 2026/06/01_08:00:13 ERROR: ...`.
            let time = DateTime::strptime("%Y/%m/%d_%H:%M:%S", word(rest).0).ok()?;
            return Some(Self { time: seconds(time, Offset::UTC)?, has_zone: false, host: None, text: line });
        } else {
            let ((day, rest), month) = (word(rest), first);
            let (clock, rest) = word(rest);
            let stamp = format!("{year} {month} {day} {}", clock.split('.').next()?);
            (seconds(BrokenDownTime::parse("%Y %b %d %H:%M:%S", stamp).ok()?.to_datetime().ok()?, Offset::UTC)?, false, rest)
        };
        // Pacemaker 1 has the process before the host.
        let rest = if rest.starts_with('[') { word(rest).1 } else { rest };
        let (host, text) = match word(rest) {
            (program, _) if program.ends_with(':') || SEVERITIES.iter().any(|word| program.eq_ignore_ascii_case(word)) => {
                (None, rest)
            }
            (host, text) => (Some(host), text),
        };
        Some(Self { time, has_zone, host, text })
    }

    /// The same for a log that ends at about this time, and may have begun in the year before.
    pub(super) fn parse_before(line: &'t str, end: i64) -> Option<Self> {
        let latest = end.saturating_add(90 * 86_400);
        let year = Offset::UTC.to_datetime(jiff::Timestamp::from_second(latest).ok()?).year();
        Self::parse(line, year).filter(|line| line.time <= latest).or_else(|| Self::parse(line, year - 1))
    }

    /// The name of the program that has written it.
    pub(super) fn writer(&self) -> &'t str {
        self.text.split(['[', ':', ' ']).next().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_usual_formats_have_the_same_time() {
        let lines = [
            ("Jun 01 08:00:13.120 elm pacemaker-execd     [812] (log_op_output) info: x", Some("elm"), "pacemaker-execd"),
            ("Jun  1 08:00:13 elm kernel: x", Some("elm"), "kernel"),
            ("Jun 01 08:00:13 [812] elm       lrmd:     info: x", Some("elm"), "lrmd"),
            ("Jun 01 08:00:13  IPaddr2(vip)[900]:    ERROR: x", None, "IPaddr2(vip)"),
            ("IPaddr2(vip)[900]:\t2026/06/01_08:00:13 ERROR: x", None, "IPaddr2(vip)"),
            ("2026-06-01T10:00:13.5+02:00 elm httpd[7]: x", Some("elm"), "httpd"),
            ("2026-06-01T10:00:13+0200 elm httpd[7]: x", Some("elm"), "httpd"),
        ];
        for (text, host, writer) in lines {
            assert_eq!(
                Line::parse(text, 2026).map(|line| (line.time, line.host, line.writer())),
                Some((1_780_300_813, host, writer))
            );
        }
        assert_eq!(Line::parse("-- No entries --", 2026), None);
    }
}
