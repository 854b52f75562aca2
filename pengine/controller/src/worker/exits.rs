//! Decides which exits of processes lead to an early monitor (EXEC-32, EXEC-33).
//!
//! People and scripts restart services behind the cluster's back, and a regular monitor rarely notices that. An early one always
//! would. So it runs only if its failure can do no more than a restart in place, unless the process has crashed. This is decided
//! before the monitor runs, because some agents withdraw a promotion score as soon as they find their service stopped.

use std::collections::BTreeMap;

use pengine::cib::MonitorOnExit;

use super::Worker;
use super::recurring::Heeded;
use crate::core::{Document, ExitKind, Now, Operation, ProcessExit, would_only_restart};

/// How long a service that has exited cleanly gets to return, in milliseconds.
const RETURN_MS: u64 = 5_000;
/// The shortest time between two rounds of trials, in milliseconds. Exits that arrive meanwhile share the next round.
const ROUND_MS: u64 = 200;
/// The most trials in one round. Each costs a whole plan, so further exits are tried in groups.
const MOST_TRIALS: usize = 4;

/// The exits on a host and its remote nodes that aren't judged yet.
#[derive(Debug, Clone, Default)]
pub(super) struct Exits {
    /// When each is due, in milliseconds, by node and instance.
    waiting: BTreeMap<(String, String), u64>,
    /// No round begins before this moment, in milliseconds.
    next_round_ms: u64,
}

impl Exits {
    /// Notes an exit on the node of a worker. After a crash the monitor is due at once.
    pub fn note(&mut self, now: Now, worker: &mut Worker, exit: ProcessExit) {
        let place = (worker.node.clone(), exit.resource);
        let delay_ms = match exit.kind {
            ExitKind::Crash => {
                self.waiting.remove(&place);
                return worker.monitor_early(now, &place.1, Heeded::AnyFailure);
            }
            ExitKind::Clean => RETURN_MS,
            ExitKind::Unknown => 0,
        };
        self.waiting.insert(place, now.monotonic_ms + delay_ms);
    }

    /// When the next exit is judged, in milliseconds.
    pub fn deadline(&self) -> Option<u64> {
        self.waiting.values().min().map(|&due_ms| due_ms.max(self.next_round_ms))
    }

    /// Judges the exits that are due, and makes the monitors due that may run. Returns the lines for the log.
    pub fn judge<'w>(&mut self, now: Now, document: &Document, workers: impl Iterator<Item = &'w mut Worker>) -> Vec<String> {
        if self.deadline().is_none_or(|due_ms| due_ms > now.monotonic_ms) {
            return Vec::new();
        }
        self.next_round_ms = now.monotonic_ms + ROUND_MS;
        let mut workers: BTreeMap<String, &mut Worker> = workers.map(|worker| (worker.node.clone(), worker)).collect();
        let mut doubtful = Vec::new();
        self.waiting.retain(|(node, resource), due_ms| {
            let is_due = *due_ms <= now.monotonic_ms;
            if is_due && let Some(worker) = workers.get_mut(node) {
                match worker.early_monitor(resource) {
                    Some(monitor) if monitor.on_exit() == MonitorOnExit::Always => {
                        worker.monitor_early(now, resource, Heeded::AnyFailure);
                    }
                    monitor => doubtful.extend(monitor.cloned()),
                }
            }
            !is_due
        });
        let (mut harmless, mut warnings) = (Vec::new(), Vec::new());
        for group in doubtful.chunks(doubtful.len().div_ceil(MOST_TRIALS).max(1)) {
            let together: Vec<&Operation> = harmless.iter().copied().chain(group).collect();
            if would_only_restart(document, now, &together) {
                harmless = together;
            } else {
                warnings.extend(group.iter().map(waiting_text));
            }
        }
        for monitor in harmless {
            if let Some(worker) = workers.get_mut(&monitor.node) {
                worker.monitor_early(now, &monitor.resource, Heeded::FailureAsTried);
            }
        }
        warnings
    }
}

fn waiting_text(Operation { resource, node, .. }: &Operation) -> String {
    format!(
        "a process of {resource} has exited on {node}, and somebody may be restarting it. The cluster waits for the regular \
         monitor, because a failure would not simply restart {resource} in place"
    )
}

impl Worker {
    /// The most frequent monitor of a resource that may run early now.
    fn early_monitor(&self, resource: &str) -> Option<&Operation> {
        let keys = self.recurring.of(resource);
        // After a failure, only the intervals may use up a `failure-threshold`.
        if self.queues.running(resource).is_some() || keys.iter().any(|key| self.failures_in_a_row.contains_key(key)) {
            return None;
        }
        keys.iter().filter_map(|key| self.recurring.may_hurry(key)).min_by_key(|monitor| monitor.interval_ms)
    }

    /// Makes that monitor due now.
    pub(super) fn monitor_early(&mut self, now: Now, resource: &str, heeded: Heeded) {
        if let Some(key) = self.early_monitor(resource).and_then(Operation::recurring_key) {
            self.recurring.hurry(now, &key, heeded);
        }
    }
}
