//! The transitions of a cluster, with their causes.

use super::cause::Cause;
use super::moment::PlannedChange;
use crate::report::document::FORMAT;

/// What a cluster planned, oldest first. [`Decisions`](super::Decisions) also tells what became of the plans.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct History {
    /// The version of the output format.
    pub format: u32,
    /// The transitions that changed something.
    pub transitions: Vec<HistoryEntry>,
}

/// A transition that changed something.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct HistoryEntry {
    /// The name of the saved input, such as `142` or `warn-3`.
    pub input: String,
    /// When the cluster decided, in seconds since the epoch.
    pub time: i64,
    /// What it planned.
    pub changes: Vec<PlannedChange>,
    /// Why, the most important cause first.
    pub causes: Vec<Cause>,
}

impl History {
    /// A history of these transitions.
    #[must_use]
    pub fn of(transitions: Vec<HistoryEntry>) -> Self {
        Self { format: FORMAT, transitions }
    }
}
