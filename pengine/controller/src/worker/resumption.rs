//! Continues the operations that an earlier daemon had begun (NODE-54).

use super::{CallPurpose, Worker, WorkerEffect};
use crate::core::{Now, OpenOperations, ReportSource, WorkerReport};

impl Worker {
    /// The operations that the next daemon would have to continue.
    #[doc(hidden)]
    #[must_use]
    pub fn open_operations(&self) -> OpenOperations {
        let running = self.calls.iter().filter_map(|(&call, purpose)| match purpose {
            CallPurpose::Command(command) if OpenOperations::include(command) => Some((call, command.clone())),
            _ => None,
        });
        let is_included =
            |report: &&WorkerReport| matches!(&report.source, ReportSource::Command(command) if OpenOperations::include(command));
        OpenOperations { running: running.collect(), ended: self.unconfirmed.values().filter(is_included).cloned().collect() }
    }

    /// Continues them. Each call keeps its number, by which the executor knows that its agent must not be started again.
    pub(super) fn resume(&mut self, now: Now, operations: OpenOperations) -> Vec<WorkerEffect> {
        debug_assert_eq!(self.last_call, 0, "the numbers of the earlier daemon's calls must be free");
        self.now = now;
        for mut report in operations.ended {
            if let Some(operation) = report.source.operation() {
                self.track_instance(operation, &report.result);
            }
            self.last_report += 1;
            report.number = self.last_report;
            self.unconfirmed.insert(report.number, report.clone());
            self.effects.push(WorkerEffect::Report(Box::new(report)));
        }
        for (call, command) in operations.running {
            self.last_call = call.0.saturating_sub(1);
            self.call(command);
        }
        self.take_effects()
    }
}
