//! Finds a child by its id without going through all the others.

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::{ElementId, ElementRef, Tree};

/// The children of one element. Each search first adds those that were appended since the last one.
#[derive(Debug, Default)]
pub(super) struct ChildIndex {
    /// The first child with each id.
    by_id: FxHashMap<SmolStr, ElementId>,
    has_duplicates: bool,
    last: Option<ElementId>,
    /// The number of elements in the tree at the last search. Newer ones can't be in the index.
    elements: usize,
}

impl Tree {
    /// Returns the first child with this name and id.
    #[doc(hidden)]
    pub fn find_child(&mut self, parent: ElementId, name: &str, id: &str) -> Option<ElementId> {
        let mut index = self.child_indexes.remove(&parent).unwrap_or_default();
        let first_new = index.last.map_or(self.get(parent).data().first_child, |last| self.elements[last].next_sibling);
        for child in self.siblings_from(first_new) {
            index.last = Some(child.id);
            if let Some(id) = child.id() {
                index.has_duplicates |= *index.by_id.entry(id.into()).or_insert(child.id) != child.id;
            }
        }
        index.elements = self.elements.len();
        let first = index.by_id.get(id).copied();
        self.child_indexes.insert(parent, index);
        self.siblings_from(first).find(|child| child.name() == name && child.id() == Some(id)).map(ElementRef::element_id)
    }

    fn siblings_from(&self, first: Option<ElementId>) -> impl Iterator<Item = ElementRef<'_>> {
        std::iter::successors(first.map(|first| self.get(first)), |at| at.next_sibling())
    }

    /// Drops the index that has an element, if the attribute that changes is its id.
    pub(super) fn unindex_attribute(&mut self, child: ElementId, attribute: &str) {
        if attribute == "id"
            && let Some(parent) = self.elements[child].parent
            && self.child_indexes.get(&parent).is_some_and(|index| child.index() < index.elements)
        {
            self.child_indexes.remove(&parent);
        }
    }

    /// Takes an element out of its parent's index, before it leaves.
    pub(super) fn unindex_child(&mut self, child: ElementId, parent: ElementId) {
        let Some(mut index) = self.child_indexes.remove(&parent).filter(|index| !index.has_duplicates) else { return };
        if let Some(id) = self.get(child).id().filter(|&id| index.by_id.get(id) == Some(&child)) {
            index.by_id.remove(id);
        }
        if index.last == Some(child) {
            index.last = self.elements[child].previous_sibling;
        }
        self.child_indexes.insert(parent, index);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_index_finds_what_a_search_finds() {
        let mut tree = Tree::default();
        let root = tree.add_root("list");
        let mut seed = 1_u64;
        let mut random = |below: usize| {
            seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (seed >> 33) as usize % below
        };
        for _ in 0..20_000 {
            let children: Vec<_> = tree.get(root).children().map(ElementRef::element_id).collect();
            let (id, name) = (random(8).to_string(), ["a", "a", "b"][random(3)]);
            match (children.get(random(5)).copied(), random(12)) {
                (None, _) => drop(tree.add_child_with(root, name, &[("id", &id)])),
                (Some(child), 0) => tree.set(child, "id", &id),
                (Some(child), 1) => tree.unset(child, "id"),
                (Some(child), 2) => tree.move_before(child, children[0]),
                (Some(child), 3) => tree.move_to(child, root),
                (Some(child), 4) => tree.rename(child, name),
                (Some(child), 5 | 6) => tree.remove(child),
                _ => {
                    let expected = tree.get(root).children_named(name).find(|child| child.id() == Some(&id));
                    assert_eq!(expected.map(ElementRef::element_id), tree.find_child(root, name, &id));
                }
            }
        }
    }
}
