//! Keeps the ids that commands make apart from those that people have chosen.

use rustc_hash::{FxHashMap, FxHashSet};

use super::{Cib, configuration};
use crate::cib::edit::Ids;
use crate::cib::{ElementId, ElementRef};

/// The id of an element, unless that names another one or a node.
pub(super) fn own_id(element: ElementRef<'_>) -> Option<&str> {
    element.id().filter(|_| !matches!(element.name(), "node" | "resource_ref" | "obj_ref" | "role"))
}

/// What tells two elements with the same id apart, also in a copy of the document.
fn identity(element: ElementRef<'_>) -> (Option<&str>, &str, Option<&str>) {
    (element.id(), element.name(), element.parent().and_then(ElementRef::id))
}

impl Cib {
    /// Gives a free id to each element that a command has added with an id in use. Nothing refers to such an element yet.
    #[doc(hidden)]
    pub fn rename_new_duplicates(&mut self, before: &Self) {
        let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
        for id in configuration(self.root()).filter_map(own_id) {
            *counts.entry(id).or_default() += 1;
        }
        let is_duplicate =
            |element: &ElementRef<'_>| own_id(*element).and_then(|id| counts.get(id)).is_some_and(|&count| count > 1);
        if counts.values().all(|&count| count == 1) {
            return;
        }
        let old = FxHashSet::from_iter(configuration(before.root()).filter(is_duplicate).map(identity));
        let mut ids = Ids::from_iter(counts.keys().copied());
        let new = configuration(self.root()).filter(is_duplicate).filter(|&element| !old.contains(&identity(element)));
        let renamed: Vec<(ElementId, String)> =
            new.map(|element| (element.element_id(), ids.take(element.id().unwrap_or_default()))).collect();
        for (element, id) in renamed {
            self.tree_mut().set(element, "id", &id);
        }
    }
}
