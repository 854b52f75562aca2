//! The time, as the caller tells it.

use std::ops::{Add, AddAssign};
use std::time::{Duration, SystemTime};

use serde::{Deserialize, Deserializer, Serialize};

use crate::core::Now;

/// The end of the year 9999 in milliseconds. No clock goes beyond it, so sums of times can't overflow.
const LATEST_MS: u64 = 253_402_300_799_000;

/// A moment by two clocks. Timeouts use a steady one, so a change of the date causes none. Rules and records use the date.
///
/// ```
/// # use pengine_controller::Time;
/// use std::time::{Duration, Instant, SystemTime};
///
/// let start = Instant::now();
/// let now = || Time::new(start.elapsed(), SystemTime::now());
///
/// let later = now() + Duration::from_secs(5);
/// assert!(later.since(now()) <= Duration::from_secs(5));
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Time {
    #[serde(deserialize_with = "not_too_late")]
    steady_ms: u64,
    #[serde(deserialize_with = "not_too_late")]
    date_ms: u64,
}

fn not_too_late<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    u64::deserialize(deserializer).map(|ms| ms.min(LATEST_MS))
}

fn milliseconds(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).map_or(LATEST_MS, |ms| ms.min(LATEST_MS))
}

impl Time {
    /// `steady` is the time since any fixed moment, such as the start of your program.
    #[must_use]
    pub fn new(steady: Duration, date: SystemTime) -> Self {
        Self {
            steady_ms: milliseconds(steady),
            date_ms: milliseconds(date.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default()),
        }
    }

    /// So many seconds after 1970 by both clocks, for tests and simulations.
    #[must_use]
    pub fn from_secs(seconds: u64) -> Self {
        Self { steady_ms: 0, date_ms: 0 } + Duration::from_secs(seconds)
    }

    /// How long after another moment this one is. Zero if it is earlier.
    #[must_use]
    pub fn since(self, earlier: Self) -> Duration {
        Duration::from_millis(self.steady_ms.saturating_sub(earlier.steady_ms))
    }

    /// The moment by the steady clock.
    #[must_use]
    pub fn steady(self) -> Duration {
        Duration::from_millis(self.steady_ms)
    }

    /// The date.
    #[must_use]
    pub fn date(self) -> SystemTime {
        SystemTime::UNIX_EPOCH + Duration::from_millis(self.date_ms)
    }

    pub(super) fn date_ms(self) -> u64 {
        self.date_ms
    }
}

impl Add<Duration> for Time {
    type Output = Self;

    fn add(self, time: Duration) -> Self {
        let add = |ms: u64| (ms + milliseconds(time)).min(LATEST_MS);
        Self { steady_ms: add(self.steady_ms), date_ms: add(self.date_ms) }
    }
}

impl AddAssign<Duration> for Time {
    fn add_assign(&mut self, time: Duration) {
        *self = *self + time;
    }
}

/// The controller's own steady clock. It goes on where it was when another program restores the controller.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Clock {
    own_ms: u64,
    /// The caller's clocks at that moment.
    steady_ms: u64,
    date_ms: u64,
}

impl Clock {
    pub(super) fn starting_at(now: Time) -> Self {
        Self::default().continued_at(now)
    }

    /// The same clock for a caller whose steady clock may be another one.
    pub(super) fn continued_at(&self, now: Time) -> Self {
        Self { own_ms: self.own_ms, steady_ms: now.steady_ms, date_ms: now.date_ms }
    }

    /// The same, but the time since its last reading has passed. Only the dates of two programs can be compared.
    pub(super) fn resumed_at(&self, now: Time) -> Self {
        let passed_ms = now.date_ms.saturating_sub(self.date_ms);
        Self { own_ms: self.own_ms.saturating_add(passed_ms).min(LATEST_MS), ..self.continued_at(now) }
    }

    /// An earlier time than the last one counts as the last one.
    pub(super) fn set(&mut self, now: Time) {
        if let Some(passed_ms) = now.steady_ms.checked_sub(self.steady_ms) {
            *self = Self { own_ms: (self.own_ms + passed_ms).min(LATEST_MS), steady_ms: now.steady_ms, date_ms: now.date_ms };
        }
    }

    pub(super) fn now(&self) -> Now {
        Now { monotonic_ms: self.own_ms, epoch_s: i64::try_from(self.date_ms / 1000).unwrap_or(0) }
    }

    /// The caller's time for a moment of this clock, but not before the present.
    pub(super) fn time_of(&self, own_ms: u64) -> Time {
        Time { steady_ms: self.steady_ms, date_ms: self.date_ms } + Duration::from_millis(own_ms.saturating_sub(self.own_ms))
    }
}
