//! The histories of healthy services: all results are successes. What they mean for the resource is known without reading all their
//! attributes for each plan, unless the resource has a failure timeout.

use crate::cib::ElementRef;
use crate::read::history::entry::HistoryEntry;
use crate::read::history::order::sorted_entries;

/// A history with successes only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlainHistory {
    /// A start, perhaps with a monitor after it. The reader comes to the role `Started` and to no failure then.
    Run {
        /// The interval of the monitor in milliseconds; 0 if there is none.
        monitor_ms: u32,
    },
    /// A stop is the latest result. The reader comes to the role `Stopped` and to no failure then.
    Stop,
}

impl PlainHistory {
    /// Finds out whether a history is like that.
    pub fn of(history: ElementRef<'_>) -> Option<Self> {
        let entries = sorted_entries(history);
        let is = |entry: &HistoryEntry<'_>, operation: &str| entry.operation == Some(operation);
        if !entries.iter().all(is_plain_success) {
            return None;
        }
        match &entries[..] {
            [.., stop] if is(stop, "stop") => Some(Self::Stop),
            [start] if is(start, "start") => Some(Self::Run { monitor_ms: 0 }),
            [start, monitor] if is(start, "start") && is(monitor, "monitor") => {
                Some(Self::Run { monitor_ms: monitor.interval_ms() })
            }
            _ => None,
        }
    }
}

fn is_plain_success(entry: &HistoryEntry<'_>) -> bool {
    let is_recurring = entry.interval_ms() > 0;
    let is_plain = match entry.operation {
        Some("monitor") => is_recurring,
        Some("start" | "stop") => !is_recurring,
        _ => false,
    };
    is_plain
        && entry.id.is_some_and(|id| !id.is_empty())
        && !entry.is_last_failure()
        && entry.op_status == Some("0")
        && entry.rc_code == Some("0")
        && entry.target_rc() == 0
}
