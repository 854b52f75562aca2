//! Records the results of operations, and draws their consequences.

use pengine::base_name;
use pengine::careful::PLANNED_START;
use pengine::cib::ElementRef;
use pengine::record::Entry;
use pengine_control::Happening;

use super::demotions::record_as_starts;
use super::failed_starts::note_early_failure;
use super::failure_counts::hides_earlier_failure;
use super::last_primaries::note_promotion;
use super::migrations::{forget_finished_migrations, note_arrival};
use super::notifications::note_success;
use super::refusals::note_refusal;
use super::{ActionPlace, Executor, due_restarts};
use crate::core::attributes::{set_transient_attribute, transient_attribute};
use crate::core::context::Context;
use crate::core::fencing::FencerInput;
use crate::core::fencing::inquiries::doubt_unfencing;
use crate::core::open_commands::Purpose;
use crate::core::remotes::connections::{counts, follow_result};
use crate::core::remotes::silent_guests::launcher_to_restart;
use crate::core::shared::{ActionKey, SharedChange};
use crate::core::status_change::{SHUTDOWN_LOCK, StatusChange};
use crate::core::unproven_checks::note_checked_monitor;
use crate::core::{
    CallEnd, CallResult, Command, CoreOutput, Digests, Operation, RecordedResult, RecurringKey, ReportSource, StateChange, Work,
    WorkerReport, recording, serving_primaries,
};

/// No decision follows a complete transition, so the record of a planned start has to end with that start (NODE-102).
fn end_planned_start(context: &mut Context, operation: &Operation) {
    if matches!(operation.action.as_str(), "start" | "migrate_from") {
        let name = format!("{PLANNED_START}{}", base_name(&operation.resource));
        if transient_attribute(context.document.cib(), &operation.node, &name).is_some() {
            set_transient_attribute(context, &operation.node, &name, None);
        }
    }
}

/// Whether the actions that wait for an operation may begin (EXEC-7).
fn counts_as_success(operation: &Operation, result: &CallResult) -> bool {
    operation.is_expected(result)
        || (operation.ignores_failure() && !operation.is_probe() && result.exit_status != CallResult::REFUSED)
}

/// Takes a monitor off the delayed ones, because it has a result. Returns whether it is still meant to run.
fn claim_result(context: &mut Context, node: &str, key: &RecurringKey) -> bool {
    let history = context.document.indexed_history(node, &key.resource);
    let is_listed = history.is_some_and(|history| key.is_listed_in(history)) || has_only_failed(context, node, key);
    // A new coordinator learns from its first plan which monitors are delayed.
    context.commands.remove_delayed(node, key.clone()) || is_listed || context.counters.decisions == 0
}

/// A monitor whose first run has failed is in the history only as the last failure. It goes on until it is cancelled.
fn has_only_failed(context: &Context, node: &str, key: &RecurringKey) -> bool {
    let Some(history) = context.document.history(node, &key.resource) else { return false };
    let Some(failure) = Entry::last_failure_in(history).filter(|failure| failure.key() == key.name()) else { return false };
    let is_later = |entry: Entry<'_>| entry.interval_ms() == 0 && entry.operation() != "notify" && entry.call() > failure.call();
    let cancels = |other: &Operation| other.node == node && other.resource == key.resource && other.cancels_recurring();
    !failure.is_cancelled() && !Entry::all_in(history).any(is_later) && !context.commands.operations().any(cancels)
}

impl Executor {
    /// Handles what a worker reports.
    pub(super) fn handle_report(&mut self, context: &mut Context, report: WorkerReport) {
        context.emit(CoreOutput::ReportHandled { node: report.node.clone(), number: report.number });
        let WorkerReport { node, source, result, digests, .. } = report;
        match source {
            // A history on a fenced node would be a reason to fence it again.
            _ if source.operation().is_some() && context.shared.fencing.is_fenced(&node) => {}
            _ if source.operation().is_some_and(|operation| !counts(context, &node, operation, &result)) => {
                self.discard(context, &source);
            }
            ReportSource::Recurring { operation, is_first } => {
                self.handle_recurring_result(context, *operation, is_first, result, digests)
            }
            ReportSource::Command(command) => {
                let Some(purpose) = context.commands.finish(&command) else { return };
                let due = command.operation().and_then(|operation| due_restarts::due_after(context, operation));
                self.handle_result(context, purpose, command, result, digests);
                if let Some(due) = due {
                    due_restarts::restart(context, due);
                }
            }
        }
    }

    /// Handles a result that says nothing, because a connection has ended.
    fn discard(&mut self, context: &mut Context, source: &ReportSource) {
        if let ReportSource::Command(command) = source
            && let Some(Purpose::Action(place)) = context.commands.finish(command)
        {
            self.end_action(context, place, false);
        }
        context.request_decision("a connection to a remote node has ended");
    }

    fn handle_result(&mut self, context: &mut Context, purpose: Purpose, command: Command, result: CallResult, digests: Digests) {
        match (purpose, command.work) {
            (Purpose::Action(place), Work::Operation(operation)) => {
                self.handle_action_result(context, place, *operation, result, digests)
            }
            (_, Work::Operation(operation)) => self.handle_earlier_result(context, *operation, result, digests),
            (_, work @ Work::Fencing { .. }) => {
                context.tell(FencerInput::StepEnded(Box::new((Command { work, ..command }, result))))
            }
        }
    }

    /// Waits no longer for the operations on a node that was fenced, or whose connection has changed.
    pub(super) fn give_up_operations_on(&mut self, context: &mut Context, node: &str) {
        for (purpose, command) in context.commands.give_up_operations_on(node) {
            if let Purpose::Action(place) = purpose {
                self.end_action(context, place, false);
            }
            context.request_decision(&format!("{node} became unreachable during {}", command.key()));
        }
    }

    /// Counts commands as timed out whose results are late. The worker ends an agent when its time is over, so that only a message can be
    /// missing.
    pub(super) fn give_up_late_commands(&mut self, context: &mut Context) {
        for (purpose, command) in context.commands.give_up_late(context.now.monotonic_ms) {
            let result = CallResult {
                end: CallEnd::TimedOut,
                exit_status: 1,
                reason: format!("{} did not return a result in time", command.node),
                output: String::new(),
                exec_ms: 0,
                queue_ms: 0,
            };
            self.handle_result(context, purpose, command, result, Digests::default());
        }
    }

    fn handle_action_result(
        &mut self,
        context: &mut Context,
        place: ActionPlace,
        operation: Operation,
        result: CallResult,
        digests: Digests,
    ) {
        if handle_cancelled(context, &operation, &result) {
            return self.end_action(context, place, false);
        }
        let expected = operation.is_expected(&result);
        self.publish_result(context, &operation, &result, expected);
        let outcome = if expected { "has ended" } else { "had an unexpected result" };
        let cause = format!("{} on {} {outcome}", operation.key(), operation.node);
        let goes_on = counts_as_success(&operation, &result);
        self.record(context, operation, result, digests);
        self.end_action(context, place, goes_on);
        // A newer transition has left out everything that depends on this result.
        let was_left_alone = self.transitions.is_earlier(place.transition);
        if !goes_on || was_left_alone {
            context.request_decision(&cause);
        }
    }

    /// Handles the result of a command that no transition waits for.
    fn handle_earlier_result(&mut self, context: &mut Context, operation: Operation, result: CallResult, digests: Digests) {
        if handle_cancelled(context, &operation, &result) {
            return;
        }
        let expected = operation.is_expected(&result);
        self.publish_result(context, &operation, &result, expected);
        let cause = format!("{} on {} returned a result outside of a transition", operation.key(), operation.node);
        if counts_as_success(&operation, &result) {
            note_success(context, ActionKey::of(&operation));
        }
        self.record(context, operation, result, digests);
        context.request_decision(&cause);
    }

    fn handle_recurring_result(
        &mut self,
        context: &mut Context,
        mut operation: Operation,
        is_first: bool,
        result: CallResult,
        digests: Digests,
    ) {
        // A failure is left uncounted only if a transition waits for the result (EXEC-7).
        operation.count_any_failure();
        let cancelled = operation.recurring_key().filter(|key| !claim_result(context, &operation.node, key));
        let node = operation.node.clone();
        let expected = operation.is_expected(&result);
        self.publish_result(context, &operation, &result, expected);
        let what = match expected {
            _ if operation.is_probe() => "found something that isn't configured",
            true => "is well again",
            false => "failed",
        };
        let cause = format!("{} on {} {what}", operation.key(), operation.node);
        self.record(context, operation, result, digests);
        if !(expected && is_first) {
            context.request_decision(&cause);
        }
        // The monitor was cancelled while its result was on its way. If the history listed it, no plan would start it again (EXEC-4).
        if let Some(key) = cancelled {
            context.decide_after(0, &format!("a monitor of {} on {node} was cancelled", key.resource));
            context.change_state(StateChange::RecurringCancelled { node, key });
        }
    }

    pub(super) fn record(&mut self, context: &mut Context, mut operation: Operation, result: CallResult, mut digests: Digests) {
        self.follow_inherited_restart(&mut operation, &result);
        if operation.is_expected(&result) {
            self.keep_running_parameters(context, &mut operation, &mut digests);
        } else if !operation.is_probe() {
            context.journal.note_event();
        }
        if note_refusal(context, &operation, &result) {
            return;
        }
        if operation.action == "start" && operation.is_failure(&result) {
            doubt_unfencing(context, &operation.node);
        }
        note_early_failure(context, &operation, &result);
        note_arrival(context, &operation, &result);
        note_promotion(context, &operation, &result);
        serving_primaries::follow_role(context, &operation, &result);
        end_planned_start(context, &operation);
        note_checked_monitor(context, &operation, &result);
        forget_finished_migrations(context, &operation, &result);
        follow_result(context, &operation, &result);
        let silent_launcher = launcher_to_restart(context, &operation, &result);
        let Operation { node, resource, action, .. } = operation.clone();
        let since = operation.lock().filter(|_| operation.is_expected(&result)).map(str::to_owned);
        let is_lock = |history: ElementRef<'_>| history.attr(SHUTDOWN_LOCK).is_some();
        let changes_lock =
            since.is_some() || (action == "start" && context.document.indexed_history(&node, &resource).is_some_and(is_lock));
        // The demotion replaces the result that shows the recovery, so the old failure would count again (EXEC-24).
        let revives_failure = action == "demote"
            && context.document.indexed_history(&node, &resource).is_some_and(pengine::record::has_healed_failure);
        let hides_failure = hides_earlier_failure(&operation) && operation.is_expected(&result);
        let ends_wait = hides_earlier_failure(&operation) || action == "stop";
        let recorded = RecordedResult { operation, result, digests, at: context.now.epoch_s };
        context.change_state(StateChange::Result(Box::new(recorded)));
        if let Some(launcher) = silent_launcher {
            self.fail_active_instance(context, &launcher, &node, format!("its guest node {resource} answers on no host"));
        }
        if revives_failure {
            record_as_starts(context, vec![(node.clone(), resource.clone())]);
        }
        if ends_wait {
            self.record_waiting_failure(context, &resource, &node, hides_failure);
        }
        if changes_lock {
            context.share(SharedChange::Status(StatusChange::Lock { node, resource, since }));
        }
    }

    pub(super) fn publish_result(&mut self, context: &mut Context, operation: &Operation, result: &CallResult, expected: bool) {
        let (key, node) = (operation.key(), operation.node.clone());
        // A probe succeeds, whatever it finds.
        if expected || !operation.is_failure(result) {
            context.counters.succeeded += 1;
            if operation.recurring_key().is_some() {
                self.backoff.monitor_succeeded(&operation.resource, &operation.node);
            }
            return context.publish(Happening::Succeeded { key, node, took_ms: result.exec_ms });
        }
        context.counters.failed += 1;
        self.backoff.operation_failed(&operation.resource, &operation.node, operation.interval_ms > 0, context.now.monotonic_ms);
        let reason = recording::reason_of(result);
        context.publish(Happening::Failed { key, node, exit_status: result.exit_status, reason });
    }
}

/// A monitor that was cancelled in its first run has not failed (EXEC-3). Returns whether this is such a result.
fn handle_cancelled(context: &mut Context, operation: &Operation, result: &CallResult) -> bool {
    let is_cancelled = result.end == CallEnd::Cancelled && operation.interval_ms > 0;
    if is_cancelled {
        context.request_decision(&format!("{} on {} was cancelled", operation.key(), operation.node));
    }
    is_cancelled
}
