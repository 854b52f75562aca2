//! Copies some nodes and some components into a small CIB.

use crate::cib::{Cib, ElementId, ElementRef, Tree};
use crate::schedule::SECTIONS;

/// The other sections of the configuration that the scheduler reads, apart from the nodes.
pub(super) const SETTINGS: [&str; 3] = ["crm_config", "rsc_defaults", "op_defaults"];

/// What each excerpt with a node has of it.
#[derive(Debug, Clone, Default)]
pub(super) struct NodeParts {
    pub definition: Option<ElementId>,
    pub state: Option<ElementId>,
    /// The place of that state among the others. The scheduler reads the histories in this order.
    pub position: usize,
    /// The transient attributes that are about no resource.
    pub attributes: Vec<ElementId>,
}

/// `pieces` are resources, constraints and tags. `records` are histories and transient attributes, each with the state that has it.
pub(super) fn copy(cib: &Cib, nodes: &[&NodeParts], pieces: &[ElementId], records: &[(ElementId, ElementId)]) -> Cib {
    let mut tree = Tree::with_names_of(cib.root().tree());
    let root = tree.copy_one_with_same_names(None, cib.root());
    let configuration = tree.add_child(root, "configuration");
    for section in cib.root().children_named("configuration").flat_map(ElementRef::children) {
        if SETTINGS.contains(&section.name()) {
            tree.add_copy_with_same_names(configuration, section);
        } else if section.name() == "nodes" {
            let copy = tree.copy_one_with_same_names(Some(configuration), section);
            for definition in nodes.iter().filter_map(|node| node.definition) {
                tree.add_copy_with_same_names(copy, cib.element(definition));
            }
        } else if SECTIONS.contains(&section.name()) {
            let copy = tree.copy_one_with_same_names(Some(configuration), section);
            let is_inside = |piece: &ElementRef<'_>| piece.parent().map(ElementRef::element_id) == Some(section.element_id());
            for piece in pieces.iter().map(|&piece| cib.element(piece)).filter(is_inside) {
                tree.add_copy_with_same_names(copy, piece);
            }
        }
    }
    if let Some(status) = cib.section("status") {
        let copy = tree.copy_one_with_same_names(Some(root), status);
        let mut nodes = nodes.to_vec();
        nodes.sort_by_key(|node| node.position);
        for node in nodes {
            copy_state(cib, node, records, &mut tree, copy);
        }
    }
    Cib::of_tree(tree, root).with_given_time_of(cib)
}

/// The records must be sorted by their states.
fn copy_state(cib: &Cib, node: &NodeParts, records: &[(ElementId, ElementId)], tree: &mut Tree, status: ElementId) {
    let Some(state) = node.state else { return };
    let own = records[records.partition_point(|&(other, _)| other < state)..].iter().take_while(|&&(other, _)| other == state);
    let elements = || node.attributes.iter().copied().chain(own.clone().map(|&(_, record)| record)).map(|id| cib.element(id));
    let copy = tree.copy_one_with_same_names(Some(status), cib.element(state));
    for part in cib.element(state).children() {
        let part_copy = tree.copy_one_with_same_names(Some(copy), part);
        for list in part.children() {
            let list_copy = tree.copy_one_with_same_names(Some(part_copy), list);
            for element in elements().filter(|element| element.parent().map(ElementRef::element_id) == Some(list.element_id())) {
                tree.add_copy_with_same_names(list_copy, element);
            }
        }
    }
}
