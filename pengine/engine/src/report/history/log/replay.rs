//! Follows the nodes on which one service serves its users. It is down while there are none.

use std::collections::BTreeSet;

use super::{Ending, LogEntry, LogEvent, LoggedOperation, Passage};

/// The exit statuses of a monitor that has found a primary, and another instance, also a degraded one.
const PROMOTED: [i64; 2] = [8, 191];
const RUNNING: [i64; 2] = [0, 190];

/// A time in which a service ran nowhere, or had no primary.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct Gap {
    /// When the cluster noticed it, in seconds since the epoch.
    pub began: i64,
    /// The cluster has only found the service down, so nobody knows how much earlier it had failed.
    pub began_earlier: bool,
    /// How long it lasted, if it is over and the log shows its end.
    pub length_ms: Option<u64>,
    /// The node where the service came back.
    pub back_on: Option<String>,
}

/// What the log has shown of one service so far.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub(super) struct Replay {
    pub nodes: BTreeSet<String>,
    /// Only its primaries count.
    pub is_of_primary: bool,
    /// The nodes that have gone while it ran or stopped there, and were not fenced. It may still run there.
    lost: BTreeSet<String>,
    /// The nodes where its monitor has failed, and where it was not stopped since.
    failed: BTreeSet<String>,
    pub open: Option<Gap>,
    pub closed: Vec<Gap>,
}

impl Replay {
    pub fn on(nodes: BTreeSet<String>, is_of_primary: bool) -> Self {
        Self { nodes, is_of_primary, ..Self::default() }
    }

    /// Follows an entry that is about a whole node.
    pub fn follow_node(&mut self, entry: &LogEntry) {
        match &entry.event {
            LogEvent::Membership { change: Passage::Lost | Passage::Left, .. } if self.nodes.contains(&entry.node) => {
                self.lost.insert(entry.node.clone());
                self.leave(entry, false);
            }
            LogEvent::Fencing(fencing) if fencing.result == Ending::Done && fencing.action != "on" => {
                self.lost.remove(&entry.node);
                self.leave(entry, false);
            }
            _ => {}
        }
    }

    /// Follows an operation of this service.
    pub fn follow(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        match (call.operation.as_str(), call.result) {
            (_, Ending::Cancelled) => {}
            ("stop", _) => self.stop(entry, call),
            ("demote", _) if self.is_of_primary => self.stop(entry, call),
            ("monitor" | "asyncmon", Ending::Failed | Ending::TimedOut) if self.nodes.contains(&entry.node) => {
                self.failed.insert(entry.node.clone());
                self.leave(entry, call.operation == "monitor" && call.interval_ms.is_none());
            }
            ("monitor", Ending::Done) => self.follow_monitor(entry, call),
            ("promote", Ending::Done) if self.is_of_primary => self.arrive(entry, call),
            ("start" | "migrate_from", Ending::Done) if !self.is_of_primary => self.arrive(entry, call),
            _ => {}
        }
    }

    fn follow_monitor(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        let Some(status) = call.exit_status else { return };
        let serves = PROMOTED.contains(&status) || !self.is_of_primary && RUNNING.contains(&status);
        if call.interval_ms.is_some() {
            // The result of a recurring monitor may be sorted behind a later stop, so it only ends its own failure.
            if serves && self.failed.contains(&entry.node) {
                self.arrive(entry, call);
            }
        } else if serves {
            // Only the node's daemon or its network was away.
            if self.lost.contains(&entry.node) {
                self.open = None;
            }
            self.arrive(entry, call);
        } else if !self.is_of_primary || !RUNNING.contains(&status) {
            // Some agents answer a probe of their primary with "running".
            self.lost.remove(&entry.node);
            self.leave(entry, true);
        }
    }

    fn stop(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        self.failed.remove(&entry.node);
        // The command of a coordinator that is cut off may never have reached its node.
        if call.result != Ending::Unknown {
            self.lost.remove(&entry.node);
        } else if self.nodes.contains(&entry.node) {
            self.lost.insert(entry.node.clone());
        }
        self.leave(entry, false);
    }

    fn leave(&mut self, entry: &LogEntry, began_earlier: bool) {
        if self.nodes.remove(&entry.node) && self.nodes.is_empty() {
            self.open = Some(Gap { began: entry.time, began_earlier, ..Gap::default() });
        }
    }

    fn arrive(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        self.nodes.insert(entry.node.clone());
        self.lost.remove(&entry.node);
        self.failed.remove(&entry.node);
        if let Some(gap) = self.open.take() {
            // The times come from the clocks of several nodes.
            let waited_ms = entry.time.saturating_sub(gap.began).saturating_mul(1000);
            let length_ms = u64::try_from(waited_ms.saturating_add_unsigned(call.took_ms.unwrap_or(0))).unwrap_or(0);
            self.closed.push(Gap { length_ms: Some(length_ms), back_on: Some(entry.node.clone()), ..gap });
        }
    }

    /// Takes the nodes from the state of a cluster at rest. They differ from those of the replay if the log lacks some actions.
    pub fn correct(&mut self, present: BTreeSet<String>, now: i64) {
        if present.is_empty() {
            if !self.nodes.is_empty() {
                self.open = Some(Gap { began: now, began_earlier: true, ..Gap::default() });
            }
        } else {
            let has_kept_running = !self.lost.is_disjoint(&present);
            self.closed.extend(self.open.take().filter(|_| !has_kept_running));
            self.lost.clear();
            self.failed.clear();
        }
        self.nodes = present;
    }
}
