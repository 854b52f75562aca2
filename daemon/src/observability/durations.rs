//! How long the operations take that this node calls.

use std::collections::BTreeMap;
use std::time::Duration;

use pengine_controller::core::{AgentCall, CallEnd, CallId, CallResult, MetricFamily};

/// The upper bounds of the histogram's buckets, in milliseconds.
const BOUNDS_MS: [u64; 10] = [50, 100, 250, 1_000, 2_500, 10_000, 30_000, 60_000, 120_000, 600_000];
/// How many calls are remembered until they end. A call on a closed channel to a remote node never does.
const MAX_OPEN: usize = 10_000;
/// For how long the last duration of an operation is shown, in milliseconds. Its resource may be deleted by then.
const SHOWN_MS: u64 = 24 * 3600 * 1000;
/// The name of a monitor that runs only once.
const PROBE: &str = "probe";

/// The durations of operations.
#[derive(Debug, Default)]
pub(crate) struct Durations {
    /// The resource and the operation of each call that has not ended.
    open: BTreeMap<CallId, (String, String)>,
    by_operation: BTreeMap<String, Histogram>,
    /// By resource and operation.
    last: BTreeMap<(String, String), LastRun>,
}

#[derive(Debug, Default)]
struct Histogram {
    within_bounds: [u64; BOUNDS_MS.len()],
    count: u64,
    sum_ms: u64,
}

#[derive(Debug)]
struct LastRun {
    took_ms: u64,
    ended_ms: u64,
}

impl Durations {
    pub(crate) fn note_call(&mut self, call: &AgentCall) {
        if self.open.len() >= MAX_OPEN {
            self.open.pop_first();
        }
        let operation = if call.action == "monitor" && call.interval_ms == 0 { PROBE } else { &call.action };
        self.open.insert(call.id, (call.resource.clone(), operation.to_owned()));
    }

    pub(crate) fn note_result(&mut self, now_ms: u64, call: CallId, result: &CallResult) {
        let Some((resource, operation)) = self.open.remove(&call) else { return };
        if !matches!(result.end, CallEnd::Exited | CallEnd::TimedOut) {
            return;
        }
        let took_ms = result.exec_ms;
        let histogram = self.by_operation.entry(operation.clone()).or_default();
        histogram.count += 1;
        histogram.sum_ms = histogram.sum_ms.saturating_add(took_ms);
        for (count, bound_ms) in histogram.within_bounds.iter_mut().zip(BOUNDS_MS) {
            *count += u64::from(took_ms <= bound_ms);
        }
        // Each node probes each resource, which would make very many series.
        if operation != PROBE {
            self.last.insert((resource, operation), LastRun { took_ms, ended_ms: now_ms });
        }
    }

    /// The metrics in Prometheus' text form.
    pub(crate) fn metrics(&mut self, now_ms: u64) -> String {
        let seconds = |ms: u64| Duration::from_millis(ms).as_secs_f64();
        let mut all = MetricFamily::new("histogram", "operation_duration_seconds", "How long the operations of this node took.");
        for (operation, histogram) in &self.by_operation {
            let operation = ("operation", operation.as_str());
            for (count, bound_ms) in histogram.within_bounds.iter().zip(BOUNDS_MS) {
                all.add_part("_bucket", &[operation, ("le", &seconds(bound_ms).to_string())], count);
            }
            all.add_part("_bucket", &[operation, ("le", "+Inf")], histogram.count);
            all.add_part("_sum", &[operation], seconds(histogram.sum_ms));
            all.add_part("_count", &[operation], histogram.count);
        }
        self.last.retain(|_, run| now_ms.saturating_sub(run.ended_ms) < SHOWN_MS);
        let help = "How long an operation of a resource last took on this node, if it ran in the last 24 hours.";
        let mut last = MetricFamily::new("gauge", "operation_last_duration_seconds", help);
        for ((resource, operation), run) in &self.last {
            last.add(&[("resource", resource), ("operation", operation)], seconds(run.took_ms));
        }
        format!("{all}{last}")
    }
}
