//! Keeps a node that joins waiting until it has listed what may be active on it (NODE-97).
//!
//! Meanwhile the core takes it for offline, so it holds up nothing. What an inventory leaves out counts only for the join that it
//! follows, because later the controller may have started something there.

use std::collections::BTreeMap;

use pengine::cib::storable::is_unprintable;
use serde::{Deserialize, Serialize};

use crate::core::Membership;

/// The nodes that the caller has reported, and that the core doesn't have yet.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Arrivals(BTreeMap<String, Arrival>);

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Arrival {
    /// When it joins, in milliseconds. None once that time has come.
    due_ms: Option<u64>,
    inventory: Option<Vec<String>>,
}

impl Arrivals {
    /// Forgets the nodes that have left again.
    pub fn keep_members(&mut self, membership: &Membership) {
        self.0.retain(|node, _| membership.has(node));
    }

    /// Lets a node wait until this moment at most, unless it waits already.
    pub fn add(&mut self, node: &str, due_ms: u64) {
        self.0.entry(node.to_owned()).or_insert(Arrival { due_ms: Some(due_ms), inventory: None });
    }

    /// Takes the inventory of a node that waits. It joins with the next poll, so that many nodes make one change of the members.
    /// Returns the names if the node has joined already.
    pub fn note_inventory(&mut self, node: &str, mut names: Vec<String>, now_ms: u64) -> Option<Vec<String>> {
        // No resource can have such a name.
        names.retain(|name| !name.contains(|letter: char| letter.is_whitespace() || is_unprintable(letter)));
        let Some(arrival) = self.0.get_mut(node) else { return Some(names) };
        arrival.inventory.get_or_insert_default().extend(names);
        arrival.due_ms = arrival.due_ms.map(|due_ms| due_ms.min(now_ms));
        None
    }

    pub fn deadline(&self) -> Option<u64> {
        self.0.values().filter_map(|arrival| arrival.due_ms).min()
    }

    /// Ends the waits that are over. Returns whether there were any.
    pub fn release(&mut self, now_ms: u64) -> bool {
        let mut has_any = false;
        for arrival in self.0.values_mut() {
            has_any |= arrival.due_ms.take_if(|due_ms| *due_ms <= now_ms).is_some();
        }
        has_any
    }

    pub fn is_waiting(&self, node: &str) -> bool {
        self.0.get(node).is_some_and(|arrival| arrival.due_ms.is_some())
    }

    /// The inventory of a node that joins now.
    pub fn take(&mut self, node: &str) -> Option<Vec<String>> {
        self.0.remove(node)?.inventory
    }
}
