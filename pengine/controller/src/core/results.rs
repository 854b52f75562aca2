//! Records the results of operations, and draws their consequences.

use pengine::cib::ElementRef;
use pengine_control::Happening;

use super::operation::ON_FAIL;
use super::shared::{ActionKey, SharedChange};
use super::status_change::{SHUTDOWN_LOCK, StatusChange};
use super::{ActionPlace, CallEnd, CallResult, Core, Digests, Operation, RecordedResult, RecurringKey, StateChange, recording};

/// The meta-attribute of a stop that locks its resource to the node, with the time. It travels with the command, so that any
/// coordinator can record the lock with the result.
pub(super) const LOCK: &str = "CRM_meta_shutdown_lock";

/// Whether the actions that wait for an operation may begin (EXEC-7).
fn counts_as_success(operation: &Operation, result: &CallResult) -> bool {
    operation.is_expected(result) || (operation.ignores_failure() && !operation.is_probe())
}

impl Core {
    pub(super) fn handle_action_result(
        &mut self,
        place: ActionPlace,
        operation: Operation,
        result: CallResult,
        digests: Digests,
    ) {
        if self.handle_cancelled(&operation, &result) {
            return self.end_action(place, false);
        }
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let outcome = if expected { "has ended" } else { "had an unexpected result" };
        let cause = format!("{} on {} {outcome}", operation.key(), operation.node);
        let goes_on = counts_as_success(&operation, &result);
        self.record(operation, result, digests);
        self.end_action(place, goes_on);
        // A newer transition has left out everything that depends on this result.
        let was_left_alone = self.transitions.is_earlier(place.transition);
        if !goes_on || was_left_alone {
            self.request_decision(&cause);
        }
    }

    /// Handles the result of a command that no transition waits for.
    pub(super) fn handle_earlier_result(&mut self, operation: Operation, result: CallResult, digests: Digests) {
        if self.handle_cancelled(&operation, &result) {
            return;
        }
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let cause = format!("{} on {} has ended, which an earlier coordinator commanded", operation.key(), operation.node);
        if counts_as_success(&operation, &result) {
            self.note_success(ActionKey::of(&operation));
        }
        self.record(operation, result, digests);
        self.request_decision(&cause);
    }

    /// A monitor that was cancelled in its first run has not failed (EXEC-3). Returns whether this is such a result.
    fn handle_cancelled(&mut self, operation: &Operation, result: &CallResult) -> bool {
        let is_cancelled = result.end == CallEnd::Cancelled && operation.interval_ms > 0;
        if is_cancelled {
            self.request_decision(&format!("{} on {} was cancelled", operation.key(), operation.node));
        }
        is_cancelled
    }

    pub(super) fn handle_recurring_result(
        &mut self,
        mut operation: Operation,
        is_first: bool,
        result: CallResult,
        digests: Digests,
    ) {
        // A failure is left uncounted only if a transition waits for the result (EXEC-7).
        operation.parameters.remove(ON_FAIL);
        if is_first && let Some(key) = operation.recurring_key() {
            self.commands.remove_delayed(&operation.node, key);
        }
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let what = match expected {
            _ if operation.is_probe() => "found something that isn't configured",
            true => "is well again",
            false => "failed",
        };
        let cause = format!("{} on {} {what}", operation.key(), operation.node);
        self.record(operation, result, digests);
        if !(expected && is_first) {
            self.request_decision(&cause);
        }
    }

    pub(super) fn record(&mut self, mut operation: Operation, result: CallResult, mut digests: Digests) {
        if operation.is_expected(&result) {
            self.keep_running_parameters(&mut operation, &mut digests);
        }
        self.note_arrival(&operation, &result);
        let Operation { node, resource, action, .. } = operation.clone();
        let has_older_nodes = !self.nodes.is_empty() && self.nodes.len() < self.membership.members.len();
        if has_older_nodes && operation.changes_role() && !operation.is_migration() {
            // An older node may have copied the entry of the pending operation, and only this change removes it there.
            let key = RecurringKey { resource: resource.clone(), action: action.clone(), interval_ms: 0 };
            self.change_state(StateChange::RecurringCancelled { node: node.clone(), key });
        }
        let since = operation.meta(LOCK).filter(|_| operation.is_expected(&result)).map(str::to_owned);
        let is_lock = |history: ElementRef<'_>| history.attr(SHUTDOWN_LOCK).is_some();
        let changes_lock =
            since.is_some() || (action == "start" && self.document.indexed_history(&node, &resource).is_some_and(is_lock));
        // The demotion replaces the result that shows the recovery, so the old failure would count again (EXEC-24).
        let revives_failure = action == "demote"
            && self.document.indexed_history(&node, &resource).is_some_and(pengine::record::has_healed_failure);
        let recorded = RecordedResult { operation, result, digests, at: self.now.epoch_s };
        self.change_state(StateChange::Result(Box::new(recorded)));
        if revives_failure {
            self.record_as_starts(vec![(node.clone(), resource.clone())]);
        }
        if changes_lock {
            self.share(SharedChange::Status(StatusChange::Lock { node, resource, since }));
        }
    }

    pub(super) fn publish_result(&mut self, operation: &Operation, result: &CallResult, expected: bool) {
        let (key, node) = (operation.key(), operation.node.clone());
        // A probe succeeds, whatever it finds.
        if expected || !operation.is_failure(result) {
            self.counters.succeeded += 1;
            if operation.recurring_key().is_some() {
                self.backoff.monitor_succeeded(&operation.resource, &operation.node);
            }
            return self.publish(Happening::Succeeded { key, node, took_ms: result.exec_ms });
        }
        self.counters.failed += 1;
        self.backoff.operation_failed(&operation.resource, &operation.node, operation.interval_ms > 0);
        let reason = recording::reason_of(result);
        self.publish(Happening::Failed { key, node, exit_status: result.exit_status, reason });
    }
}
