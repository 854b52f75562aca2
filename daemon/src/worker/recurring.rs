//! Recurring operations. Each starts again an interval after its last start, and only changed results are reported.

use std::collections::{BTreeMap, BTreeSet};

use crate::core::{CallEnd, CallId, CallResult, Now, Operation, RecurringKey};

/// A recurring operation.
#[derive(Debug)]
struct Recurring {
    operation: Operation,
    state: State,
    /// The last result. None before the first run.
    last: Option<ResultSummary>,
}

/// A recurring operation with another result than before.
#[derive(Debug, PartialEq, Eq)]
pub struct ChangedResult {
    /// The operation.
    pub operation: Operation,
    /// This was its first run.
    pub is_first: bool,
}

#[derive(Debug, Clone, Copy)]
enum State {
    /// Until this moment, in milliseconds.
    Waiting(u64),
    /// Since this moment, in milliseconds.
    Running(CallId, u64),
}

type ResultSummary = (CallEnd, i32);

fn summary(result: &CallResult) -> ResultSummary {
    (result.end, result.exit_status)
}

/// All recurring operations of this node.
#[derive(Debug, Default)]
pub struct RecurringOperations {
    operations: BTreeMap<RecurringKey, Recurring>,
    /// Those that wait, by the moment they are due.
    due: BTreeSet<(u64, RecurringKey)>,
}

impl RecurringOperations {
    /// Adds an operation that has just run for the first time, if it recurs. It must not be there already.
    pub fn insert(&mut self, now: Now, operation: &Operation, first: &CallResult) {
        let Some(key) = operation.recurring_key() else { return };
        let at = now.monotonic_ms + first_pause(&key);
        self.wait(key, operation, at, Some(summary(first)));
    }

    /// Adds an operation whose first run is delayed. It must not be there already.
    pub fn insert_delayed(&mut self, now: Now, operation: &Operation, delay_ms: u64) {
        let Some(key) = operation.recurring_key() else { return };
        self.wait(key, operation, now.monotonic_ms.saturating_add(delay_ms), None);
    }

    fn wait(&mut self, key: RecurringKey, operation: &Operation, at: u64, last: Option<ResultSummary>) {
        self.due.insert((at, key.clone()));
        self.operations.insert(key, Recurring { operation: operation.clone(), state: State::Waiting(at), last });
    }

    /// Whether the same operation is waiting for its first run.
    #[must_use]
    pub fn waits_for_first_call(&self, operation: &Operation) -> bool {
        let known = operation.recurring_key().and_then(|key| self.operations.get(&key)).filter(|known| known.last.is_none());
        known.is_some_and(|known| known.operation.digest == operation.digest && known.operation.expected == operation.expected)
    }

    /// Removes an operation, and returns its running call.
    fn take(&mut self, key: &RecurringKey) -> Option<CallId> {
        match self.operations.remove(key)?.state {
            State::Running(call, _) => Some(call),
            State::Waiting(at) => {
                self.due.remove(&(at, key.clone()));
                None
            }
        }
    }

    /// Removes some operations of resources whose names begin with `prefix`, and returns their running calls.
    pub fn remove(&mut self, prefix: &str, is_meant: impl Fn(&RecurringKey) -> bool) -> Vec<CallId> {
        let first = RecurringKey { resource: prefix.to_owned(), action: String::new(), interval_ms: 0 };
        let keys = self.operations.range(first..).map(|(key, _)| key).take_while(|key| key.resource.starts_with(prefix));
        let meant: Vec<RecurringKey> = keys.filter(|key| is_meant(key)).cloned().collect();
        meant.iter().filter_map(|key| self.take(key)).collect()
    }

    /// When the next operation is due, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.due.first().map(|(at, _)| *at)
    }

    /// Starts an operation that is due, as the call with this number.
    pub fn start_due(&mut self, now: Now, call: CallId) -> Option<Operation> {
        let (at, _) = self.due.first()?;
        if *at > now.monotonic_ms {
            return None;
        }
        let (_, key) = self.due.pop_first()?;
        let recurring = self.operations.get_mut(&key)?;
        recurring.state = State::Running(call, now.monotonic_ms);
        Some(recurring.operation.clone())
    }

    /// Handles the end of a call. Returns the operation if the result has changed.
    pub fn handle_result(&mut self, now: Now, key: &RecurringKey, call: CallId, result: &CallResult) -> Option<ChangedResult> {
        let recurring = self.operations.get_mut(key)?;
        let began = match recurring.state {
            State::Running(running, began) if running == call => began,
            _ => return None,
        };
        let interval = u64::from(key.interval_ms);
        // An operation that takes longer than its interval doesn't start again at once.
        let at = (began + interval).max(now.monotonic_ms + interval / 10);
        recurring.state = State::Waiting(at);
        self.due.insert((at, key.clone()));
        if result.end == CallEnd::Cancelled || Some(summary(result)) == recurring.last {
            return None;
        }
        let is_first = recurring.last.replace(summary(result)).is_none();
        Some(ChangedResult { operation: recurring.operation.clone(), is_first })
    }
}

/// How long to wait for the second run: up to a tenth less than the interval. This differs between operations, so that those
/// that started together spread out.
fn first_pause(key: &RecurringKey) -> u64 {
    let interval = u64::from(key.interval_ms);
    let text = format!("{}_{}", key.resource, key.action);
    let mixed = text.bytes().fold(17_u64, |mixed, byte| mixed.wrapping_mul(31).wrapping_add(u64::from(byte)));
    interval - mixed % (interval / 10).max(1)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    fn monitor(resource: &str) -> Operation {
        Operation {
            resource: resource.to_owned(),
            class: "ocf".to_owned(),
            provider: Some("heartbeat".to_owned()),
            kind: "Dummy".to_owned(),
            action: "monitor".to_owned(),
            interval_ms: 1000,
            timeout_ms: 20_000,
            node: "a".to_owned(),
            expected: 0,
            digest: String::new(),
            parameters: BTreeMap::new(),
            number: 1,
            transition: 1,
            owner: String::new(),
            is_fatal: false,
        }
    }

    fn exited(exit_status: i32) -> CallResult {
        let (reason, output) = (String::new(), String::new());
        CallResult { end: CallEnd::Exited, exit_status, reason, output, exec_ms: 0, queue_ms: 0 }
    }

    fn at(monotonic_ms: u64) -> Now {
        Now { monotonic_ms, epoch_s: 0 }
    }

    #[test]
    fn only_news_counts_and_calls_never_overlap() {
        let mut operations = RecurringOperations::default();
        operations.insert(at(0), &monitor("web"), &exited(0));
        let due = operations.deadline().unwrap();
        assert!((900..=1000).contains(&due));
        let key = monitor("web").recurring_key().unwrap();
        assert!(operations.start_due(at(due - 1), CallId(1)).is_none());
        assert!(operations.start_due(at(due), CallId(1)).is_some());
        assert!(operations.start_due(at(due + 5000), CallId(2)).is_none());
        assert_eq!(operations.deadline(), None);
        assert_eq!(operations.handle_result(at(due + 5000), &key, CallId(1), &exited(0)), None);
        assert_eq!(operations.deadline(), Some(due + 5100));
        assert!(operations.start_due(at(due + 5100), CallId(3)).is_some());
        assert!(operations.handle_result(at(due + 5100), &key, CallId(2), &exited(7)).is_none());
        assert!(operations.handle_result(at(due + 5100), &key, CallId(3), &exited(7)).is_some());
        assert!(operations.start_due(at(due + 9000), CallId(4)).is_some());
        assert!(operations.handle_result(at(due + 9000), &key, CallId(4), &exited(7)).is_none());
    }

    #[test]
    fn the_first_call_may_be_delayed() {
        let mut operations = RecurringOperations::default();
        operations.insert_delayed(at(0), &monitor("web"), 60_000);
        assert_eq!(operations.deadline(), Some(60_000));
        assert!(operations.waits_for_first_call(&monitor("web")));
        assert!(!operations.waits_for_first_call(&Operation { digest: "another".to_owned(), ..monitor("web") }));
        let key = monitor("web").recurring_key().unwrap();
        assert!(operations.start_due(at(60_000), CallId(1)).is_some());
        let changed = operations.handle_result(at(60_050), &key, CallId(1), &exited(0)).unwrap();
        assert!(changed.is_first && !operations.waits_for_first_call(&monitor("web")));
        assert_eq!(operations.deadline(), Some(61_000));
        assert!(operations.start_due(at(61_000), CallId(2)).is_some());
        assert!(!operations.handle_result(at(61_050), &key, CallId(2), &exited(7)).unwrap().is_first);
    }

    #[test]
    fn monitors_that_start_together_spread_out() {
        let pauses: Vec<u64> =
            ["a", "b", "c", "d"].iter().map(|name| first_pause(&monitor(name).recurring_key().unwrap())).collect();
        assert!(pauses.windows(2).all(|pair| pair[0] != pair[1]), "{pauses:?}");
    }
}
