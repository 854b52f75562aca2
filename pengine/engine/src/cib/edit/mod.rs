//! Edits a configuration: its sections, sets of name-value pairs, ids, and the constraints of moves and bans.

mod ids;
mod moves;
mod sets;
mod stickiness;
mod switch;

pub use ids::{Ids, OPTIONS_SET, is_id};
pub use moves::{Move, MoveKind, MoveLimits, add_move, moves, remove_moves};
pub use sets::{Sets, pairs_named};
pub use stickiness::{FIRST_STICKINESS, add_first_stickiness, has_chosen_stickiness, keep_first_stickiness};
pub use switch::{IS_MANAGED, Switch, TARGET_ROLE, keep_switches};

use super::{ElementId, ElementRef, Tree};

/// Returns a section of the configuration below the `cib` element, and adds it if it is missing. `configuration` is the configuration
/// itself.
pub fn section(tree: &mut Tree, root: ElementId, name: &str) -> ElementId {
    let configuration = child(tree, root, "configuration");
    if name == "configuration" { configuration } else { child(tree, configuration, name) }
}

fn child(tree: &mut Tree, parent: ElementId, name: &str) -> ElementId {
    let found = tree.get(parent).child(name).map(ElementRef::element_id);
    found.unwrap_or_else(|| tree.add_child(parent, name))
}

/// Whether elements with this name are resources.
#[must_use]
pub fn is_resource(name: &str) -> bool {
    matches!(name, "primitive" | "group" | "clone" | "master" | "bundle")
}

/// Removes the constraints and fencing levels that are about some nodes.
pub fn remove_mentions_of_nodes(cib: &mut super::EditableCib, is_gone: impl Fn(&str) -> bool) {
    let elements = ["constraints", "fencing-topology"]
        .into_iter()
        .filter_map(|name| cib.section(name))
        .flat_map(|section| section.children());
    let orphans = elements.filter(|element| element.attr("node").or(element.attr("target")).is_some_and(&is_gone));
    let orphans: Vec<ElementId> = orphans.map(|element| element.element_id()).collect();
    orphans.into_iter().for_each(|orphan| cib.tree_mut().remove(orphan));
}
