//! How long the operations of each resource took, according to the histories in the CIB.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::record::Entry;
use crate::cib::Cib;
use crate::read::history::matching::base_name;

/// A resource and an operation. Instances of a clone count as one resource.
type Key<'c> = (&'c str, &'c str);

/// How long an operation has taken when it succeeded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Measurement {
    pub(crate) resource: String,
    pub(crate) operation: String,
    pub(crate) node: String,
    pub(crate) ms: u64,
}

/// The longest times that are known, in milliseconds.
#[derive(Default)]
pub(super) struct Durations<'c> {
    resources: FxHashSet<&'c str>,
    by_node: FxHashMap<(Key<'c>, &'c str), u64>,
    anywhere: FxHashMap<Key<'c>, u64>,
}

impl<'c> Durations<'c> {
    pub(super) fn read(cib: &'c Cib) -> Self {
        let mut durations = Self::default();
        for state in cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            let lists = state.children_named("lrm").flat_map(|lrm| lrm.children_named("lrm_resources"));
            for history in lists.flat_map(|list| list.children_named("lrm_resource")) {
                let resource = base_name(history.id().unwrap_or_default());
                durations.resources.insert(resource);
                // A failure doesn't tell how long the operation takes when it succeeds.
                for entry in Entry::all_in(history).filter(Entry::has_succeeded) {
                    if let Some(time) = entry.took_ms() {
                        durations.add((resource, entry.operation()), state.attr("uname").unwrap_or_default(), time);
                    }
                }
            }
        }
        durations
    }

    pub(super) fn with(mut self, measurements: &'c [Measurement]) -> Self {
        for Measurement { resource, operation, node, ms } in measurements {
            self.add((resource, operation), node, *ms);
        }
        self
    }

    fn add(&mut self, key: Key<'c>, node: &'c str, time: u64) {
        for longest in [self.by_node.entry((key, node)).or_default(), self.anywhere.entry(key).or_default()] {
            *longest = time.max(*longest);
        }
    }

    /// Whether the CIB has a history of the resource. Groups, clones and bundles have none.
    pub(super) fn knows(&self, resource: &str) -> bool {
        self.resources.contains(base_name(resource))
    }

    /// Returns how long an operation takes: as on this node before, or else as on the slowest other one.
    pub(super) fn get(&self, resource: &str, operation: &str, node: &str) -> Option<u64> {
        let key = (base_name(resource), operation);
        self.by_node.get(&(key, node)).or_else(|| self.anywhere.get(&key)).copied()
    }
}
