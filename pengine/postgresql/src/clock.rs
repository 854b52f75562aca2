//! Time that several runs of the agent share, and waiting.

use std::thread::sleep;
use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};
use serde::{Deserialize, Serialize};

use crate::error::Result;

/// How often a wait looks again. An election has several waits in a row, and clients wait for it.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// A time since the boot.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Moment(Duration);

impl Moment {
    pub(crate) fn now() -> Self {
        Self(Duration::try_from(clock_gettime(ClockId::Monotonic)).unwrap_or_default())
    }

    pub(crate) fn after(time: Duration) -> Self {
        Self(Self::now().0.saturating_add(time))
    }

    pub(crate) fn elapsed(self) -> Duration {
        Self::now().0.saturating_sub(self.0)
    }

    pub(crate) fn remaining(self) -> Duration {
        self.0.saturating_sub(Self::now().0)
    }

    pub(crate) fn is_past(self) -> bool {
        self.remaining().is_zero()
    }
}

/// Waits for a condition, and says whether it has come about. It is tested at least once.
pub(crate) fn wait_until(patience: Duration, mut condition: impl FnMut() -> Result<bool>) -> Result<bool> {
    let (begin, end) = (Moment::now(), Moment::after(patience));
    while !condition()? {
        if end.is_past() {
            return Ok(false);
        }
        // A long wait doesn't need to end on the millisecond.
        sleep((begin.elapsed() / 20).clamp(POLL_INTERVAL, 20 * POLL_INTERVAL));
    }
    Ok(true)
}

/// Attempts with pauses that double from one second.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Attempts {
    pub(crate) count: u32,
    next: Moment,
}

impl Attempts {
    pub(crate) fn is_due(self) -> bool {
        self.next.is_past()
    }

    /// Counts an attempt. The pause before the next one begins now.
    pub(crate) fn record(&mut self, longest_pause: Duration) {
        self.next = Moment::after(Duration::from_secs(2_u64.saturating_pow(self.count)).min(longest_pause));
        self.count = self.count.saturating_add(1);
    }
}
