//! A CIB with only some components of a cluster.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use super::components::ComponentSet;
use super::pieces::is_list;
use crate::cib::{Cib, ElementId, ElementRef, Tree};
use crate::model::{ASSIGNED, CapacityTrace, LoadTrace, Loads, OtherUsers, Precautions, Settings};
use crate::schedule::{Snapshot, read_configuration};

/// Some components of a cluster.
#[derive(Debug)]
pub(crate) struct Excerpt {
    /// The document without the other components.
    pub cib: Cib,
    pub surroundings: Surroundings,
}

/// The place of an excerpt in its cluster.
#[derive(Debug)]
pub(crate) struct Surroundings {
    /// The components of the excerpt.
    pub(super) components: ComponentSet,
    /// The numbers of their turns, sorted.
    pub(super) turns: Vec<usize>,
    /// What the other components add before each of these turns, and after the last one.
    pub(super) other_loads: Vec<Loads>,
    /// What they leave of the capacities, if these count.
    pub(super) other_users: Option<OtherUsers>,
    pub(super) fencing_device_exists: bool,
}

impl Surroundings {
    /// Reads the excerpt's CIB. Its status section may have changed.
    pub fn read<'c>(&self, cib: &'c Cib, settings: &'c Settings) -> Snapshot<'c> {
        let mut run = read_configuration(cib, settings, Precautions::default());
        run.cluster.fencing_device_exists = self.fencing_device_exists;
        run.load_trace = Some(LoadTrace::beside(self.other_loads.clone()));
        run.capacity_trace = self.other_users.clone().map(CapacityTrace::beside);
        Snapshot::read_status(run)
    }
}

impl Cib {
    /// The names and ids of the nodes where some primitives are not known to be stopped, in lower case.
    #[doc(hidden)]
    #[must_use]
    pub fn nodes_that_may_have(&self, primitives: &BTreeSet<&str>) -> BTreeSet<String> {
        let mut names = Vec::new();
        for history in self.histories_of(primitives).into_iter().filter(|&history| self.quiet_kind(history).is_none()) {
            names.extend(history.ancestry().nth(3).into_iter().flat_map(|state| [state.id(), state.attr("uname")]));
            names.extend(history.children().flat_map(|entry| [entry.attr("migrate_source"), entry.attr("migrate_target")]));
        }
        names.into_iter().flatten().map(str::to_ascii_lowercase).collect()
    }

    /// A copy without constraints that has only some resources and templates, with the histories and assignments of those resources. All
    /// parts of a group or clone must be named. It has all nodes, or only those with some names or ids in lower case.
    #[doc(hidden)]
    #[must_use]
    pub fn with_only(&self, definitions: &[ElementId], resources: &BTreeSet<&str>, nodes: Option<&BTreeSet<String>>) -> Self {
        let is_kept = |element: ElementRef<'_>| match (nodes, element.name()) {
            (Some(nodes), "node" | "node_state") => {
                let mut names = [element.id(), element.attr("uname")].into_iter().flatten();
                names.any(|name| nodes.iter().any(|node| node.eq_ignore_ascii_case(name)))
            }
            _ => true,
        };
        let definitions = definitions.iter().map(|&top| self.element(top));
        let states = self.root().children_named("status").flat_map(ElementRef::children).filter(|&state| is_kept(state));
        let sets = states.flat_map(|state| state.children_named("transient_attributes")).flat_map(ElementRef::children);
        let is_of_other = |pair: &ElementRef<'_>| {
            pair.attr("name").and_then(|name| name.strip_prefix(ASSIGNED)).is_some_and(|primitive| !resources.contains(primitive))
        };
        let attributes = sets.flat_map(ElementRef::children).filter(|pair| !is_of_other(pair));
        let pieces = definitions.chain(attributes).chain(self.histories_of(resources));
        copy_with(self, pieces.map(ElementRef::element_id), is_kept)
    }
}

/// Copies a CIB, but of its pieces only these, and of its other elements only those that are kept.
pub(super) fn copy_with(cib: &Cib, pieces: impl Iterator<Item = ElementId>, is_kept: impl Fn(ElementRef<'_>) -> bool) -> Cib {
    let mut tree = Tree::default();
    let root = tree.copy_one(None, cib.root());
    let mut lists = FxHashMap::default();
    let mut open = vec![(cib.root(), root)];
    while let Some((original, copy)) = open.pop() {
        if is_list(original) {
            lists.insert(original.element_id(), copy);
        } else {
            open.extend(
                original.children().filter(|&child| is_kept(child)).map(|child| (child, tree.copy_one(Some(copy), child))),
            );
        }
    }
    for piece in pieces.map(|piece| cib.element(piece)) {
        if let Some(&list) = piece.parent().map(ElementRef::element_id).and_then(|list| lists.get(&list)) {
            tree.add_copy(Some(list), piece);
        }
    }
    Cib::of_tree(tree, root).with_given_time_of(cib)
}
