//! Notes a worker's work for the next daemon, and continues that of an earlier one (NODE-54).

use pengine::record::Entry;

use super::{CallPurpose, InstanceChange, Worker, WorkerEffect, unanswered};
use crate::core::{CallId, Command, Document, Monitor, Now, Operation, ReportSource, StartedInstances, WorkMemo, WorkNote};

/// Each daemon numbers its reports from the next multiple of this, because the memo doesn't have all reports of the last one.
const REPORTS_OF_A_DAEMON: u64 = 1 << 40;

impl Worker {
    /// All that the next daemon would have to continue.
    #[must_use]
    pub fn memo(&self) -> WorkMemo {
        let running = self.calls.keys().filter_map(|&call| Some((call, self.lasting_command(call)?.clone())));
        let reports = self.unconfirmed.values().filter(|report| WorkMemo::keeps(report));
        let monitors = self.recurring.monitors().filter(|monitor| !monitor.operation.is_connection());
        WorkMemo {
            running: running.collect(),
            reports: reports.map(|report| (report.number, report.clone())).collect(),
            monitors: monitors.map(|monitor| (monitor.operation.key(), monitor)).collect(),
            instances: self.started.iter().map(|instance| (instance.resource.clone(), instance.clone())).collect(),
            last_report: self.last_report,
            confirmed: self.confirmed,
        }
    }

    /// The highest number of a report that a coordinator has handled.
    #[must_use]
    pub fn confirmed(&self) -> u64 {
        self.confirmed
    }

    /// Takes the changes of the memo. A worker notes none until this is called for the first time.
    pub fn take_notes(&mut self) -> Vec<WorkNote> {
        std::mem::take(self.notes.get_or_insert_default())
    }

    /// Takes the instances of a memo in place of those from the disk, which is written later.
    pub fn resume_instances(&mut self, work: &WorkMemo) -> Vec<WorkerEffect> {
        let stopped = self.started.iter().filter(|known| !work.instances.contains_key(&known.resource));
        let stopped = stopped.map(|instance| InstanceChange::Stopped(instance.resource.clone()));
        let started = work.instances.values().filter(|instance| self.started.iter().all(|known| known != *instance));
        let changes = stopped.chain(started.cloned().map(InstanceChange::Started)).map(WorkerEffect::KeepInstance).collect();
        self.started = StartedInstances::new(work.instances.values().cloned().collect());
        changes
    }

    /// Continues the operations of a memo, and takes over its reports. Each call keeps its number, by which the executor knows that its
    /// agent must not be started again.
    pub fn resume(&mut self, now: Now, work: &mut WorkMemo) -> Vec<WorkerEffect> {
        debug_assert_eq!(self.last_call, 0, "the numbers of the earlier daemon's calls must be free");
        work.last_report = (work.last_report / REPORTS_OF_A_DAEMON + 1).saturating_mul(REPORTS_OF_A_DAEMON);
        (self.now, self.last_report, self.confirmed) = (now, work.last_report, work.confirmed);
        for report in work.reports.values() {
            if let Some(operation) = report.source.operation() {
                self.track_instance(operation, &report.result);
                self.unconfirmed_recurring.extend(operation.recurring_key().map(|key| (key, report.number)));
            }
            self.unconfirmed.insert(report.number, report.clone());
        }
        for (call, command) in &work.running {
            self.last_call = call.0.saturating_sub(1);
            self.call(command.clone());
        }
        self.take_effects()
    }

    /// Catches up with the state in which the node continues, which has the reports up to `handled`. The monitors that it lists run at once.
    pub fn catch_up(&mut self, now: Now, work: &WorkMemo, handled: u64, document: &Document) {
        work.reports.keys().filter(|&&number| number <= handled).for_each(|&number| self.confirm_report(number));
        for Monitor { operation, last } in work.monitors.values() {
            let Some(key) = operation.recurring_key() else { continue };
            if self.open_commands().filter_map(Command::operation).all(|open| open.resource != key.resource) {
                self.note_role(operation, &unanswered(last.0, last.1, String::new()));
            }
            let (history, name) = (document.history(&self.node, &key.resource), key.name());
            let is_unreported = self.unconfirmed_recurring.contains_key(&key);
            let has_failed = operation.is_failure(&unanswered(last.0, last.1, String::new()));
            let is_failing = has_failed && history.and_then(Entry::last_failure_in).is_some_and(|entry| entry.key() == name);
            let is_listed = history.is_some_and(|history| history.children().any(|entry| entry.id() == Some(&name)));
            if !is_unreported && !is_failing && !is_listed {
                continue;
            }
            self.recurring.add(operation, now.monotonic_ms, Some(*last));
            if has_failed {
                self.failures_in_a_row.insert(key.clone(), u32::MAX);
            }
            // A cleanup has come during the pause.
            if has_failed && !is_unreported && history.and_then(Entry::last_failure_in).is_none() {
                self.recurring.forget_failure(&key);
            }
        }
    }

    /// Drops the inherited reports of monitors, because the node begins with an empty history.
    pub fn drop_reports_of_monitors(&mut self, work: &WorkMemo) {
        let is_of_monitor = |source: &ReportSource| source.operation().and_then(Operation::recurring_key).is_some();
        work.reports
            .values()
            .filter(|report| is_of_monitor(&report.source))
            .for_each(|report| self.confirm_report(report.number));
    }

    fn lasting_command(&self, call: CallId) -> Option<&Command> {
        self.calls.get(&call).and_then(CallPurpose::command).filter(|command| WorkMemo::is_lasting(command))
    }

    /// Notes what the effects that are about to be taken mean for the memo.
    pub(super) fn note_effects(&mut self) {
        let Some(mut notes) = self.notes.take() else { return };
        notes.extend(self.effects.iter().filter_map(|effect| match effect {
            WorkerEffect::KeepInstance(InstanceChange::Started(instance)) => Some(WorkNote::Started(instance.clone())),
            WorkerEffect::KeepInstance(InstanceChange::Stopped(resource)) => Some(WorkNote::Stopped(resource.clone())),
            WorkerEffect::Call(call) => Some(WorkNote::Began(call.id, self.lasting_command(call.id)?.clone())),
            WorkerEffect::Report(report) => WorkMemo::keeps(report).then(|| WorkNote::Reported(report.clone())),
            WorkerEffect::Cancel(_) => None,
        }));
        self.notes = Some(notes);
    }
}
