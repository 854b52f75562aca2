//! Makes a part of a tree equal to that of another tree, and keeps the elements that are equal already.

use rustc_hash::FxHashMap;

use super::{ElementId, ElementRef, Tree, index};

/// What happens to an element whose counterpart has the same name and id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::cib) enum Treatment {
    /// It stays, and its children are compared one by one.
    Descend,
    /// It stays with its attributes and its content.
    Keep,
    /// It is replaced as a whole if anything in it differs.
    Compare,
}

impl Tree {
    /// Makes an element equal to one of another tree. Returns how many elements it has copied.
    pub(in crate::cib) fn assimilate(
        &mut self,
        top: ElementId,
        source: ElementRef<'_>,
        treatment: impl Fn(ElementRef<'_>) -> Treatment,
    ) -> usize {
        let before = self.len();
        let mut open = vec![(top, source)];
        while let Some((parent, source)) = open.pop() {
            self.take_attributes(parent, source);
            self.take_comments(parent, source);
            let present: Vec<ElementId> = self.get(parent).children().map(ElementRef::element_id).collect();
            let mut passed = 0;
            for (child, counterpart) in source.children().zip(self.counterparts(&present, source)) {
                let treatment = treatment(child);
                let may_stay = |at: usize| treatment != Treatment::Compare || self.get(present[at]).is_same_as(child);
                let Some(at) = counterpart.filter(|&at| at >= passed && may_stay(at)) else {
                    self.insert_copy(parent, present.get(passed).copied(), child);
                    continue;
                };
                present[passed..at].iter().for_each(|&gone| self.remove(gone));
                passed = at + 1;
                match treatment {
                    Treatment::Descend => open.push((present[at], child)),
                    Treatment::Keep => self.take_comments(present[at], child),
                    Treatment::Compare => {}
                }
            }
            present[passed..].iter().for_each(|&gone| self.remove(gone));
        }
        self.len() - before
    }

    /// For each child of `source`, the place of the first element that has its name and id.
    fn counterparts(&self, present: &[ElementId], source: ElementRef<'_>) -> Vec<Option<usize>> {
        let elements = present.iter().map(|&id| self.get(id)).enumerate().rev();
        let places: FxHashMap<_, _> = elements.map(|(at, element)| ((element.name(), element.id()), at)).collect();
        source.children().map(|child| places.get(&(child.name(), child.id())).copied()).collect()
    }

    fn insert_copy(&mut self, parent: ElementId, next: Option<ElementId>, source: ElementRef<'_>) {
        let copy = self.add_copy(None, source);
        self.copy_comments_before(source, copy);
        match next {
            Some(next) => self.move_before(copy, next),
            None => self.link_last(parent, copy),
        }
    }

    fn take_attributes(&mut self, id: ElementId, source: ElementRef<'_>) {
        if self.get(id).attributes().eq(source.attributes()) {
            return;
        }
        self.mark_edited(id);
        let start = self.attributes.len();
        source.attributes().for_each(|(name, value)| self.push_attribute(name, value));
        self.elements[id].attributes = index(start)..index(self.attributes.len());
    }
}

impl ElementRef<'_> {
    /// Whether two elements would be written as the same text, with the comments before them.
    pub(crate) fn is_same_as(self, other: ElementRef<'_>) -> bool {
        let has_same_head = |(own, other): (ElementRef<'_>, ElementRef<'_>)| {
            let (links, other_links) = (own.data(), other.data());
            own.name() == other.name()
                && own.attributes_by_bytes().eq(other.attributes_by_bytes())
                && links.first_child.is_some() == other_links.first_child.is_some()
                && (own.id == self.id || links.next_sibling.is_some() == other_links.next_sibling.is_some())
                && own.comments_before().eq(other.comments_before())
                && own.comments_at_end().eq(other.comments_at_end())
        };
        self.descendants().zip(other.descendants()).all(has_same_head)
    }
}
