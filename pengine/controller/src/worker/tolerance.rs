//! Tolerates failures of a monitor until they reach its `failure-threshold`.

use super::Worker;
use crate::core::{CallEnd, CallResult, Operation, reason_of};

impl Worker {
    /// The result that counts for a run of an operation. A tolerated failure counts as a success, and gets a line in the log.
    pub(super) fn tolerate(&mut self, operation: &Operation, result: CallResult) -> CallResult {
        let Some(key) = operation.recurring_key().filter(|_| result.end != CallEnd::Cancelled) else { return result };
        if operation.is_expected(&result) {
            self.failures_in_a_row.remove(&key);
            return result;
        }
        let threshold = operation.failure_threshold(&result);
        let failures = self.failures_in_a_row.entry(key).or_default();
        if failures.saturating_add(1) >= threshold {
            // Further failures count, too, until the monitor succeeds.
            *failures = u32::MAX;
            return result;
        }
        *failures += 1;
        let reason = Some(reason_of(&result)).filter(|reason| !reason.is_empty());
        let reason = reason.unwrap_or_else(|| format!("exit status {}", result.exit_status));
        self.warnings.push(format!(
            "the monitor of {} on {} failed ({reason}); this is failure {failures} in a row, and failures are ignored until \
             there are {threshold} in a row",
            operation.resource, operation.node
        ));
        CallResult { end: CallEnd::Exited, exit_status: operation.expected, reason: String::new(), ..result }
    }

    /// Whether a monitor has failed, and its next runs will show whether that counts.
    pub(crate) fn tolerates_failures(&self) -> bool {
        self.failures_in_a_row.iter().any(|(key, &count)| count < u32::MAX && self.recurring.of(&key.resource).contains(key))
    }

    /// Takes the lines for the log.
    pub fn take_warnings(&mut self) -> Vec<String> {
        std::mem::take(&mut self.warnings)
    }
}
