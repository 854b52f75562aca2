//! The time for which the scheduler plans.

use crate::cib::{Cib, parse_integer};

/// The effective time and where it comes from (SIM-40).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EffectiveTime {
    /// Seconds since the epoch.
    pub now: i64,
    /// Where it comes from.
    pub source: TimeSource,
}

/// Where the effective time comes from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TimeSource {
    /// The user gave this text. If it isn't a date, the real time is used.
    Given(String),
    /// The CIB says when it was recorded.
    Recorded,
    /// The real time.
    Real,
}

impl EffectiveTime {
    /// The given time, or else the time in the CIB, or else the real time.
    #[must_use]
    pub fn of(cib: &Cib, given: Option<&str>, real_now: i64) -> Self {
        if let Some(text) = given {
            let now = cib.zone_or_utc().parse_time(text, real_now).unwrap_or(real_now);
            return Self { now, source: TimeSource::Given(text.to_owned()) };
        }
        match cib.root().attr("execution-date").and_then(parse_integer) {
            Some(now) if now != 0 => Self { now, source: TimeSource::Recorded },
            _ => Self { now: real_now, source: TimeSource::Real },
        }
    }
}
