//! What a cluster has really done. Each `pengined` logs what it hears of, so the logs of the nodes overlap, and each has gaps.

mod downtime;
mod entry;
mod merge;
mod outages;
mod outcome;
mod replay;
mod text;

use std::collections::BTreeMap;

pub use entry::{Ending, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage};
pub use outages::{Availability, ServiceOutage};
pub(super) use outcome::add_downtimes;
pub use replay::Gap;
pub use text::{Actions, Clues};
pub(super) use text::{TimeSpent, interruption};

/// The logs of some nodes as one.
#[derive(Debug, Clone, Default)]
pub struct ActionLog {
    /// Each event once, the oldest first.
    entries: Vec<LogEntry>,
    /// The transitions whose beginning was logged.
    transitions: BTreeMap<String, LoggedTransition>,
    /// The positions of the entries about each node's membership and fencing.
    of_nodes: BTreeMap<String, Vec<usize>>,
}

#[derive(Debug, Clone, Default)]
struct LoggedTransition {
    /// The positions of its operations that don't recur.
    operations: Vec<usize>,
    has_ended: bool,
}

impl ActionLog {
    /// Merges logs. The entries of each must be in their order.
    #[must_use]
    pub fn of(logs: impl IntoIterator<Item = impl IntoIterator<Item = LogEntry>>) -> Self {
        let mut log = Self { entries: merge::merged(logs), ..Self::default() };
        // A transition doesn't outlast its coordinator.
        let passages = log.entries.iter().filter(|entry| matches!(entry.event, LogEvent::Membership { .. }));
        let last_passages: BTreeMap<&String, &LogEntry> = passages.map(|entry| (&entry.node, entry)).collect();
        for LogEntry { time, node, event } in &log.entries {
            if let LogEvent::Planned { transition } = event {
                let is_gone = |last: &&LogEntry| {
                    last.time > *time || !matches!(last.event, LogEvent::Membership { change: Passage::Joined, .. })
                };
                log.transitions.entry(transition.clone()).or_default().has_ended = last_passages.get(node).is_some_and(is_gone);
            }
        }
        for (at, entry) in log.entries.iter().enumerate() {
            match &entry.event {
                LogEvent::Operation(LoggedOperation { transition: Some(id), interval_ms: None, .. }) => {
                    log.transitions.get_mut(id).into_iter().for_each(|logged| logged.operations.push(at));
                }
                LogEvent::Ended { transition } => {
                    log.transitions.get_mut(transition).into_iter().for_each(|logged| logged.has_ended = true)
                }
                LogEvent::Fencing(_) | LogEvent::Membership { .. } => {
                    log.of_nodes.entry(entry.node.clone()).or_default().push(at)
                }
                LogEvent::Operation(_) | LogEvent::Planned { .. } => {}
            }
        }
        log
    }

    /// Reads the entries in the text of a log. It skips lines that a power loss has cut, and those that only a later version knows.
    #[cfg(feature = "json")]
    pub fn parse(text: &str) -> impl Iterator<Item = LogEntry> + '_ {
        text.lines().filter_map(|line| serde_json::from_str(line).ok())
    }

    /// Each event once, the oldest first.
    #[must_use]
    pub fn entries(&self) -> &[LogEntry] {
        &self.entries
    }

    /// Whether the log knows all that a transition has done.
    pub(super) fn covers(&self, transition: &str) -> bool {
        self.transitions.contains_key(transition)
    }

    pub(super) fn has_ended(&self, transition: &str) -> bool {
        self.transitions.get(transition).is_some_and(|logged| logged.has_ended)
    }

    /// The operations of a transition that don't recur.
    pub(super) fn operations_of(&self, transition: &str) -> impl Iterator<Item = &LogEntry> {
        self.transitions.get(transition).into_iter().flat_map(|logged| &logged.operations).filter_map(|&at| self.entries.get(at))
    }

    /// The comings, goings and fencings of a node.
    pub(super) fn of_node(&self, node: &str) -> impl Iterator<Item = &LogEntry> {
        self.of_nodes.get(node).into_iter().flatten().filter_map(|&at| self.entries.get(at))
    }
}
