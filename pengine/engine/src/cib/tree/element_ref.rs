//! The methods of [`ElementRef`], which read elements.

use super::attribute::Attribute;
use super::names::NameId;
use super::{Element, ElementId, ElementRef, NO_ELEMENT, Tree};

impl std::fmt::Debug for ElementRef<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "<{} id={:?}>", self.name(), self.attr("id"))
    }
}

impl<'t> ElementRef<'t> {
    /// Returns the id of the element in its tree.
    #[must_use]
    pub fn element_id(self) -> ElementId {
        self.id
    }

    /// Returns the tree of the element.
    #[must_use]
    pub fn tree(self) -> &'t Tree {
        self.tree
    }

    #[inline]
    pub(super) fn data(self) -> &'t Element {
        self.tree.elements.get(self.id).unwrap_or(&NO_ELEMENT)
    }

    pub(super) fn list(self) -> &'t [Attribute] {
        let range = &self.data().attributes;
        self.tree.attributes.get(range.start as usize..range.end as usize).unwrap_or_default()
    }

    /// Returns the name of the element.
    #[must_use]
    #[inline]
    pub fn name(self) -> &'t str {
        self.tree.names.read(self.data().name)
    }

    /// Returns the value of an attribute. An empty value is a value too (CIB-4).
    #[must_use]
    // Most names are constants. Inlined, their place in the table is one too, and they are compared without a call.
    #[inline(always)]
    pub fn attr(self, name: &str) -> Option<&'t str> {
        self.value_of(self.tree.names.find(name)?)
    }

    fn value_of(self, name: NameId) -> Option<&'t str> {
        let attribute = self.tree.attribute_named(self.list(), name)?;
        Some(self.tree.read(&self.tree.parts(attribute).1))
    }

    /// Returns the `id` attribute unless it is missing or empty.
    #[must_use]
    pub fn id(self) -> Option<&'t str> {
        self.attr("id").filter(|id| !id.is_empty())
    }

    /// Returns all attributes in document order.
    pub fn attributes(self) -> impl Iterator<Item = (&'t str, &'t str)> {
        self.list().iter().map(move |&attribute| {
            let (name, value) = self.tree.parts(attribute);
            (self.tree.names.read(name), self.tree.read(&value))
        })
    }

    /// The same with the names as bytes. These need no test for the borders of characters, which counts in large histories.
    pub(crate) fn attributes_by_bytes(self) -> impl Iterator<Item = (&'t [u8], &'t str)> {
        self.list().iter().map(move |&attribute| {
            let (name, value) = self.tree.parts(attribute);
            (self.tree.names.bytes(name), self.tree.read(&value))
        })
    }

    /// Returns the parent element.
    #[must_use]
    pub fn parent(self) -> Option<ElementRef<'t>> {
        self.data().parent.map(|id| self.tree.get(id))
    }

    /// Returns this element, its parent, and so on.
    pub(crate) fn ancestry(self) -> impl Iterator<Item = ElementRef<'t>> {
        std::iter::successors(Some(self), |at| at.parent())
    }

    /// Returns the child elements in document order.
    pub fn children(self) -> impl Iterator<Item = ElementRef<'t>> {
        let first = self.data().first_child;
        std::iter::successors(first, move |&at| self.tree.elements[at].next_sibling).map(move |id| self.tree.get(id))
    }

    /// Returns the child elements with this name in document order.
    pub fn children_named(self, name: &str) -> impl Iterator<Item = ElementRef<'t>> {
        let name = self.tree.names.find(name);
        self.children().filter(move |child| Some(child.data().name) == name)
    }

    /// Returns the first child element with this name.
    #[must_use]
    pub fn child(self, name: &str) -> Option<ElementRef<'t>> {
        self.children_named(name).next()
    }

    /// Returns the next element with the same parent.
    #[must_use]
    pub fn next_sibling(self) -> Option<ElementRef<'t>> {
        self.data().next_sibling.map(|id| self.tree.get(id))
    }

    /// The element before it in the same parent.
    pub(crate) fn previous_sibling(self) -> Option<ElementRef<'t>> {
        self.data().previous_sibling.map(|id| self.tree.get(id))
    }

    /// Returns this element and all elements below it in document order.
    pub fn descendants(self) -> impl Iterator<Item = ElementRef<'t>> {
        std::iter::successors(Some(self), move |at| at.next_below(self.id))
    }

    /// Returns the next element in document order, if it is below `top`.
    #[inline]
    fn next_below(self, top: ElementId) -> Option<ElementRef<'t>> {
        let mut next = self.data().first_child;
        let mut at = self.id;
        while next.is_none() && at != top {
            next = self.tree.elements[at].next_sibling;
            at = self.tree.elements[at].parent?;
        }
        next.map(|id| self.tree.get(id))
    }

    /// Returns the byte offset of the element in the parsed text, or `None` for an added element.
    #[must_use]
    pub fn position(self) -> Option<usize> {
        let at = self.data().position;
        (at != u32::MAX).then_some(at as usize)
    }

    /// Returns the parsed text before the element.
    pub(in crate::cib) fn text_before(self) -> &'t str {
        self.position().and_then(|at| self.tree.text.get(..at)).unwrap_or_default()
    }
}
