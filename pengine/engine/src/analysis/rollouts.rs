//! The replicas that a rollout has yet to restart. A configuration can carry them to a controller that begins without a state, because
//! no probe tells which parameters a process has (NODE-93).

use std::collections::BTreeSet;

use super::record::entry_with_parameters;
use crate::cib::{Cib, ElementRef};
use crate::model::{MIN_AVAILABLE, Settings};
use crate::read::history::digests::{DigestComparison, compare_digests};
use crate::read::history::entry::HistoryEntry;
use crate::schedule::Snapshot;

/// The attribute of `status` that lists them as `PRIMITIVE@NODE`.
const OUTDATED_REPLICAS: &str = "pengine-outdated-replicas";

/// The ids of primitives, each with the name of a node.
pub type Replicas = BTreeSet<(String, String)>;

impl Cib {
    /// The replicas of clones with a minimum that run with old parameters, or wait for a restart.
    #[doc(hidden)]
    #[must_use]
    pub fn outdated_replicas(&self, settings: &Settings) -> Replicas {
        let mut pairs = self.root().children_named("configuration").flat_map(ElementRef::descendants);
        if !pairs.any(|pair| pair.attr("name") == Some(MIN_AVAILABLE)) {
            return Replicas::new();
        }
        let (mut run, mut found) = (Snapshot::read(self, settings).run, Replicas::new());
        for leaf in run.cluster.resources.ids() {
            let &[node] = &run[leaf].active_on[..] else { continue };
            let history = run.history_on(leaf, node).filter(|_| run.cluster.replica_rules(leaf).min_available > 0);
            let Some(entry) = history.and_then(entry_with_parameters).filter(|_| !run[leaf].start_pending) else { continue };
            if compare_digests(&mut run, leaf, node, &HistoryEntry::read(entry)) != DigestComparison::Match {
                found.insert((run[leaf].xml_id.clone(), run[node].name.clone()));
            }
        }
        found
    }

    /// Lists such replicas in a document.
    #[cfg(feature = "configure")]
    pub(crate) fn list_outdated_replicas(&mut self, replicas: &Replicas) {
        let Some(status) = self.root().child("status").map(ElementRef::element_id).filter(|_| !replicas.is_empty()) else {
            return;
        };
        let words = Vec::from_iter(replicas.iter().map(|(primitive, node)| format!("{primitive}@{node}")));
        self.tree_mut().set(status, OUTDATED_REPLICAS, &words.join(" "));
    }

    /// Those that are listed.
    #[doc(hidden)]
    #[must_use]
    pub fn listed_outdated_replicas(&self) -> Replicas {
        let words = self.root().child("status").and_then(|status| status.attr(OUTDATED_REPLICAS)).unwrap_or_default().split(' ');
        words.filter_map(|word| word.split_once('@')).map(|(primitive, node)| (primitive.to_owned(), node.to_owned())).collect()
    }
}
