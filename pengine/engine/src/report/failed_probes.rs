//! Finds failed probes that only show that a node can't run the resource, for example because the agent isn't installed
//! (HIST-79, RSC-135).

use crate::cib::{ElementRef, parse_integer};
use crate::model::{Node, PrintedKey, SchedulerState, parse_key_interval};
use rustc_hash::FxHashMap;

use super::exit_text;

/// The failed probes that the resource list shows, by the resource name in their keys.
pub(super) struct FailedProbes<'a> {
    by_name: FxHashMap<&'a str, Vec<FailedProbe<'a>>>,
}

struct FailedProbe<'a> {
    node: &'a str,
    status: i64,
}

/// Whether a failed history entry is a probe that counts as "not running" (HIST-31).
pub(super) fn is_masked_probe(entry: ElementRef<'_>) -> bool {
    let number = |name| entry.attr(name).and_then(parse_integer);
    entry.attr("operation") == Some("monitor")
        && entry.attr("interval").is_none_or(|interval| parse_key_interval(interval) == 0)
        && (matches!(number("rc-code"), Some(2 | 5)) || number("op-status") == Some(7))
}

impl<'a> FailedProbes<'a> {
    /// Collects the failed probes from the history.
    pub(super) fn collect(run: &'a SchedulerState<'_>) -> Self {
        let mut by_name: FxHashMap<&str, Vec<FailedProbe<'_>>> = FxHashMap::default();
        for failed in &run.history.failed {
            let entry = run.cib.element(failed.entry);
            if !is_masked_probe(entry) || run.cluster.bundle_of(failed.resource).is_some() {
                continue;
            }
            let key = entry.attr("operation_key").filter(|key| !key.is_empty()).or_else(|| entry.id());
            if let (Some(node), Some(key)) = (entry.attr("on_node"), key.and_then(PrintedKey::parse)) {
                let status = entry.attr("rc-code").and_then(parse_integer).unwrap_or(0);
                by_name.entry(key.resource).or_default().push(FailedProbe { node, status });
            }
        }
        Self { by_name }
    }

    /// Why a resource can't run on a node. Without a node, the first reason for any node.
    pub(super) fn reason(&self, name: &str, node: Option<&Node>) -> Option<&'static str> {
        let is_on_node = |probe: &&FailedProbe<'_>| node.is_none_or(|node| probe.node.eq_ignore_ascii_case(&node.name));
        self.by_name.get(name)?.iter().find(is_on_node).map(|probe| exit_text(probe.status))
    }
}
