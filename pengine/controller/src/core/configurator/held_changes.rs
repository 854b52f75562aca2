//! Changes that wait until a lost node is fenced (NODE-20).
//!
//! In a cluster of two, both sides of a split have quorum, and each tries to fence the other. The side that loses also loses its
//! changes, so neither may acknowledge one before it has won.

use serde::{Deserialize, Serialize};

use super::PendingChange;
use crate::core::Now;

/// How long a change waits, in milliseconds. Most fencing takes less, and a person should get an answer.
const PATIENCE_MS: u64 = 60_000;

/// The waiting changes in their order, each with the end of its wait in milliseconds.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct HeldChanges(Vec<(PendingChange, u64)>);

impl HeldChanges {
    pub(super) fn hold(&mut self, change: PendingChange, now: Now) {
        self.0.push((change, now.monotonic_ms + PATIENCE_MS));
    }

    /// When the next wait ends, in milliseconds. None if nothing waits.
    pub(super) fn deadline(&self) -> Option<u64> {
        self.0.first().map(|&(_, until_ms)| until_ms)
    }

    /// Takes the changes whose time is over, or all if there is no reason to wait any more.
    pub(super) fn release(&mut self, now: Now, may_wait: bool) -> Vec<PendingChange> {
        let released = self.0.extract_if(.., |(_, until_ms)| !may_wait || *until_ms <= now.monotonic_ms);
        released.map(|(change, _)| change).collect()
    }
}
