//! Lets a reader mark the elements that it has examined. An element loses its mark when it, or anything directly in it, changes.

use std::num::NonZeroU32;

use super::{ElementId, ElementRef, Tree};

/// What a reader has found out about an element.
pub(in crate::cib) type Mark = NonZeroU32;

#[derive(Debug, Clone, Default)]
pub(super) struct Marks {
    by_element: Vec<Option<Mark>>,
    /// The elements that have lost their marks since the reader last asked.
    lost: Vec<ElementId>,
}

impl Tree {
    pub(in crate::cib) fn set_mark(&mut self, id: ElementId, mark: Mark) {
        let marks = &mut self.marks.by_element;
        marks.resize(marks.len().max(id.index() + 1), None);
        marks[id.index()] = Some(mark);
    }

    pub(in crate::cib) fn has_lost_marks(&self) -> bool {
        !self.marks.lost.is_empty()
    }

    pub(in crate::cib) fn take_lost_marks(&mut self) -> Vec<ElementId> {
        std::mem::take(&mut self.marks.lost)
    }

    /// Takes the marks from a changed element and from its parent.
    pub(super) fn unmark(&mut self, id: ElementId) {
        if self.marks.by_element.is_empty() {
            return;
        }
        for id in [Some(id), self.elements[id].parent].into_iter().flatten() {
            if self.marks.by_element.get_mut(id.index()).and_then(Option::take).is_some() {
                self.marks.lost.push(id);
            }
        }
    }
}

impl ElementRef<'_> {
    pub(in crate::cib) fn mark(self) -> Option<Mark> {
        self.tree.marks.by_element.get(self.id.index()).copied().flatten()
    }
}
