//! Converts a parsed document to a [`Tree`].

use std::ops::Range;

use super::comments::CommentPlace;
use super::{ElementId, Span, Tree, index};
use crate::cib::storable::check_name;

impl Tree {
    /// Copies the elements of a parsed document, and returns the tree with its root. The tree is complete only when it has the text of the
    /// document: call [`Tree::adopt_text`].
    pub(in crate::cib) fn from_document(document: &roxmltree::Document<'_>) -> (Self, ElementId) {
        let text = document.input_text();
        let mut tree = Self::default();
        // Estimates for a typical CIB. Reserved memory that stays unused costs nothing.
        tree.elements.reserve(text.len() / 120);
        tree.attributes.reserve(text.len() / 24);
        let mut copier = Copier { tree, text, escaped: String::new() };
        let source = document.root_element();
        let root = copier.copy(source, None);
        let mut open = vec![(source.first_element_child(), root)];
        while let Some((next, parent)) = open.pop() {
            let Some(node) = next else { continue };
            open.push((node.next_sibling_element(), parent));
            let id = copier.copy(node, Some(parent));
            open.push((node.first_element_child(), id));
        }
        if text.contains("<!--") {
            copier.copy_comments(document);
        }
        let Copier { mut tree, escaped, .. } = copier;
        tree.text = escaped;
        (tree, root)
    }

    /// Puts the text of the document at the start of the buffer, before the values that contained escapes.
    pub(in crate::cib) fn adopt_text(&mut self, mut text: String) {
        text.push_str(&self.text);
        self.text = text;
    }
}

/// Copies the elements of a document to a tree.
struct Copier<'d> {
    tree: Tree,
    /// The text of the document.
    text: &'d str,
    /// Values that contained escapes. In the buffer, they follow the text of the document.
    escaped: String,
}

impl Copier<'_> {
    fn copy(&mut self, node: roxmltree::Node<'_, '_>, parent: Option<ElementId>) -> ElementId {
        let name = self.tree.names.store(node.tag_name().name());
        let id = self.tree.new_element(name, parent);
        self.tree.elements[id].position = index(node.range().start);
        let start = self.tree.attributes.len();
        for attribute in node.attributes() {
            // The tree has no prefixes. Without them, `a:id` beside `id` would be written as the same attribute twice.
            let is_ambiguous = || node.attributes().filter(|other| other.name() == attribute.name()).nth(1).is_some();
            if attribute.namespace().is_some() && (check_name(attribute.name()).is_err() || is_ambiguous()) {
                continue;
            }
            let (name, value) = (self.tree.names.store(attribute.name()), self.span(attribute.value()));
            let attribute = self.tree.new_attribute(name, value);
            self.tree.attributes.push(attribute);
        }
        self.tree.elements[id].attributes = index(start)..index(self.tree.attributes.len());
        id
    }

    /// Copies the comments. The elements are complete, and their ids count them in document order.
    fn copy_comments(&mut self, document: &roxmltree::Document<'_>) {
        let mut elements = 0;
        // The elements around the current node, with their ends.
        let mut around: Vec<(usize, ElementId)> = Vec::new();
        for node in document.descendants().filter(|node| node.is_element() || node.is_comment()) {
            let Range { start, end } = node.range();
            while around.last().is_some_and(|&(end, _)| end <= start) {
                around.pop();
            }
            if node.is_element() {
                around.push((end, ElementId::new(elements)));
                elements += 1;
                continue;
            }
            let text = self.span(node.text().unwrap_or_default());
            let parent = around.last().map(|&(_, id)| id);
            let next = (elements < self.tree.elements.len()).then(|| ElementId::new(elements));
            let next = next.filter(|&next| self.tree.elements[next].parent == parent);
            let place = match (next, parent) {
                (Some(next), _) => CommentPlace::Before(next),
                (None, Some(parent)) => CommentPlace::AtEndOf(parent),
                // A comment behind the root moves before it.
                (None, None) => CommentPlace::Before(ElementId::new(0)),
            };
            self.tree.put_comment(place, text);
        }
    }

    /// Returns the position of a text in the future buffer: in the document, or behind it if it contained escapes.
    fn span(&mut self, text: &str) -> Span {
        let start = (text.as_ptr() as usize).wrapping_sub(self.text.as_ptr() as usize);
        if start.checked_add(text.len()).is_some_and(|end| end <= self.text.len()) {
            return index(start)..index(start + text.len());
        }
        let start = self.text.len() + self.escaped.len();
        self.escaped.push_str(text);
        index(start)..index(start + text.len())
    }
}
