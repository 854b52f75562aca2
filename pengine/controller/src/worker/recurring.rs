//! Recurring operations. Each is due an interval after the end of its last run, and only changed results are reported.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::MonitorOnExit;
use serde::{Deserialize, Serialize};

use crate::core::{CallEnd, CallId, CallResult, Monitor, Now, Operation, RecurringKey, is_like_trial};

/// How many extra runs a monitor may have between two regular ones.
const EXTRA_RUNS: u8 = 2;

/// A recurring operation.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Recurring {
    operation: Operation,
    state: State,
    /// The last result. None before the first run.
    last: Option<ResultSummary>,
    /// How many extra runs it may have before its next regular one.
    extra_runs: u8,
    /// Its next or present run is an extra one.
    is_hurried: bool,
    /// When the regular run is due, in milliseconds, while an extra one heeds only the failure that was tried.
    #[serde(default)]
    regular_due: Option<u64>,
}

/// Which failures of an extra run count (EXEC-33).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Heeded {
    AnyFailure,
    /// Only the kind of failure that is known to cause no more than a restart in place.
    FailureAsTried,
}

/// A recurring operation with another result than before.
#[derive(Debug, PartialEq, Eq)]
pub struct ChangedResult {
    /// The operation.
    pub operation: Operation,
    /// This was its first run.
    pub is_first: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum State {
    /// Until this moment, in milliseconds.
    Waiting(u64),
    /// It is due, and waits for its resource's turn.
    Queued,
    Running(CallId),
    /// Another operation changes the resource. It was due at this moment, in milliseconds.
    Suspended(u64),
}

type ResultSummary = (CallEnd, i32);

fn summary(result: &CallResult) -> ResultSummary {
    (result.end, result.exit_status)
}

/// All recurring operations of this node.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct RecurringOperations {
    operations: BTreeMap<RecurringKey, Recurring>,
    /// Those that wait, by the moment they are due.
    due: BTreeSet<(u64, RecurringKey)>,
}

impl RecurringOperations {
    /// Adds an operation that has just run for the first time, if it recurs.
    pub fn insert(&mut self, now: Now, operation: &Operation, first: &CallResult) {
        self.add(operation, now.monotonic_ms + u64::from(operation.interval_ms), Some(summary(first)));
    }

    /// Adds an operation whose first run is delayed.
    pub fn insert_delayed(&mut self, now: Now, operation: &Operation, delay_ms: u64) {
        self.add(operation, now.monotonic_ms.saturating_add(delay_ms), None);
    }

    /// The operations that have a result, and aren't suspended.
    pub(super) fn monitors(&self) -> impl Iterator<Item = Monitor> {
        let active = self.operations.values().filter(|recurring| !matches!(recurring.state, State::Suspended(_)));
        active.filter_map(|recurring| Some(Monitor { last: recurring.last?, operation: recurring.operation.clone() }))
    }

    /// Adds an operation that is due at this moment, in milliseconds.
    pub(super) fn add(&mut self, operation: &Operation, due: u64, last: Option<ResultSummary>) {
        let Some(key) = operation.recurring_key() else { return };
        self.remove(&key);
        self.due.insert((due, key.clone()));
        let (state, extra_runs) = (State::Waiting(due), if last.is_some() { EXTRA_RUNS } else { 0 });
        let operation = operation.clone();
        self.operations.insert(key, Recurring { operation, state, last, extra_runs, is_hurried: false, regular_due: None });
    }

    /// The operation, if it is a monitor that waits, and may have an extra run.
    pub fn may_hurry(&self, key: &RecurringKey) -> Option<&Operation> {
        let Recurring { operation, state, extra_runs, .. } = self.operations.get(key)?;
        let may_hurry = matches!(state, State::Waiting(_)) && *extra_runs > 0 && operation.on_exit() != MonitorOnExit::Never;
        may_hurry.then_some(operation)
    }

    /// Makes such a monitor due now.
    pub fn hurry(&mut self, now: Now, key: &RecurringKey, heeded: Heeded) {
        debug_assert!(self.may_hurry(key).is_some());
        if let Some(recurring) = self.operations.get_mut(key)
            && let State::Waiting(due) = recurring.state
            && due > now.monotonic_ms
        {
            recurring.extra_runs = recurring.extra_runs.saturating_sub(1);
            (recurring.state, recurring.is_hurried) = (State::Waiting(now.monotonic_ms), true);
            recurring.regular_due = (heeded == Heeded::FailureAsTried).then_some(due);
            self.due.remove(&(due, key.clone()));
            self.due.insert((now.monotonic_ms, key.clone()));
        }
    }

    /// Ends an extra run whose failure isn't heeded, as if it had never begun. Returns whether this call was such a run.
    pub fn discard_unheeded(&mut self, key: &RecurringKey, call: CallId, result: &CallResult) -> bool {
        let Some(recurring) = self.operations.get_mut(key).filter(|recurring| recurring.state == State::Running(call)) else {
            return false;
        };
        let is_as_tried = recurring.operation.is_expected(result) || is_like_trial(result);
        let Some(due) = recurring.regular_due.take() else { return false };
        if is_as_tried {
            return false;
        }
        (recurring.state, recurring.is_hurried) = (State::Waiting(due), false);
        self.due.insert((due, key.clone()));
        true
    }

    /// Whether the same operation is waiting for its first run.
    #[must_use]
    pub fn waits_for_first_call(&self, operation: &Operation) -> bool {
        let known = operation.recurring_key().and_then(|key| self.operations.get(&key)).filter(|known| known.last.is_none());
        known.is_some_and(|known| known.operation.digest == operation.digest && known.operation.expected == operation.expected)
    }

    /// The operations of resources whose names begin with `prefix`.
    pub fn with_prefix(&self, prefix: &str) -> impl Iterator<Item = &RecurringKey> {
        let first = RecurringKey { resource: prefix.to_owned(), action: String::new(), interval_ms: 0 };
        self.operations.range(first..).map(|(key, _)| key).take_while(move |key| key.resource.starts_with(prefix))
    }

    /// The operations of a resource.
    pub fn of(&self, resource: &str) -> Vec<RecurringKey> {
        self.with_prefix(resource).take_while(|key| key.resource == resource).cloned().collect()
    }

    /// Removes an operation, and returns its running call.
    pub fn remove(&mut self, key: &RecurringKey) -> Option<CallId> {
        let call = self.suspend(key);
        self.operations.remove(key);
        call
    }

    /// Holds an operation back until it is resumed, and returns its running call. The result of that call won't count.
    pub fn suspend(&mut self, key: &RecurringKey) -> Option<CallId> {
        let Recurring { state, extra_runs, is_hurried, regular_due, .. } = self.operations.get_mut(key)?;
        // It may be the monitor of a former role, which a plan is about to replace.
        (*extra_runs, *is_hurried, *regular_due) = (0, false, None);
        let (due, call) = match *state {
            State::Waiting(due) | State::Suspended(due) => (due, None),
            State::Queued => (0, None),
            State::Running(call) => (0, Some(call)),
        };
        *state = State::Suspended(due);
        self.due.remove(&(due, key.clone()));
        call
    }

    /// Lets a suspended operation go on. It waits a whole interval, in which a plan can still replace it.
    pub fn resume(&mut self, now: Now, key: &RecurringKey) {
        let Some(recurring) = self.operations.get_mut(key) else { return };
        let State::Suspended(was_due) = recurring.state else { return };
        let due = was_due.max(now.monotonic_ms + u64::from(key.interval_ms));
        recurring.state = State::Waiting(due);
        self.due.insert((due, key.clone()));
    }

    /// Takes the last result of an operation for a success, so that the next failure counts as a change.
    pub fn forget_failure(&mut self, key: &RecurringKey) {
        if let Some(Recurring { operation, last: Some(last), .. }) = self.operations.get_mut(key) {
            *last = (CallEnd::Exited, operation.expected);
        }
    }

    /// Takes a failure that became known between two runs for the last result. Returns the operation.
    pub fn note_failure(&mut self, key: &RecurringKey, result: &CallResult) -> Option<Operation> {
        let recurring = self.operations.get_mut(key)?;
        recurring.last = Some(summary(result));
        Some(recurring.operation.clone())
    }

    /// When the next operation is due, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.due.first().map(|(due, _)| *due)
    }

    /// Takes an operation that is due. It then waits for its turn.
    pub fn take_due(&mut self, now: Now) -> Option<RecurringKey> {
        self.deadline().filter(|&due| due <= now.monotonic_ms)?;
        let (_, key) = self.due.pop_first()?;
        self.operations.get_mut(&key)?.state = State::Queued;
        Some(key)
    }

    /// Starts an operation as the call with this number. None if it was removed or suspended while it waited for its turn.
    pub fn start(&mut self, key: &RecurringKey, call: CallId) -> Option<Operation> {
        let recurring = self.operations.get_mut(key).filter(|recurring| recurring.state == State::Queued)?;
        recurring.state = State::Running(call);
        Some(recurring.operation.clone())
    }

    /// The operation, if the result of this call counts for it.
    pub fn running(&self, key: &RecurringKey, call: CallId) -> Option<&Operation> {
        self.operations.get(key).filter(|recurring| recurring.state == State::Running(call)).map(|recurring| &recurring.operation)
    }

    /// Handles the end of a call. Returns the operation if the result has changed.
    pub fn handle_result(&mut self, now: Now, key: &RecurringKey, call: CallId, result: &CallResult) -> Option<ChangedResult> {
        let recurring = self.operations.get_mut(key).filter(|recurring| recurring.state == State::Running(call))?;
        let due = now.monotonic_ms + u64::from(key.interval_ms);
        recurring.state = State::Waiting(due);
        self.due.insert((due, key.clone()));
        if !std::mem::take(&mut recurring.is_hurried) {
            recurring.extra_runs = EXTRA_RUNS;
        }
        if result.end == CallEnd::Cancelled || Some(summary(result)) == recurring.last {
            return None;
        }
        let is_first = recurring.last.replace(summary(result)).is_none();
        Some(ChangedResult { operation: recurring.operation.clone(), is_first })
    }
}
