//! Which daemons continue the work of one whose node was fenced (STON-36).
//!
//! A succession is a daemon that has started afresh, and all that have continued after it. It is named by the run of the first one.
//!
//! A daemon may continue in a cluster that doesn't know of the fencing yet, and so keep an outdated `#node-unfenced`. The news may
//! come much later, from another partition or from a memo. By then the node may have started afresh and been unfenced. So the news
//! names the succession that was fenced, and not just the node.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// The successions of daemons, by the names of their nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Successions {
    /// The first run in the succession of the last daemon that has joined.
    first_runs: BTreeMap<String, String>,
    /// The first runs of those that were fenced, until the node joins again.
    fenced: BTreeMap<String, BTreeSet<String>>,
}

impl Successions {
    pub(super) fn is_empty(&self) -> bool {
        self.first_runs.is_empty() && self.fenced.is_empty()
    }

    /// The first run in the succession of a node's last daemon.
    #[must_use]
    pub fn first_run(&self, node: &str) -> Option<&str> {
        self.first_runs.get(node).map(String::as_str)
    }

    pub(super) fn note_fencing(&mut self, node: &str) {
        if let Some(first_run) = self.first_runs.get(node) {
            self.fenced.entry(node.to_owned()).or_default().insert(first_run.clone());
        }
    }

    /// Adds the fencing that another partition or a memo knows.
    pub(crate) fn add_fencing_of(&mut self, theirs: &Self) {
        for (node, first_runs) in &theirs.fenced {
            self.fenced.entry(node.clone()).or_default().extend(first_runs.iter().cloned());
        }
    }

    /// Notes a daemon that joins, and returns whether its succession was fenced. It then begins a new one, so that the same news
    /// from a further partition changes nothing.
    pub(super) fn note_join(&mut self, node: &str, run: &str, first_run: &str) -> bool {
        let was_fenced = self.fenced.remove(node).is_some_and(|fenced| fenced.contains(first_run));
        self.first_runs.insert(node.to_owned(), if was_fenced { run } else { first_run }.to_owned());
        was_fenced
    }
}
