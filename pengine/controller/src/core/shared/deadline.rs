//! A moment that survives a change of the coordinator.

use serde::{Deserialize, Serialize};

use crate::core::Now;

/// The end of a wait, by the clock of the coordinator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Deadline {
    /// The run of the daemon whose clock counts.
    run: String,
    at_ms: u64,
    span_ms: u64,
}

impl Deadline {
    /// A wait that this run of a daemon begins now.
    pub(crate) fn after(span_ms: u64, run: &str, now: Now) -> Self {
        Self { run: run.to_owned(), at_ms: now.monotonic_ms.saturating_add(span_ms), span_ms }
    }

    /// When it ends, in milliseconds.
    pub(crate) fn at_ms(&self) -> u64 {
        self.at_ms
    }

    /// Clocks of two machines can't be compared. So another coordinator waits the whole time again, which is never too short.
    pub(super) fn adopt(&mut self, run: &str, now_ms: u64) {
        if self.run != run {
            *self = Self::after(self.span_ms, run, Now { monotonic_ms: now_ms, epoch_s: 0 });
        }
    }
}
