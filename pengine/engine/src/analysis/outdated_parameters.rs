//! Compares the parameters of a recorded operation with the configuration.

use crate::cib::ElementId;
use crate::read::history::digests::{DigestComparison, compare_digests};
use crate::read::history::entry::HistoryEntry;
use crate::schedule::Snapshot;

impl Snapshot<'_> {
    /// Whether an entry in a node's history of a primitive has other parameters than those that are configured now (HIST-85).
    #[doc(hidden)]
    pub fn is_outdated(&mut self, primitive: &str, node: &str, entry: ElementId) -> bool {
        let run = &mut self.run;
        let resource = run.cluster.resources.ids().find(|&id| run[id].xml_id == primitive && !run[id].removed);
        let Some((resource, node)) = resource.zip(run.cluster.node_named(node)) else { return false };
        let entry = HistoryEntry::read(run.cib.element(entry));
        compare_digests(run, resource, node, &entry) != DigestComparison::Match
    }
}
