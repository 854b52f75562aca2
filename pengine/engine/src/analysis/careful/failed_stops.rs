//! Repeats a failed stop when its `failure-timeout` is over (NODE-62).
//!
//! The scheduler would forget the stop, with the fencing or the block that follows from it, and believe a probe. But a stop that has
//! failed may have left a part of the service that no probe finds.

use super::Policy;
use crate::cib::Cib;
use crate::model::{Precautions, Settings};
use crate::schedule::Snapshot;

/// This precaution alone. It changes what is read, so the others build on it.
pub(super) fn precautions() -> Precautions {
    Precautions { repeats_failed_stops: true, ..Precautions::default() }
}

impl<'c> Snapshot<'c> {
    /// Reads the state as a cluster with this policy sees it.
    #[doc(hidden)]
    #[must_use]
    pub fn read_under(cib: &'c Cib, settings: &'c Settings, policy: Policy) -> Self {
        match policy {
            Policy::Pacemaker => Self::read(cib, settings),
            Policy::Careful => Self::read_with(cib, settings, precautions()),
        }
    }
}
