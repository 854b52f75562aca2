//! An XML tree that can be changed in place. The elements are in an arena, and all values in one buffer.
//!
//! The tree has no text nodes, because they have no meaning in a CIB (CIB-2). Comments are kept for people. The buffer begins with the text
//! of the document. So parsing copies only values that contain escapes.

mod assimilate;
mod attribute;
mod child_index;
mod comments;
mod element_ref;
mod from_document;
mod marks;
mod names;
mod ordinary;
mod state_index;
mod watch;

use std::ops::Range;

pub(in crate::cib) use assimilate::Treatment;
use attribute::Attribute;
use child_index::ChildIndex;
use comments::CommentPlace;
pub(in crate::cib) use marks::Mark;
use marks::Marks;
use names::{NameId, Names};
use rustc_hash::FxHashMap;
use state_index::StateIndex;
use watch::Journal;
pub(crate) use watch::{Change, Watch};

use crate::base::arena::{Arena, Id};
use crate::base::passes;

/// The id of an element in its [`Tree`].
pub type ElementId = Id<Element>;

/// The position of a text in the buffer of the tree.
type Span = Range<u32>;

/// An element of a [`Tree`]. Use [`ElementRef`] to read it.
#[derive(Debug, Clone)]
pub struct Element {
    name: NameId,
    attributes: Range<u32>,
    parent: Option<ElementId>,
    first_child: Option<ElementId>,
    last_child: Option<ElementId>,
    previous_sibling: Option<ElementId>,
    next_sibling: Option<ElementId>,
    /// Where the element begins in the parsed text; `u32::MAX` for an added element.
    position: u32,
}

/// What an id stands for that is beyond the elements of a tree.
static NO_ELEMENT: Element = Element {
    name: NameId::NONE,
    attributes: 0..0,
    parent: None,
    first_child: None,
    last_child: None,
    previous_sibling: None,
    next_sibling: None,
    position: u32::MAX,
};

/// An owned XML tree. An id is valid only for its own tree and the clones of that. No method panics for another one.
#[derive(Debug, Default)]
pub struct Tree {
    /// The buffer with all values and comments.
    text: String,
    names: Names,
    elements: Arena<Element>,
    attributes: Vec<Attribute>,
    /// The attributes with a long value, and those that come after 65,535 other names.
    large_attributes: Vec<(NameId, Span)>,
    /// For each name, the last value that an added attribute has got. Histories repeat most values, which then share their text.
    last_values: Vec<Span>,
    comments: FxHashMap<CommentPlace, Vec<Span>>,
    /// Whether each element, or something directly in it, has changed since [`Tree::watch`]. Empty if nobody wants to know.
    changed: Vec<bool>,
    journal: Option<Journal>,
    marks: Marks,
    /// The indexes that searches have built, by parent. A copy of the tree builds its own.
    child_indexes: FxHashMap<ElementId, ChildIndex>,
    state_index: StateIndex,
}

impl Clone for Tree {
    fn clone(&self) -> Self {
        // Most copies are changed next, and must not move for their first new element.
        let room = |length: usize| length + length / 16;
        let mut copy = Self::default();
        copy.text.reserve(room(self.text.len()));
        copy.elements.reserve(room(self.elements.len()));
        copy.attributes.reserve(room(self.attributes.len()));
        copy.clone_from(self);
        copy
    }

    /// Copies a tree into the memory of this one. That is much faster than new memory.
    fn clone_from(&mut self, source: &Self) {
        let Self {
            text,
            names,
            elements,
            attributes,
            large_attributes,
            last_values,
            comments,
            changed,
            journal,
            marks,
            child_indexes: _,
            state_index: _,
        } = source;
        self.text.clone_from(text);
        self.names.clone_from(names);
        self.elements.clone_from(elements);
        self.attributes.clone_from(attributes);
        self.large_attributes.clone_from(large_attributes);
        self.last_values.clone_from(last_values);
        self.comments.clone_from(comments);
        self.changed.clone_from(changed);
        self.journal.clone_from(journal);
        self.marks.clone_from(marks);
        self.child_indexes.clear();
        self.state_index = StateIndex::default();
    }
}

/// A reference to an element and its tree. It is cheap to copy.
#[derive(Clone, Copy)]
pub struct ElementRef<'t> {
    tree: &'t Tree,
    id: ElementId,
}

impl Tree {
    /// Adds a text to the buffer.
    fn store(&mut self, text: &str) -> Span {
        let start = self.text.len();
        self.text.push_str(text);
        index(start)..index(self.text.len())
    }

    /// Adds an attribute behind all others.
    fn push_attribute(&mut self, name: &str, value: &str) {
        let name = self.names.store(name);
        self.push_known_attribute(name, value);
    }

    fn push_known_attribute(&mut self, name: NameId, value: &str) {
        if self.last_values.len() <= name.index() {
            self.last_values.resize(name.index() + 1, 0..0);
        }
        if self.read(&self.last_values[name.index()]) != value {
            self.last_values[name.index()] = self.store(value);
        }
        let attribute = self.new_attribute(name, self.last_values[name.index()].clone());
        self.attributes.push(attribute);
    }

    /// Returns a text in the buffer.
    fn read(&self, span: &Span) -> &str {
        self.text.get(span.start as usize..span.end as usize).unwrap_or_default()
    }

    fn new_element(&mut self, name: NameId, parent: Option<ElementId>) -> ElementId {
        let id = self.elements.alloc(Element { name, ..NO_ELEMENT.clone() });
        if let Some(parent) = parent.filter(|parent| parent.index() < id.index()) {
            self.append(parent, id);
        }
        id
    }

    fn append(&mut self, parent: ElementId, child: ElementId) {
        if !self.comments.is_empty() {
            self.keep_comments_before(child, parent);
        }
        self.link_last(parent, child);
    }

    fn link_last(&mut self, parent: ElementId, child: ElementId) {
        self.mark_changed(parent, Change::Appended(child));
        let last = self.elements[parent].last_child.replace(child);
        match last {
            Some(last) => self.elements[last].next_sibling = Some(child),
            None => self.elements[parent].first_child = Some(child),
        }
        self.elements[child].previous_sibling = last;
        self.elements[child].parent = Some(parent);
    }

    /// The number of elements that were ever added.
    pub(crate) fn len(&self) -> usize {
        self.elements.len()
    }

    /// Whether an id can be one of this tree.
    fn has(&self, id: ElementId) -> bool {
        id.index() < self.elements.len()
    }

    /// Whether both ids are of this tree, and the first element can move to the place of the second without getting into itself.
    fn can_move(&self, id: ElementId, place: ElementId) -> bool {
        self.has(id) && self.has(place) && self.get(place).ancestry().all(|above| above.id != id)
    }

    /// Returns the element with this id. An id of another tree gives an unrelated element, or one without name and content.
    #[must_use]
    pub fn get(&self, id: ElementId) -> ElementRef<'_> {
        ElementRef { tree: self, id }
    }

    /// Adds an element without parent.
    pub fn add_root(&mut self, name: &str) -> ElementId {
        let name = self.names.store(name);
        self.new_element(name, None)
    }

    /// Adds an element behind the last child of `parent`.
    pub fn add_child(&mut self, parent: ElementId, name: &str) -> ElementId {
        let name = self.names.store(name);
        self.new_element(name, Some(parent))
    }

    /// Adds an element with attributes behind the last child of `parent`.
    pub fn add_child_with(&mut self, parent: ElementId, name: &str, attributes: &[(&str, &str)]) -> ElementId {
        let id = self.add_child(parent, name);
        for (name, value) in attributes {
            self.set(id, name, value);
        }
        id
    }

    /// Like [`Tree::add_child_with`], but faster. Each attribute name may occur only once.
    pub fn add_child_new<'v>(
        &mut self,
        parent: ElementId,
        name: &str,
        attributes: impl Iterator<Item = (&'v str, &'v str)>,
    ) -> ElementId {
        let id = self.add_child(parent, name);
        let start = self.attributes.len();
        for (name, value) in attributes {
            self.push_attribute(name, value);
        }
        self.elements[id].attributes = index(start)..index(self.attributes.len());
        id
    }

    /// Moves an element with its content behind the last child of `parent`.
    pub fn move_to(&mut self, id: ElementId, parent: ElementId) {
        if self.can_move(id, parent) {
            self.remove(id);
            self.append(parent, id);
        }
    }

    /// Moves an element with its content to the place before `next`.
    pub fn move_before(&mut self, id: ElementId, next: ElementId) {
        let Some(parent) = self.get(next).data().parent.filter(|_| self.can_move(id, next)) else { return };
        self.remove(id);
        self.mark_edited(parent);
        self.child_indexes.remove(&parent);
        let previous = self.elements[next].previous_sibling.replace(id);
        match previous {
            Some(previous) => self.elements[previous].next_sibling = Some(id),
            None => self.elements[parent].first_child = Some(id),
        }
        let moved = &mut self.elements[id];
        (moved.parent, moved.previous_sibling, moved.next_sibling) = (Some(parent), previous, Some(next));
    }

    /// Moves an element with its content to the place directly behind `previous`. Comments behind `previous` come after it.
    pub(in crate::cib) fn move_behind(&mut self, id: ElementId, previous: ElementId) {
        let Element { next_sibling, parent, .. } = self.elements[previous];
        match (next_sibling, parent) {
            (Some(next), _) => self.move_before(id, next),
            (None, Some(parent)) if id != previous => {
                self.remove(id);
                self.link_last(parent, id);
            }
            (None, _) => {}
        }
    }

    fn find_attribute(&self, id: ElementId, name: &str) -> Option<usize> {
        let name = self.names.find(name)?;
        let range = self.get(id).data().attributes.clone();
        (range.start as usize..range.end as usize).find(|&at| self.has_name(self.attributes[at], name))
    }

    /// Sets an attribute. A new attribute comes last.
    pub fn set(&mut self, id: ElementId, name: &str, value: &str) {
        let known = self.find_attribute(id, name);
        if !self.has(id) || known.is_some_and(|at| self.read(&self.parts(self.attributes[at]).1) == value) {
            return;
        }
        self.mark_edited(id);
        self.unindex_attribute(id, name);
        if let Some(at) = known {
            let (name, value) = (self.parts(self.attributes[at]).0, self.store(value));
            self.attributes[at] = self.new_attribute(name, value);
            return;
        }
        let range = self.elements[id].attributes.clone();
        if range.end as usize != self.attributes.len() {
            // The attributes of an element are next to each other, so they move to the end to grow.
            let start = self.attributes.len();
            self.attributes.extend_from_within(range.start as usize..range.end as usize);
            self.elements[id].attributes = index(start)..index(self.attributes.len());
        }
        self.push_attribute(name, value);
        self.elements[id].attributes.end = index(self.attributes.len());
    }

    /// Sets where the element begins in the text that it was read from.
    #[cfg(feature = "configure")]
    pub(crate) fn set_position(&mut self, id: ElementId, at: usize) {
        self.elements[id].position = index(at);
    }

    /// Removes an attribute, if the element has it.
    pub fn unset(&mut self, id: ElementId, name: &str) {
        if let Some(at) = self.find_attribute(id, name) {
            self.mark_edited(id);
            self.unindex_attribute(id, name);
            let end = self.elements[id].attributes.end as usize;
            self.attributes[at..end].rotate_left(1);
            self.elements[id].attributes.end -= 1;
        }
    }

    /// Changes the name of an attribute, if the element has it.
    pub fn rename_attribute(&mut self, id: ElementId, old: &str, new: &str) {
        if let Some(at) = self.find_attribute(id, old) {
            self.mark_edited(id);
            self.unindex_attribute(id, old);
            self.unindex_attribute(id, new);
            let (name, value) = (self.names.store(new), self.parts(self.attributes[at]).1);
            self.attributes[at] = self.new_attribute(name, value);
        }
    }

    /// Changes the name of an element.
    pub fn rename(&mut self, id: ElementId, name: &str) {
        if self.has(id) {
            self.mark_edited(id);
            self.elements[id].name = self.names.store(name);
        }
    }

    /// Removes an element with its content from its parent.
    pub fn remove(&mut self, id: ElementId) {
        let Some(parent) = self.get(id).data().parent else { return };
        self.elements[id].parent = None;
        self.mark_changed(parent, Change::Removed { element: id, parent });
        self.unindex_child(id, parent);
        let removed = &mut self.elements[id];
        let (previous, next) = (removed.previous_sibling.take(), removed.next_sibling.take());
        match previous {
            Some(previous) => self.elements[previous].next_sibling = next,
            None => self.elements[parent].first_child = next,
        }
        match next {
            Some(next) => self.elements[next].previous_sibling = previous,
            None => self.elements[parent].last_child = previous,
        }
    }

    /// Copies an element with its content from another tree behind the last child of `parent`, or as a new root.
    pub fn add_copy(&mut self, parent: Option<ElementId>, source: ElementRef<'_>) -> ElementId {
        let top = self.copy_one(parent, source);
        self.copy_content(top, source, |_| false, Self::copy_one);
        top
    }

    /// A new tree with a copy of an element, without some of the elements in it.
    pub(in crate::cib) fn copy_without(
        source: ElementRef<'_>,
        is_left_out: impl Fn(ElementRef<'_>) -> bool,
    ) -> (Self, ElementId) {
        let mut tree = Self::with_names_of(source.tree);
        let root = tree.copy_one_with_same_names(None, source);
        tree.copy_content(root, source, is_left_out, Self::copy_one_with_same_names);
        tree.copy_comments_before(source, root);
        passes::count(|passes| passes.copied_elements += tree.len());
        (tree, root)
    }

    /// An empty tree that knows the names of another one, so that copies from there need not look them up.
    pub(crate) fn with_names_of(other: &Self) -> Self {
        Self { names: other.names.clone(), ..Self::default() }
    }

    /// Like [`Tree::add_copy`], from the tree that this one has its names from.
    pub(crate) fn add_copy_with_same_names(&mut self, parent: ElementId, source: ElementRef<'_>) {
        let top = self.copy_one_with_same_names(Some(parent), source);
        self.copy_content(top, source, |_| false, Self::copy_one_with_same_names);
    }

    fn copy_content(
        &mut self,
        top: ElementId,
        source: ElementRef<'_>,
        is_left_out: impl Fn(ElementRef<'_>) -> bool,
        copy_one: impl Fn(&mut Self, Option<ElementId>, ElementRef<'_>) -> ElementId,
    ) {
        let has_comments = !source.tree.comments.is_empty();
        let mut open = vec![(source, top)];
        while let Some((from, to)) = open.pop() {
            for child in from.children().filter(|&child| !is_left_out(child)) {
                let copy = copy_one(self, Some(to), child);
                if has_comments {
                    self.copy_comments_before(child, copy);
                }
                open.push((child, copy));
            }
            if has_comments {
                self.copy_inner_comments(from, to);
            }
        }
    }

    /// Like [`Tree::copy_one`], from a tree whose names have the same numbers.
    pub(crate) fn copy_one_with_same_names(&mut self, parent: Option<ElementId>, source: ElementRef<'_>) -> ElementId {
        let id = self.new_element(source.data().name, parent);
        let start = self.attributes.len();
        for &attribute in source.list() {
            let (name, value) = source.tree.parts(attribute);
            self.push_known_attribute(name, source.tree.read(&value));
        }
        let copy = &mut self.elements[id];
        (copy.position, copy.attributes) = (source.data().position, index(start)..index(self.attributes.len()));
        id
    }

    /// Copies an element of this tree with its content behind the last child of `parent`.
    pub fn duplicate(&mut self, id: ElementId, parent: ElementId) -> ElementId {
        let top = self.duplicate_as_root(id);
        self.move_to(top, parent);
        top
    }

    /// Copies an element of this tree with its content. The copy has no parent yet.
    pub(in crate::cib) fn duplicate_as_root(&mut self, id: ElementId) -> ElementId {
        if !self.has(id) {
            return self.add_root("");
        }
        let top = self.duplicate_one(id, None);
        let mut open = vec![(id, top)];
        while let Some((from, to)) = open.pop() {
            let mut next = self.get(from).data().first_child;
            while let Some(child) = next {
                let copy = self.duplicate_one(child, Some(to));
                open.push((child, copy));
                next = self.elements[child].next_sibling;
            }
        }
        top
    }

    fn duplicate_one(&mut self, id: ElementId, parent: Option<ElementId>) -> ElementId {
        let Element { name, attributes, position, .. } = self.get(id).data().clone();
        let copy = self.new_element(name, parent);
        self.elements[copy].position = position;
        let start = self.attributes.len();
        self.attributes.extend_from_within(attributes.start as usize..attributes.end as usize);
        self.elements[copy].attributes = index(start)..index(self.attributes.len());
        copy
    }

    /// Copies an element of another tree without its content.
    pub(crate) fn copy_one(&mut self, parent: Option<ElementId>, source: ElementRef<'_>) -> ElementId {
        let name = self.names.store(source.name());
        let id = self.new_element(name, parent);
        self.elements[id].position = source.data().position;
        let start = self.attributes.len();
        for (name, value) in source.attributes() {
            self.push_attribute(name, value);
        }
        self.elements[id].attributes = index(start)..index(self.attributes.len());
        id
    }
}

/// Converts an index to 32 bits.
fn index(at: usize) -> u32 {
    u32::try_from(at).unwrap_or(u32::MAX)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn tree(text: &str) -> (Tree, ElementId) {
        let (mut tree, root) = Tree::from_document(&roxmltree::Document::parse(text).unwrap());
        tree.adopt_text(text.to_owned());
        (tree, root)
    }

    fn names(tree: &Tree, id: ElementId) -> Vec<&str> {
        tree.get(id).children().map(ElementRef::name).collect()
    }

    #[test]
    fn values_are_read_with_and_without_escapes() {
        let (tree, root) =
            tree("<a x = 'plain' y=\"a&lt;b\" z='' n='l1\nl2' \u{e9}='\u{fc}'><!-- c -->text<b/><![CDATA[d]]></a>");
        let attributes: Vec<_> = tree.get(root).attributes().collect();
        assert_eq!(attributes, [("x", "plain"), ("y", "a<b"), ("z", ""), ("n", "l1 l2"), ("\u{e9}", "\u{fc}")]);
        assert_eq!(tree.get(root).attr("z"), Some(""));
        assert_eq!(tree.get(root).attr("w"), None);
        assert_eq!(names(&tree, root), ["b"]);
    }

    #[test]
    fn elements_move_without_losing_their_neighbours() {
        let (mut tree, root) = tree("<r><a/><b/><c/><d/></r>");
        let ids: Vec<_> = tree.get(root).children().map(ElementRef::element_id).collect();
        tree.move_before(ids[3], ids[0]);
        assert_eq!(names(&tree, root), ["d", "a", "b", "c"]);
        tree.move_before(ids[0], ids[2]);
        assert_eq!(names(&tree, root), ["d", "b", "a", "c"]);
        tree.remove(ids[2]);
        tree.remove(ids[2]);
        tree.move_to(ids[3], root);
        assert_eq!(names(&tree, root), ["b", "a", "d"]);
        tree.remove(ids[1]);
        tree.add_child(root, "e");
        assert_eq!(names(&tree, root), ["a", "d", "e"]);
    }

    #[test]
    fn attributes_keep_their_places() {
        let (mut tree, root) = tree("<r a='1' b='2' c='3'><x y='1'/></r>");
        tree.set(root, "b", "two");
        tree.set(root, "d", "4");
        tree.unset(root, "a");
        tree.rename_attribute(root, "c", "C");
        let attributes: Vec<_> = tree.get(root).attributes().collect();
        assert_eq!(attributes, [("b", "two"), ("C", "3"), ("d", "4")]);
        assert_eq!(tree.get(root).child("x").and_then(|x| x.attr("y")), Some("1"));
    }

    #[test]
    fn an_id_of_another_tree_does_nothing() {
        let (other, top) = tree("<r><a/><b/><c/><d/><e/><f/><g/><h/></r>");
        let foreign = other.get(top).child("h").unwrap().element_id();
        let (mut tree, root) = tree("<r><a x='1'/></r>");
        let (element, own) = (tree.get(foreign), tree.get(root).child("a").unwrap().element_id());
        assert_eq!((element.name(), element.attr("x"), element.descendants().count()), ("", None, 1));
        tree.set(foreign, "x", "2");
        tree.unset(foreign, "x");
        tree.rename(foreign, "b");
        tree.remove(foreign);
        tree.add_child(foreign, "b");
        tree.duplicate(own, foreign);
        for (id, place) in [(foreign, own), (own, foreign), (root, own)] {
            tree.move_to(id, place);
            tree.move_before(id, place);
        }
        assert_eq!(crate::cib::write_xml(tree.get(root)), "<r>\n  <a x=\"1\"/>\n</r>\n");
    }

    #[test]
    fn copies_are_independent() {
        let (mut tree, root) = tree("<r><a x='1'><b/><c/></a></r>");
        let original = tree.get(root).child("a").unwrap().element_id();
        let copy = tree.duplicate(original, root);
        tree.set(copy, "x", "2");
        assert_eq!(names(&tree, copy), ["b", "c"]);
        let mut other = Tree::default();
        let foreign = other.add_copy(None, tree.get(original));
        assert_eq!((names(&other, foreign), other.get(foreign).attr("x")), (vec!["b", "c"], Some("1")));
    }
}
