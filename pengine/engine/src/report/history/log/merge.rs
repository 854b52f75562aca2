//! Makes one entry of all that tell of the same event: its beginning, its result, and the copies of other nodes.

use std::collections::{BTreeMap, BTreeSet};

use super::entry::{Ending, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage};

/// By how many seconds the times may differ at which two nodes log the same change of the membership.
const CLOCK_DIFFERENCE: u64 = 5;

/// What the copies of an entry have in common, beside their node.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    Planned(String),
    Ended(String),
    /// The time tells the results of a recurring monitor apart, and the duration those of a notification that was repeated.
    Operation {
        names: [Option<String>; 4],
        recurrence: Option<(Option<u32>, i64)>,
        notification_ms: Option<u64>,
    },
    Fencing(String),
    /// Each side of a split loses the other, so a loss has its coordinator.
    Membership(Passage, Option<String>),
}

impl Identity {
    fn of(entry: &LogEntry) -> Self {
        match &entry.event {
            LogEvent::Planned { transition } => Self::Planned(transition.clone()),
            LogEvent::Ended { transition } => Self::Ended(transition.clone()),
            LogEvent::Operation(LoggedOperation {
                resource, operation, notification, transition, interval_ms, took_ms, ..
            }) => Self::Operation {
                names: [Some(resource.clone()), Some(operation.clone()), notification.clone(), transition.clone()],
                recurrence: (interval_ms.is_some() || transition.is_none()).then_some((*interval_ms, entry.time)),
                notification_ms: took_ms.filter(|_| notification.is_some()),
            },
            LogEvent::Fencing(fencing) => Self::Fencing(fencing.id.clone()),
            LogEvent::Membership { change, coordinator } => {
                Self::Membership(*change, (*change == Passage::Lost).then(|| coordinator.clone()))
            }
        }
    }
}

/// Each event once, the oldest first.
pub(super) fn merged(entries: impl IntoIterator<Item = LogEntry>) -> Vec<LogEntry> {
    let mut merged: Vec<LogEntry> = Vec::new();
    let mut places: BTreeMap<(String, Identity), Vec<usize>> = BTreeMap::new();
    for entry in entries {
        let known = places.entry((entry.node.clone(), Identity::of(&entry))).or_default();
        let is_copy = |old: &LogEntry| {
            !matches!(entry.event, LogEvent::Membership { .. }) || old.time.abs_diff(entry.time) <= CLOCK_DIFFERENCE
        };
        let copy = known.iter().rev().copied().find(|&at| merged.get(at).is_some_and(is_copy));
        match copy.and_then(|at| merged.get_mut(at)) {
            Some(old) => complete(old, entry),
            None => {
                known.push(merged.len());
                merged.push(entry);
            }
        }
    }
    merged.sort_by_key(|entry| entry.time);
    give_up_unfinished(&mut merged);
    merged
}

/// Takes what a copy knows better. A result may reach the coordinator late, so the earliest time counts.
fn complete(old: &mut LogEntry, new: LogEntry) {
    match (&mut old.event, new.event) {
        (LogEvent::Operation(known), LogEvent::Operation(other)) => {
            if other.result != Ending::Running && (known.result == Ending::Running || other.first_hand) {
                *known = other;
            }
        }
        (LogEvent::Fencing(known), LogEvent::Fencing(other)) => {
            // The entry with the result has the time of the end.
            let is_pair = (known.result == Ending::Running) != (other.result == Ending::Running);
            let took_ms = known.took_ms.or(is_pair.then(|| new.time.abs_diff(old.time).saturating_mul(1000)));
            *known = LoggedFencing { took_ms, ..if known.result == Ending::Running { other } else { known.clone() } };
        }
        _ => return,
    }
    old.time = old.time.min(new.time);
}

/// An action without a result isn't running any more if the cluster has gone on without it.
fn give_up_unfinished(entries: &mut [LogEntry]) {
    let (mut moved, mut touched, mut fenced) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for LogEntry { node, event, .. } in entries.iter_mut().rev() {
        match event {
            LogEvent::Membership { .. } => drop(moved.insert(node.clone())),
            LogEvent::Operation(operation) => {
                let has_successor = !touched.insert((node.clone(), operation.resource.clone()));
                let is_over = has_successor || moved.contains(node);
                if operation.result == Ending::Running && is_over {
                    operation.result = Ending::Unknown;
                }
            }
            LogEvent::Fencing(fencing) => {
                if fencing.result == Ending::Running && (fenced.contains(node) || moved.contains(node)) {
                    fencing.result = Ending::Unknown;
                }
                fenced.insert(node.clone());
            }
            // An agent may outlast its transition.
            LogEvent::Planned { .. } | LogEvent::Ended { .. } => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn start(time: i64, result: Ending, first_hand: bool) -> LogEntry {
        let begun = LoggedOperation::beginning("web_start_0", "1:run".to_owned()).unwrap_or_default();
        LogEntry { time, node: "n2".to_owned(), event: LogEvent::Operation(LoggedOperation { result, first_hand, ..begun }) }
    }

    fn lost(time: i64) -> LogEntry {
        LogEntry {
            time,
            node: "n2".to_owned(),
            event: LogEvent::Membership { change: Passage::Lost, coordinator: "n1".to_owned() },
        }
    }

    #[test]
    fn an_outcome_is_unknown_only_if_the_node_is_gone_and_no_log_has_it() {
        let begun = || start(10, Ending::Running, false);
        assert_eq!(merged([begun(), begun()]), [begun()]);
        let ended = || LogEntry { event: LogEvent::Ended { transition: "1:run".to_owned() }, ..lost(11) };
        assert_eq!(merged([begun(), ended()]), [begun(), ended()]);
        assert_eq!(merged([begun(), lost(12), begun(), lost(13)]), [start(10, Ending::Unknown, false), lost(12)]);
        assert_eq!(merged([begun(), lost(12), start(11, Ending::Done, true)]), [start(10, Ending::Done, true), lost(12)]);
    }

    #[test]
    fn the_node_that_has_called_the_agent_knows_best() {
        let (own, given_up) = (start(10, Ending::Done, true), start(10, Ending::TimedOut, false));
        for entries in [[own.clone(), given_up.clone()], [given_up, own.clone()]] {
            assert_eq!(merged(entries), std::slice::from_ref(&own));
        }
    }
}
