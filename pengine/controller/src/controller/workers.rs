//! The workers of a controller by their nodes, and which of them is due next.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize, Serializer};

use crate::worker::Host;

/// An event concerns few workers, so only those are asked for their deadlines again that were handed out for changes.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(from = "BTreeMap<String, Host>")]
pub(super) struct Workers {
    by_node: BTreeMap<String, Host>,
    /// The deadlines of the unchanged workers, in both directions.
    by_deadline: BTreeSet<(u64, String)>,
    deadlines: BTreeMap<String, u64>,
    changed: BTreeSet<String>,
}

impl From<BTreeMap<String, Host>> for Workers {
    fn from(by_node: BTreeMap<String, Host>) -> Self {
        Self { changed: by_node.keys().cloned().collect(), by_node, ..Self::default() }
    }
}

impl Serialize for Workers {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.by_node.serialize(serializer)
    }
}

impl Workers {
    pub fn by_node(&self) -> &BTreeMap<String, Host> {
        &self.by_node
    }

    pub fn get_mut(&mut self, node: &str) -> Option<&mut Host> {
        self.forget_deadline(node);
        self.by_node.get_mut(node)
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&String, &mut Host)> {
        *self = std::mem::take(&mut self.by_node).into();
        self.by_node.iter_mut()
    }

    pub fn insert(&mut self, node: &str, worker: Host) {
        self.forget_deadline(node);
        self.by_node.insert(node.to_owned(), worker);
    }

    pub fn remove(&mut self, node: &str) -> Option<Host> {
        self.forget_deadline(node);
        self.by_node.remove(node)
    }

    fn forget_deadline(&mut self, node: &str) {
        if let Some((node, due_ms)) = self.deadlines.remove_entry(node) {
            self.by_deadline.remove(&(due_ms, node));
        }
        if !self.changed.contains(node) {
            self.changed.insert(node.to_owned());
        }
    }

    /// Asks the changed workers for their deadlines.
    pub fn note_deadlines(&mut self) {
        for node in std::mem::take(&mut self.changed) {
            if let Some(due_ms) = self.by_node.get(&node).and_then(Host::deadline) {
                self.by_deadline.insert((due_ms, node.clone()));
                self.deadlines.insert(node, due_ms);
            }
        }
    }

    /// When the first one is due, in milliseconds.
    pub fn deadline(&self) -> Option<u64> {
        let of_changed = self.changed.iter().filter_map(|node| self.by_node.get(node)?.deadline());
        of_changed.chain(self.by_deadline.first().map(|&(due_ms, _)| due_ms)).min()
    }

    /// The nodes of those that are due.
    pub fn due(&mut self, now_ms: u64) -> BTreeSet<String> {
        self.note_deadlines();
        self.by_deadline.iter().take_while(|(due_ms, _)| *due_ms <= now_ms).map(|(_, node)| node.clone()).collect()
    }
}
