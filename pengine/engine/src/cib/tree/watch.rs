//! Tells which elements have changed since a moment.

use std::sync::Arc;

use super::{ElementId, ElementRef, Tree};

/// A moment in the life of a tree.
#[derive(Debug, Clone, Default)]
pub struct Watch(Arc<()>);

/// A change of a tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    /// The element has another name or other attributes, or it got a child before its last one.
    Edited(ElementId),
    /// The element became the last child of its parent.
    Appended(ElementId),
    /// The element left its parent.
    Removed { element: ElementId, parent: ElementId },
}

impl Change {
    /// The element that shows where in the tree the change was made.
    pub fn place(self) -> ElementId {
        match self {
            Self::Edited(element) | Self::Appended(element) | Self::Removed { parent: element, .. } => element,
        }
    }
}

/// The changes since a moment.
#[derive(Debug, Clone)]
pub(super) struct Journal {
    since: Watch,
    /// The number of elements at that moment. Changes inside newer ones aren't listed.
    elements: usize,
    changes: Vec<Change>,
}

impl Tree {
    /// Records from now on which elements change. Copies of the tree continue the record.
    pub(crate) fn watch(&mut self) -> Watch {
        self.changed = vec![false; self.elements.len()];
        self.begin_journal()
    }

    fn begin_journal(&mut self) -> Watch {
        let watch = Watch::default();
        self.journal = Some(Journal { since: watch.clone(), elements: self.elements.len(), changes: Vec::new() });
        watch
    }

    /// Returns the changes since a moment, and sets that moment to now. Returns nothing unless it is the latest moment of this tree.
    pub(crate) fn take_changes(&mut self, since: &mut Watch) -> Option<Vec<Change>> {
        let journal = self.journal.take_if(|journal| Arc::ptr_eq(&journal.since.0, &since.0))?;
        *since = self.begin_journal();
        Some(journal.changes)
    }

    /// The same changes, without moving on.
    pub(crate) fn changes_since(&self, since: &Watch) -> Option<&[Change]> {
        Some(&self.journal.as_ref().filter(|journal| Arc::ptr_eq(&journal.since.0, &since.0))?.changes)
    }

    /// Records [`Change::Edited`].
    pub(super) fn mark_edited(&mut self, id: ElementId) {
        self.mark_changed(id, Change::Edited(id));
    }

    /// Records a change of an element or of its list of children.
    pub(super) fn mark_changed(&mut self, id: ElementId, change: Change) {
        self.unmark(id);
        self.unindex_state(id);
        let Some(journal) = &mut self.journal else { return };
        if id.index() < journal.elements && journal.changes.last() != Some(&change) {
            journal.changes.push(change);
        }
        let removed = if let Change::Removed { element, .. } = change { Some(element) } else { None };
        for id in [Some(id), self.elements[id].parent, removed].into_iter().flatten() {
            if let Some(changed) = self.changed.get_mut(id.index()) {
                *changed = true;
            }
        }
    }
}

impl Tree {
    /// The elements that are new, or that have changed or have a child that has, since [`Tree::watch`].
    pub(crate) fn touched(&self) -> impl Iterator<Item = ElementId> {
        const BLOCK: usize = 256;
        let blocks = self.changed.chunks(BLOCK).enumerate().filter(|(_, block)| **block != [false; BLOCK][..block.len()]);
        let old = blocks.flat_map(|(number, block)| (0..block.len()).filter(|&at| block[at]).map(move |at| number * BLOCK + at));
        old.chain(self.changed.len()..self.len()).map(ElementId::new)
    }

    /// Undoes all changes at the cost of their number, and returns the elements that had changed. This tree must be a copy of the original,
    /// which has not changed since its own [`Tree::watch`].
    pub(crate) fn roll_back_to(&mut self, original: &Self) -> Vec<ElementId> {
        let touched = Vec::from_iter(self.touched().filter(|&id| original.has(id)));
        for &id in &touched {
            self.unindex_state(id);
            self.child_indexes.remove(&id);
            self.changed[id.index()] = false;
            let attributes = original.elements[id].attributes.clone();
            let attributes = attributes.start as usize..attributes.end as usize;
            self.attributes[attributes.clone()].copy_from_slice(&original.attributes[attributes]);
            // The links between its children change with them.
            for element in std::iter::once(id).chain(original.get(id).children().map(ElementRef::element_id)) {
                self.elements[element] = original.elements[element].clone();
            }
        }
        self.child_indexes.retain(|&parent, _| original.has(parent));
        self.elements.truncate(original.len());
        self.attributes.truncate(original.attributes.len());
        self.large_attributes.truncate(original.large_attributes.len());
        self.text.truncate(original.text.len());
        self.last_values.clone_from(&original.last_values);
        self.comments.clone_from(&original.comments);
        self.journal.clone_from(&original.journal);
        touched
    }
}

impl ElementRef<'_> {
    /// Whether neither the element nor anything directly in it has changed since [`Tree::watch`].
    pub(crate) fn is_unchanged(self) -> bool {
        self.tree.changed.get(self.id.index()) == Some(&false)
    }
}
