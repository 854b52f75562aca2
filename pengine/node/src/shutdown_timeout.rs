//! A time limit for stopping: a node that can't stop its services ends anyway when it is over. The others then fence it.

use pengine_controller::core::{ClusterOption, Document, Now};

/// The time limit if `shutdown-escalation` isn't set, in milliseconds.
const DEFAULT_TIMEOUT_MS: u32 = 20 * 60_000;

/// When a stopping node ends, whether its services are stopped or not.
#[derive(Debug, Clone, Default)]
pub(crate) struct ShutdownTimeout {
    at_ms: Option<u64>,
}

impl ShutdownTimeout {
    /// The message at the end of the time limit.
    pub const REASON: &str =
        "the services of this node could not be stopped within the time of shutdown-escalation: it ends without that";

    /// Starts the time limit, unless it is running already.
    pub fn start(&mut self, now: Now, document: &Document) {
        let timeout = document.time_ms(ClusterOption::ShutdownEscalation);
        let timeout = timeout.filter(|&timeout| timeout > 0).unwrap_or(DEFAULT_TIMEOUT_MS);
        self.at_ms.get_or_insert(now.monotonic_ms + u64::from(timeout));
    }

    /// When the time is over, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.at_ms
    }

    /// Whether the time is over.
    #[must_use]
    pub fn is_due(&self, now: Now) -> bool {
        self.at_ms.is_some_and(|at| at <= now.monotonic_ms)
    }
}
