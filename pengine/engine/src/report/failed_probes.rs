//! Finds failed probes that only show that a node can't run the resource, for example because the agent isn't installed
//! (HIST-79, RSC-135).

use crate::analysis::record::Entry;
use crate::model::{Node, PrintedKey, SchedulerState};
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

impl<'a> FailedProbes<'a> {
    /// Collects the failed probes from the history.
    pub(super) fn collect(run: &'a SchedulerState<'_>) -> Self {
        let mut by_name: FxHashMap<&str, Vec<FailedProbe<'_>>> = FxHashMap::default();
        for failed in &run.history.failed {
            let entry = Entry::read(run.cib.element(failed.entry));
            if !entry.is_masked_probe() || run.cluster.bundle_of(failed.resource).is_some() {
                continue;
            }
            if let (Some(node), Some(key)) = (entry.element().attr("on_node"), PrintedKey::parse(entry.key())) {
                by_name.entry(key.resource).or_default().push(FailedProbe { node, status: entry.exit_status() });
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
