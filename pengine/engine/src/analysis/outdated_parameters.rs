//! Compares the parameters of a recorded operation with the configuration.

use super::digests::place;
use crate::actions::{UnfencingComparison, unfencing_digests};
use crate::cib::ElementId;
use crate::model::{NodeId, ResourceId};
use crate::read::history::digests::{DigestComparison, compare_digests};
use crate::read::history::entry::HistoryEntry;
use crate::schedule::Snapshot;

impl Snapshot<'_> {
    /// Whether an entry in a node's history of a primitive has other parameters than those that are configured now (HIST-85).
    #[doc(hidden)]
    pub fn is_outdated(&mut self, primitive: &str, node: &str, entry: ElementId) -> bool {
        let run = &mut self.run;
        let Some((resource, node)) = place(run, primitive, node) else { return false };
        let entry = HistoryEntry::read(run.cib.element(entry));
        compare_digests(run, resource, node, &entry) != DigestComparison::Match
    }

    /// Whether a primitive is an active fence device on a node that has been unfenced with its present parameters.
    #[doc(hidden)]
    pub fn has_unfenced(&mut self, primitive: &str, node: &str) -> bool {
        let run = &mut self.run;
        let is_active =
            |&(device, node): &(ResourceId, NodeId)| run[device].fencing_device && run[device].active_on.contains(&node);
        let Some((device, node)) = place(run, primitive, node).filter(is_active) else { return false };
        unfencing_digests(run, device, node).comparison == UnfencingComparison::Match
    }
}
