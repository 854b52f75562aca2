//! Makes one entry of all that tell of the same event: its beginning, its result, and the copies of other nodes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::entry::{Ending, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage};

/// By how many seconds the times may differ at which two nodes log the same change of the membership.
const CLOCK_DIFFERENCE: u64 = 5;

/// What the copies of an entry have in common, beside their node.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    Planned(String),
    Ended(String),
    /// The time tells the results of a recurring monitor apart, and the duration those of a notification that was repeated. A service
    /// may die in the second of its first monitor, so a failure is never the copy of a success.
    Operation {
        names: [Option<String>; 4],
        recurrence: Option<(Option<u32>, i64)>,
        is_recurring_failure: bool,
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
                is_recurring_failure: interval_ms.is_some() && entry.failure().is_some(),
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
pub(super) fn merged(logs: impl IntoIterator<Item = impl IntoIterator<Item = LogEntry>>) -> Vec<LogEntry> {
    let mut merger = Merger::default();
    for log in logs {
        let mut passages = BTreeMap::new();
        for entry in log {
            if matches!(entry.event, LogEvent::Membership { .. }) {
                merger.add_passage(passages.entry(entry.node.clone()).or_default(), entry);
            } else {
                merger.add(entry, |known, _| known.last().copied());
            }
        }
    }
    merger.entries.sort_by_key(|(rank, entry)| (entry.time, *rank));
    let mut merged: Vec<LogEntry> = merger.entries.into_iter().map(|(_, entry)| entry).collect();
    give_up_unfinished(&mut merged);
    merged
}

/// The order of entries within one second: a position, and by how many places the entry comes before the one there.
type Rank = (usize, Reverse<usize>);

#[derive(Default)]
struct Merger {
    entries: Vec<(Rank, LogEntry)>,
    positions: BTreeMap<(String, Identity), Vec<usize>>,
}

impl Merger {
    /// Returns the position of the entry. `choose` tells which of the known entries with its identity it is a copy of.
    fn add(&mut self, entry: LogEntry, choose: impl FnOnce(&[usize], &[(Rank, LogEntry)]) -> Option<usize>) -> usize {
        let known = self.positions.entry((entry.node.clone(), Identity::of(&entry))).or_default();
        if let Some(at) = choose(known, &self.entries) {
            complete(&mut self.entries[at].1, entry);
            return at;
        }
        let at = self.entries.len();
        known.push(at);
        self.entries.push(((at, Reverse(0)), entry));
        at
    }

    /// `earlier` has the positions of the passages of this node that the same log has told of.
    fn add_passage(&mut self, earlier: &mut Vec<usize>, entry: LogEntry) {
        let time = entry.time;
        let at = self.add(entry, |known, entries| {
            let distance = |at: &usize| entries[*at].1.time.abs_diff(time);
            // A node that comes, goes and comes again within seconds has come twice.
            let is_free = |at: &usize| earlier.last() == Some(at) || !earlier.contains(at);
            known.iter().copied().filter(|at| distance(at) <= CLOCK_DIFFERENCE && is_free(at)).min_by_key(distance)
        });
        // A node's own log has its return but not its loss, which must still come first.
        if let Some(&before) = earlier.last().filter(|&&before| self.entries[before].0 > self.entries[at].0) {
            let (position, Reverse(places)) = self.entries[at].0;
            self.entries[before].0 = (position, Reverse(places + 1));
        }
        earlier.push(at);
    }
}

/// Takes what a copy knows better. News may reach a node late, so the earliest time counts.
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
        (LogEvent::Membership { .. }, LogEvent::Membership { .. }) => {}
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

    fn passage(time: i64, change: Passage) -> LogEntry {
        LogEntry { time, node: "n2".to_owned(), event: LogEvent::Membership { change, coordinator: "n1".to_owned() } }
    }

    fn lost(time: i64) -> LogEntry {
        passage(time, Passage::Lost)
    }

    fn joined(time: i64) -> LogEntry {
        passage(time, Passage::Joined)
    }

    /// Each node reads its own log first, and all must come to the same history.
    fn assert_merged(one: &[LogEntry], other: &[LogEntry], expected: &[LogEntry]) {
        assert_eq!(merged([one.to_vec(), other.to_vec()]), expected);
        assert_eq!(merged([other.to_vec(), one.to_vec()]), expected);
    }

    #[test]
    fn a_node_has_joined_when_the_first_node_heard_of_it() {
        assert_merged(&[joined(4)], &[joined(5)], &[joined(4)]);
    }

    #[test]
    fn a_loss_comes_before_a_return_in_the_same_second() {
        assert_merged(&[joined(4)], &[lost(4), joined(4)], &[lost(4), joined(4)]);
        assert_merged(&[joined(4)], &[joined(4), lost(4)], &[joined(4), lost(4)]);
    }

    #[test]
    fn two_returns_within_seconds_are_two_events() {
        let both = [lost(3), joined(4), lost(5), joined(6)];
        assert_merged(&[joined(4), joined(7)], &both, &both);
    }

    #[test]
    fn an_outcome_is_unknown_only_if_the_node_is_gone_and_no_log_has_it() {
        let begun = || start(10, Ending::Running, false);
        assert_eq!(merged([[begun()], [begun()]]), [begun()]);
        let ended = || LogEntry { event: LogEvent::Ended { transition: "1:run".to_owned() }, ..lost(11) };
        assert_eq!(merged([[begun(), ended()]]), [begun(), ended()]);
        assert_eq!(merged([[begun(), lost(12)], [begun(), lost(13)]]), [start(10, Ending::Unknown, false), lost(12)]);
        assert_eq!(merged([[begun(), lost(12), start(11, Ending::Done, true)]]), [start(10, Ending::Done, true), lost(12)]);
    }

    #[test]
    fn a_monitor_may_succeed_and_fail_in_one_second() {
        let both = [Ending::Done, Ending::Failed].map(|result| {
            let call = LoggedOperation { interval_ms: Some(100), result, ..LoggedOperation::default() };
            LogEntry { event: LogEvent::Operation(call), ..lost(10) }
        });
        assert_merged(&both, &both, &both);
    }

    #[test]
    fn the_node_that_has_called_the_agent_knows_best() {
        let (own, given_up) = (start(10, Ending::Done, true), start(10, Ending::TimedOut, false));
        for entries in [[own.clone(), given_up.clone()], [given_up, own.clone()]] {
            assert_eq!(merged([entries]), std::slice::from_ref(&own));
        }
    }
}
