//! Keeps recurring operations away from operations that change their resource (EXEC-2, EXEC-3).
//!
//! The coordinator cancels them first, and a plan starts them again. Older coordinators do so only for some operations. They
//! leave the other entries in the history, so no plan would start those again. That is why the worker only suspends what the
//! coordinator hasn't cancelled, unless the resource stops.

use pengine::record::is_instance;

use super::{CallPurpose, Worker, WorkerEffect, unanswered};
use crate::core::{CallEnd, CallResult, Command, Operation, RecurringKey, ReportSource, Work, changes_resource};

fn recurring_key(command: &Command) -> Option<RecurringKey> {
    match &command.work {
        Work::Operation(operation) => operation.recurring_key(),
        Work::Fencing { .. } => None,
    }
}

impl Worker {
    /// Ends what must not hold up an operation that was just commanded.
    pub(super) fn make_way_for(&mut self, operation: &Operation) {
        let resource = &operation.resource;
        if let Some(key) = operation.recurring_key() {
            return self.stop_repeating(&key);
        }
        if operation.action != "stop" {
            return self.suspend_for(operation);
        }
        self.cancel_recurring(resource, |_| true);
        // The coordinator has given that call up. A stop that never begins would get the node fenced.
        let overdue = self.queues.limit_overdue(resource, self.now.monotonic_ms);
        self.effects.extend(overdue.map(WorkerEffect::Cancel));
    }

    /// Suspends the recurring operations that an operation would disturb.
    pub(super) fn suspend_for(&mut self, operation: &Operation) {
        if changes_resource(&operation.action, operation.interval_ms) {
            for key in self.recurring.of(&operation.resource) {
                self.effects.extend(self.recurring.suspend(&key).map(WorkerEffect::Cancel));
            }
        }
    }

    /// Lets suspended operations go on. After a migration there is nothing left to watch, and a stop follows.
    pub(super) fn resume_after(&mut self, operation: &Operation, result: &CallResult) {
        let has_left = operation.action == "migrate_to" && operation.is_expected(result);
        if changes_resource(&operation.action, operation.interval_ms) && !has_left {
            for key in self.recurring.of(&operation.resource) {
                self.recurring.resume(self.now, &key);
            }
        }
    }

    /// Cancels some recurring operations of a resource, also those whose first run hasn't ended. The commands of these end as
    /// [`CallEnd::Cancelled`].
    pub(super) fn cancel_recurring(&mut self, resource: &str, is_meant: impl Fn(&RecurringKey) -> bool) {
        for key in self.recurring.of(resource).iter().filter(|key| is_meant(key)) {
            self.stop_repeating(key);
        }
        let is_first_run = |command: &Command| recurring_key(command).is_some_and(|key| is_meant(&key));
        for command in self.queues.take_commands(resource, is_first_run) {
            self.report_cancelled(command);
        }
        if let Some(call) = self.queues.running(resource)
            && let Some(purpose) = self.calls.get_mut(&call)
            && let CallPurpose::Command(command) = purpose
            && is_first_run(command)
        {
            *purpose = CallPurpose::Cancelled(command.clone());
            self.effects.push(WorkerEffect::Cancel(call));
        }
    }

    pub(super) fn report_cancelled(&mut self, command: Command) {
        let result = unanswered(CallEnd::Cancelled, 1, format!("{} was cancelled", command.key()));
        self.report(ReportSource::Command(command), result);
    }

    /// Ends the recurring operations of some resources whose names begin with `prefix`, because their histories are gone. An
    /// operation goes on if the coordinator has yet to record a result of it: that brings its entry back, so no plan would
    /// start it again.
    pub(super) fn forget_recurring(&mut self, prefix: &str, is_meant: impl Fn(&str) -> bool) {
        let keys = self.recurring.with_prefix(prefix).filter(|key| is_meant(&key.resource));
        for key in keys.cloned().collect::<Vec<_>>() {
            if !self.unconfirmed_recurring.contains_key(&key) {
                self.stop_repeating(&key);
            }
        }
    }

    /// The history of a primitive has lost its failures, and shows its recurring operations as successful. One that still
    /// fails must say so again, or nobody would recover the service.
    pub(super) fn report_failures_again(&mut self, primitive: &str) {
        let keys = self.recurring.with_prefix(primitive).filter(|key| is_instance(&key.resource, primitive));
        for key in keys.cloned().collect::<Vec<_>>() {
            if !self.unconfirmed_recurring.contains_key(&key) {
                self.recurring.forget_failure(&key);
            }
        }
    }

    fn stop_repeating(&mut self, key: &RecurringKey) {
        self.failures_in_a_row.remove(key);
        self.effects.extend(self.recurring.remove(key).map(WorkerEffect::Cancel));
    }
}
