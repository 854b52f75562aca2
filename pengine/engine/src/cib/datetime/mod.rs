//! Dates and times in a CIB (CIB-69 to CIB-74).

mod parse;
mod zone;

use jiff::ToSpan;
use jiff::civil::{Date, ISOWeekDate};
pub use zone::{TimeZone, TimeZoneError};

/// Parses a date with an optional time, and returns seconds since the epoch. A time without a date is on the day of `now`, and one
/// without an offset is in UTC.
#[must_use]
pub fn parse_epoch_seconds(text: &str, now: i64) -> Option<i64> {
    parse_configured_time(text, now, &TimeZone::default())
}

/// The same for a time in the configuration of a cluster in this zone (CIB-72).
#[must_use]
pub fn parse_configured_time(text: &str, now: i64, zone: &TimeZone) -> Option<i64> {
    DateTime::parse(text, now, zone).map(DateTime::epoch_seconds)
}

/// Formats seconds since the epoch as `YYYY-MM-DD HH:MM:SSZ`.
#[must_use]
pub fn format_utc(seconds: i64) -> String {
    let time = DateTime::from_epoch(seconds);
    let date = time.date();
    let (hours, minutes, seconds) = time.time_of_day();
    format!("{:04}-{:02}-{:02} {hours:02}:{minutes:02}:{seconds:02}Z", date.year(), date.month(), date.day())
}

const DAY: i64 = 24 * 60 * 60;
const LAST_YEAR: i64 = 9999;
/// The day number of 1 January 1970. The first day of the year 1 has the number 1.
const EPOCH_DAY: i64 = 719_163;

/// A time with the arithmetic of Pacemaker (CIB-74). The year, the day and the second are separate numbers. So there can be a day 366 in
/// a year with 365 days, and a second 86400 in a day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct DateTime {
    /// From 1 to 9999. Results outside this range become its nearest end.
    year: i64,
    /// From 1.
    day_of_year: i64,
    second: i64,
    /// The number of seconds that the time is ahead of UTC.
    offset: i64,
    /// The text had no offset, so it is that of the time zone.
    is_local: bool,
}

impl DateTime {
    pub(super) fn from_epoch(seconds: i64) -> Self {
        let (year, day_of_year) = from_day_number(seconds.div_euclid(DAY) + EPOCH_DAY);
        Self { year, day_of_year, second: seconds.rem_euclid(DAY), offset: 0, is_local: false }
    }

    /// Returns a time as the clocks show it that are so many seconds ahead of UTC.
    pub(super) fn with_offset(seconds: i64, offset: i64) -> Self {
        Self { offset, ..Self::from_epoch(seconds.saturating_add(offset)) }
    }

    /// Returns the offset, unless it comes from the time zone.
    pub(super) fn own_offset(self) -> Option<i64> {
        (!self.is_local).then_some(self.offset)
    }

    pub(super) fn epoch_seconds(self) -> i64 {
        (self.day_number() - EPOCH_DAY) * DAY + self.second - self.offset
    }

    /// Returns the numbers to compare times by (CIB-73).
    pub(super) fn order_key(self) -> (i64, i64, i64) {
        let utc = self.add_seconds(-self.offset);
        (utc.year, utc.day_of_year, utc.second)
    }

    /// Returns the number of the day. The first day of the year 1 has the number 1.
    fn day_number(self) -> i64 {
        days_before(self.year) + self.day_of_year
    }

    /// Returns the calendar date. A day 366 in a year with 365 days is the first day of the next year.
    pub(super) fn date(self) -> Date {
        let (year, day_of_year) = from_day_number(self.day_number());
        date_of(year, day_of_year)
    }

    pub(super) fn week_date(self) -> ISOWeekDate {
        self.date().iso_week_date()
    }

    pub(super) fn day_of_year(self) -> i64 {
        self.day_of_year
    }

    /// Returns hours, minutes and seconds.
    pub(super) fn time_of_day(self) -> (i64, i64, i64) {
        (self.second / 3600, self.second / 60 % 60, self.second % 60)
    }

    /// Adds seconds. Second 86400 still belongs to the same day (CIB-74).
    pub(super) fn add_seconds(mut self, seconds: i64) -> Self {
        self.second += seconds % DAY;
        let carry = if self.second > DAY {
            1
        } else if self.second < 0 {
            -1
        } else {
            0
        };
        self.second -= carry * DAY;
        self.add_days(seconds / DAY + carry)
    }

    pub(super) fn add_days(mut self, days: i64) -> Self {
        if days != 0 {
            (self.year, self.day_of_year) = from_day_number(self.day_number().saturating_add(days));
        }
        self
    }

    /// Adds months. The day of the month stays the same, or becomes the last day of a shorter month.
    pub(super) fn add_months(mut self, months: i64) -> Self {
        let date = self.date();
        let month_number = i64::from(date.year()) * 12 + i64::from(date.month()) - 1 + months;
        let month_number = month_number.clamp(12, LAST_YEAR * 12 + 11);
        let (year, month) = (month_number / 12, month_number % 12 + 1);
        if let Some(first) = calendar_date(year, month, 1) {
            let day = date.day().min(first.days_in_month());
            self.year = year;
            self.day_of_year = i64::from(first.day_of_year() - 1 + i16::from(day));
        }
        self
    }

    /// Adds years. The day of the year stays the same, so a date after a leap day moves by one day.
    pub(super) fn add_years(mut self, years: i64) -> Self {
        self.year = self.year.saturating_add(years).clamp(1, LAST_YEAR);
        self
    }
}

/// Returns the number of days from the year 1 to the end of the year before `year`.
fn days_before(year: i64) -> i64 {
    let years = year - 1;
    years * 365 + years / 4 - years / 100 + years / 400
}

/// Returns the year and the day of the year for a day number. The result is between the years 1 and 9999.
fn from_day_number(day: i64) -> (i64, i64) {
    let day = day.clamp(1, days_before(LAST_YEAR + 1));
    // 400 years have 146097 days. The estimate is wrong by one year at most.
    let estimate = (day - 1) * 400 / 146_097 + 1;
    let year = if day > days_before(estimate + 1) {
        estimate + 1
    } else if day <= days_before(estimate) {
        estimate - 1
    } else {
        estimate
    };
    (year, day - days_before(year))
}

fn calendar_date(year: i64, month: i64, day: i64) -> Option<Date> {
    Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()
}

/// Returns the calendar date for a day of a year.
fn date_of(year: i64, day_of_year: i64) -> Date {
    let first = calendar_date(year, 1, 1).unwrap_or(Date::ZERO);
    first.saturating_add((day_of_year - 1).days())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn at(text: &str) -> DateTime {
        DateTime::parse(text, 0, &TimeZone::default()).unwrap()
    }

    #[test]
    fn epoch_seconds_and_dates_agree() {
        for seconds in [0, -1, 951_782_399, 951_782_400, 1_704_067_199, 1_735_603_200, 4_102_444_800, -62_135_596_800] {
            assert_eq!(DateTime::from_epoch(seconds).epoch_seconds(), seconds);
            let known = jiff::Timestamp::from_second(seconds).unwrap().strftime("%Y-%m-%d %H:%M:%SZ").to_string();
            assert_eq!(format_utc(seconds), known);
        }
        for year in 1..=LAST_YEAR {
            assert_eq!(from_day_number(days_before(year) + 1), (year, 1));
            assert_eq!(from_day_number(days_before(year + 1)).0, year);
        }
    }

    #[test]
    fn second_86400_stays_on_the_same_day() {
        let end = at("2024-01-01T12:00:00Z").add_seconds(12 * 3600);
        let midnight = at("2024-01-02");
        assert!(end.order_key() < midnight.order_key());
        assert_eq!(end.epoch_seconds(), midnight.epoch_seconds());
        assert!(at("2024-01-01T19:00:00-05:00").order_key() < midnight.order_key());
    }

    #[test]
    fn years_keep_the_day_of_year_and_months_the_day_of_month() {
        assert_eq!(format_utc(at("2024-03-01").add_years(1).epoch_seconds()), "2025-03-02 00:00:00Z");
        assert_eq!(format_utc(at("2023-10-31").add_months(4).epoch_seconds()), "2024-02-29 00:00:00Z");
        assert_eq!(at("2024-01-01").add_years(-5000).year, 1);
        assert_eq!(at("0001-01-05").add_days(-99).day_number(), 1);
    }
}
