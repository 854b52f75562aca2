//! Finds histories by the names of nodes and resources.

use std::sync::Arc;

use crate::model::{HistoryIndex, HistoryLists, SchedulerState};
use crate::read::history::entry::HistoryEntry;

/// Returns the lists of all nodes' histories.
pub fn lists<'c>(run: &mut SchedulerState<'c>) -> Arc<HistoryLists<'c>> {
    let cib = run.cib;
    Arc::clone(run.history.caches.lists.get_or_insert_with(|| Arc::new(HistoryLists::new(cib))))
}

/// Returns the index of all resources' histories.
pub(super) fn index<'c>(run: &mut SchedulerState<'c>) -> Arc<HistoryIndex<'c>> {
    let lists = lists(run);
    Arc::clone(run.history.caches.index.get_or_insert_with(|| Arc::new(HistoryIndex::new(&lists))))
}

/// Returns all history entries of a resource on a node.
pub fn entries<'c>(index: &HistoryIndex<'c>, node: &str, resource: &str) -> Vec<HistoryEntry<'c>> {
    let histories = index.histories(node, resource).iter();
    histories.flat_map(|history| history.children_named("lrm_rsc_op")).map(HistoryEntry::read).collect()
}
