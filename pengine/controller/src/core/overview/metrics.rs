//! Counters and gauges, in Prometheus' text form.

use serde::{Deserialize, Serialize};

use super::Overview;
use super::metric_family::metric;

/// Counters since the last change of the members.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::core) struct Counters {
    /// Decisions.
    pub(in crate::core) decisions: u64,
    /// Transitions that ended.
    pub(in crate::core) transitions: u64,
    /// Transitions that were not completed.
    pub(in crate::core) incomplete: u64,
    /// Actions that ended as expected.
    pub(in crate::core) succeeded: u64,
    /// Actions that failed.
    pub(in crate::core) failed: u64,
    /// Nodes that were fenced.
    pub(in crate::core) fenced: u64,
}

impl Overview<'_> {
    pub(in crate::core) fn metrics(&self) -> String {
        let Counters { decisions, transitions, incomplete, succeeded, failed, fenced } = self.context.counters;
        let (verdict, reading) = self.verdict_with_reading();
        let status = self.status_without_text(&reading.status);
        let count = |number: usize| u64::try_from(number).unwrap_or(u64::MAX);
        let unknown = status.resources.iter().filter(|resource| status.is_unknown(resource)).count();
        let active = status.resources.iter().filter(|resource| resource.node.is_some()).count() - unknown;
        let down = verdict.not_working();
        let online = status.nodes.iter().filter(|node| node.online).count();
        let values = [
            ("counter", "decisions_total", "Runs of the scheduler.", decisions),
            ("counter", "transitions_total", "Transitions that ended.", transitions),
            ("counter", "transitions_incomplete_total", "Transitions that were aborted or could not be completed.", incomplete),
            ("counter", "actions_succeeded_total", "Actions that ended as expected.", succeeded),
            ("counter", "actions_failed_total", "Actions that failed.", failed),
            ("counter", "fenced_total", "Nodes that were fenced.", fenced),
            ("gauge", "nodes_online", "Nodes that are online.", count(online)),
            ("gauge", "resources_active", "Resources that are active.", count(active)),
            ("gauge", "resources_down", "Resources that should run, and run nowhere or have failed.", count(down.len())),
            ("gauge", "resources_unknown", "Resources on lost nodes that are not fenced yet.", count(unknown)),
            ("gauge", "failures", "Failures that have not been cleaned up and have not expired.", count(status.failures.len())),
            ("gauge", "problems", "Problems that the status names.", count(verdict.problems().count())),
            ("gauge", "notes", "Informational notes in the status, such as maintenance mode.", count(verdict.notes().count())),
            ("gauge", "calls_running", "Agent operations that are in progress.", count(self.context.commands.iter().count())),
            ("gauge", "quorum", "Whether this partition has quorum.", u64::from(status.have_quorum)),
        ];
        values.map(|(kind, name, help, value)| metric(kind, name, help, value)).concat()
    }
}
