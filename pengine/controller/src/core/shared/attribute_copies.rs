//! What the memos of crashed daemons say about the attributes of each node (NODE-51).
//!
//! If no daemon survives, each node continues with its own memo. But the daemon that has crashed last may know of later changes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// How far a node has followed the decisions of its cluster.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Progress {
    pub term: u64,
    /// The position within that term.
    pub position: u64,
}

/// The newest values of a node's transient attributes, as one daemon knew them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AttributeCopy {
    /// The [series](super::ReportCount::series) of the node or its host. The values end with it.
    pub(crate) series: String,
    pub(crate) progress: Progress,
    pub(crate) values: BTreeMap<String, String>,
}

/// Both maps are by the names of nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AttributeCopies {
    /// The copies that have gone into the states.
    used: BTreeMap<String, AttributeCopy>,
    offered: BTreeMap<String, AttributeCopy>,
}

impl AttributeCopies {
    pub(super) fn is_empty(&self) -> bool {
        self.used.is_empty() && self.offered.is_empty()
    }

    pub(crate) fn note_use(&mut self, node: &str, copy: &AttributeCopy) {
        self.used.insert(node.to_owned(), copy.clone());
    }

    pub(crate) fn offer(&mut self, node: &str, copy: &AttributeCopy) {
        if self.offered.get(node).is_none_or(|known| known.progress < copy.progress) {
            self.offered.insert(node.to_owned(), copy.clone());
        }
    }

    pub(crate) fn offers(&self) -> impl Iterator<Item = (&String, &AttributeCopy)> {
        self.offered.iter()
    }

    /// The copy that a node has continued with, and a newer one.
    pub(crate) fn update_of(&self, node: &str) -> Option<(&AttributeCopy, &AttributeCopy)> {
        let copies = self.used.get(node).zip(self.offered.get(node));
        copies.filter(|(used, offered)| used.series == offered.series && used.progress < offered.progress)
    }

    pub(super) fn accept_offer(&mut self, node: &str) {
        self.used.extend(self.offered.remove_entry(node));
    }

    pub(super) fn drop_node(&mut self, node: &str) {
        self.used.remove(node);
        self.offered.remove(node);
    }
}
