//! Keeps the list of the primitives that may be active on a node (NODE-97).

use super::StatusSection;
use crate::cib::{ElementId, ElementRef};
use crate::read::history::matching::base_name;
use crate::read::status::inventory::{INVENTORY, inventory};

/// The cluster option with which an embedded controller waits for the inventory of each node that joins.
pub const PROBE_BY_INVENTORY: &str = "probe-by-inventory";

impl StatusSection<'_> {
    /// Records what a node that joins has listed. Without a list, everything is probed there.
    pub fn set_inventory(&mut self, state: ElementId, names: Option<&[String]>) {
        let known = self.tree.get(state).child("lrm").map(ElementRef::element_id);
        match (names, known) {
            (Some(names), _) => {
                let id = self.state_id(state);
                let lrm = known.unwrap_or_else(|| self.tree.add_child_with(state, "lrm", &[("id", &id)]));
                let names = Vec::from_iter(names.iter().map(|name| base_name(name)));
                self.tree.set(lrm, INVENTORY, &names.join(" "));
            }
            (None, Some(lrm)) => self.tree.unset(lrm, INVENTORY),
            (None, None) => {}
        }
    }

    /// Has a primitive probed on a node with an inventory as soon as it has no history there.
    pub fn add_to_inventory(&mut self, state: ElementId, primitive: &str) {
        let Some(mut names) = inventory(self.tree.get(state)).map(|names| Vec::from_iter(names.map(str::to_owned))) else {
            return;
        };
        if !names.iter().any(|name| name == base_name(primitive)) {
            names.push(primitive.to_owned());
            self.set_inventory(state, Some(&names));
        }
    }
}
