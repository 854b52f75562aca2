//! What the result in a history entry means, whatever the state of its resource (HIST-31, HIST-32).

use super::entry::{HistoryEntry, OperationStatus, exit};

/// How an operation in a history has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntryResult {
    /// It has begun, and has no result yet.
    Pending,
    /// It has the result that the cluster expected. A degraded service counts as running.
    AsExpected,
    /// A probe has found its resource in another role than expected. That is no failure.
    Found,
    /// It has failed.
    Failed,
}

impl EntryResult {
    /// The meaning of an agent's exit status.
    pub(super) fn of_exit(is_probe: bool, rc: i64, target_rc: i64) -> Self {
        match without_degradation(rc) {
            rc if rc == target_rc => Self::AsExpected,
            // A probe that expects a primary has failed if it finds a replica.
            exit::OK if is_probe && target_rc == exit::NOT_RUNNING => Self::Found,
            exit::NOT_RUNNING | exit::PROMOTED if is_probe => Self::Found,
            _ => Self::Failed,
        }
    }
}

/// The exit status that a service would have if it were not degraded.
pub(crate) fn without_degradation(rc: i64) -> i64 {
    match rc {
        exit::DEGRADED => exit::OK,
        exit::DEGRADED_PROMOTED => exit::PROMOTED,
        rc => rc,
    }
}

impl HistoryEntry<'_> {
    /// None if the entry says nothing, such as that of a cancelled operation (HIST-30).
    pub fn result(&self) -> Option<EntryResult> {
        let (status, rc) = (self.status()?, self.rc()?);
        Some(match status {
            OperationStatus::Pending => EntryResult::Pending,
            OperationStatus::Done | OperationStatus::Error => EntryResult::of_exit(self.is_probe(), rc, self.target_rc()),
            // The agent has not answered, so its exit status means nothing.
            _ => EntryResult::Failed,
        })
    }

    pub fn is_probe(&self) -> bool {
        self.is_operation("monitor") && self.interval_ms() == 0
    }

    /// Whether the agent, or something that it needs, is missing on the node.
    pub fn is_not_installed(&self) -> bool {
        self.rc() == Some(exit::NOT_INSTALLED) || self.status() == Some(OperationStatus::NotInstalled)
    }

    /// Whether this is a probe which shows that the node can't run the resource. Outside of bundles, it counts as "not running".
    pub fn is_masked_probe(&self) -> bool {
        self.is_probe() && (self.is_not_installed() || self.rc() == Some(exit::INVALID_PARAMETER))
    }
}
