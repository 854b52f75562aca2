//! What has last happened to one node or resource. People ask afterwards, when the state no longer shows it.

mod change;
mod fencing;
mod log_events;
mod symptoms;
mod text;

pub use change::PastChange;
pub(super) use change::loop_at_end;
pub use fencing::{Departure, PastFencing};
pub use log_events::{DownLink, Reset};
pub use symptoms::LogLine;

/// What happens so often for the same reason, with at most so many seconds between, is a loop.
const LOOP_COUNT: usize = 3;
const LOOP_PAUSE_S: i64 = 1800;

/// How often the same has happened, and since when.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Repetition {
    count: usize,
    since: i64,
}

impl Repetition {
    /// The loop that ends with the first of these times. The newest comes first.
    fn of(mut times: impl Iterator<Item = i64>) -> Option<Self> {
        let mut found = Self { count: 1, since: times.next()? };
        while let Some(since) = times.next().filter(|&time| found.since.saturating_sub(time) <= LOOP_PAUSE_S) {
            found = Self { count: found.count + 1, since };
        }
        (found.count >= LOOP_COUNT).then_some(found)
    }
}
