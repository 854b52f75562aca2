//! Which daemons continue the work of one whose node was fenced (STON-36).
//!
//! A succession is a daemon that has started afresh, and all that have continued after it. It is named by the run of the first one.
//!
//! A daemon may continue in a cluster that doesn't know of the fencing yet, and so keep an outdated `#node-unfenced`. The news may
//! come much later, from another partition, a memo or a disk. By then the node may have started afresh and been unfenced. So the news
//! names the succession that was fenced, and not just the node.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// The successions of daemons, by the names of their nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Successions {
    /// The first run in the succession of the last daemon that has joined.
    first_runs: BTreeMap<String, String>,
    /// The first runs that others have known, until the node joins again. Any of them may still go on.
    reported: BTreeMap<String, BTreeSet<String>>,
    /// The first runs of those that were fenced, until the node joins with another succession.
    fenced: BTreeMap<String, BTreeSet<String>>,
}

impl Successions {
    pub(super) fn is_empty(&self) -> bool {
        self.first_runs.is_empty() && self.reported.is_empty() && self.fenced.is_empty()
    }

    /// The first run in the succession of a node's last daemon.
    #[must_use]
    pub fn first_run(&self, node: &str) -> Option<&str> {
        self.first_runs.get(node).map(String::as_str)
    }

    /// Whether the succession with this first run was fenced.
    #[must_use]
    pub fn was_fenced(&self, node: &str, first_run: &str) -> bool {
        self.fenced.get(node).is_some_and(|fenced| fenced.contains(first_run))
    }

    pub(super) fn note_fencing(&mut self, node: &str) {
        let reported = self.reported.remove(node).unwrap_or_default();
        for first_run in reported.into_iter().chain(self.first_runs.get(node).cloned()) {
            self.fenced.entry(node.to_owned()).or_default().insert(first_run);
        }
    }

    /// Notes a fencing that only a device has told of. The succession goes on under a new name, as after a join.
    pub(super) fn note_discovered_fencing(&mut self, node: &str) {
        if let Some(first_run) = self.first_runs.get(node).cloned() {
            self.note_fencing(node);
            self.note_join(node, &first_run);
        }
    }

    /// Adds what another partition, a memo or a disk knows.
    pub fn merge(&mut self, theirs: &Self) {
        for (node, first_run) in &theirs.first_runs {
            self.reported.entry(node.clone()).or_default().insert(first_run.clone());
        }
        for (ours, theirs) in [(&mut self.reported, &theirs.reported), (&mut self.fenced, &theirs.fenced)] {
            for (node, first_runs) in theirs {
                ours.entry(node.clone()).or_default().extend(first_runs.iter().cloned());
            }
        }
    }

    /// Notes a daemon that joins, and returns whether its succession was fenced. That then gets a new name, so that the same news
    /// from a further source changes nothing. The news stays for now, because the daemon may be lost before it learns the name.
    pub(super) fn note_join(&mut self, node: &str, first_run: &str) -> bool {
        let was_fenced = self.was_fenced(node, first_run);
        if !was_fenced {
            self.fenced.remove(node);
        }
        self.reported.remove(node);
        self.first_runs.insert(node.to_owned(), if was_fenced { format!("{first_run}+") } else { first_run.to_owned() });
        was_fenced
    }
}
