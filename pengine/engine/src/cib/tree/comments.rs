//! The comments of a document. Few documents have any, so they are kept beside the elements.

use super::{ElementId, ElementRef, Span, Tree};

/// The place of a comment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum CommentPlace {
    /// Before this element, with the same parent.
    Before(ElementId),
    /// In this element, behind its last child.
    AtEndOf(ElementId),
}

impl Tree {
    /// Adds a comment at the end of an element. The text must not contain `--`, and not end with `-`.
    pub fn add_comment(&mut self, parent: ElementId, text: &str) {
        let text = self.store(text);
        self.put_comment(CommentPlace::AtEndOf(parent), text);
    }

    /// Adds comments at the beginning of an element.
    #[cfg(feature = "configure")]
    pub(crate) fn add_comments_first(&mut self, parent: ElementId, texts: &[String]) {
        let first = self.elements[parent].first_child;
        let place = first.map_or(CommentPlace::AtEndOf(parent), CommentPlace::Before);
        let comments: Vec<Span> = texts.iter().map(|text| self.store(text)).collect();
        self.comments.entry(place).or_default().splice(0..0, comments);
    }

    /// Removes the comments directly in an element, and returns them.
    #[cfg(feature = "configure")]
    pub(crate) fn take_comments_in(&mut self, parent: ElementId) -> Vec<String> {
        let children = self.get(parent).children().map(|child| CommentPlace::Before(child.element_id()));
        let places: Vec<CommentPlace> = children.chain([CommentPlace::AtEndOf(parent)]).collect();
        let comments = places.into_iter().filter_map(|place| self.comments.remove(&place)).flatten();
        comments.collect::<Vec<Span>>().iter().map(|text| self.read(text).to_owned()).collect()
    }

    #[cfg(feature = "check")]
    pub(in crate::cib) fn has_comments(&self) -> bool {
        !self.comments.is_empty()
    }

    /// Gives comments new texts. None keeps the old one.
    pub(crate) fn change_comments(&mut self, change: impl Fn(&str) -> Option<String>) {
        let mut comments = std::mem::take(&mut self.comments);
        for comment in comments.values_mut().flatten() {
            if let Some(text) = change(self.read(comment)).filter(|text| text != self.read(comment)) {
                *comment = self.store(&text);
            }
        }
        self.comments = comments;
    }

    pub(super) fn put_comment(&mut self, place: CommentPlace, text: Span) {
        self.comments.entry(place).or_default().push(text);
    }

    /// The comments at the end of an element come before a child that is added there.
    pub(super) fn keep_comments_before(&mut self, child: ElementId, parent: ElementId) {
        if let Some(comments) = self.comments.remove(&CommentPlace::AtEndOf(parent)) {
            self.comments.entry(CommentPlace::Before(child)).or_default().splice(0..0, comments);
        }
    }

    /// Removes an element with its content from its parent. All comments before it and in it stay at its place.
    pub(in crate::cib) fn remove_but_keep_comments(&mut self, id: ElementId) {
        let element = &self.elements[id];
        let place = element.next_sibling.map(CommentPlace::Before).or(element.parent.map(CommentPlace::AtEndOf));
        if let Some(place) = place {
            self.hand_on_comments(id, place);
        }
        self.remove(id);
    }

    /// Moves all comments before an element and in it to the place before another one.
    pub(in crate::cib) fn move_comments(&mut self, id: ElementId, next: ElementId) {
        self.hand_on_comments(id, CommentPlace::Before(next));
    }

    fn hand_on_comments(&mut self, id: ElementId, place: CommentPlace) {
        if self.comments.is_empty() {
            return;
        }
        let mut found = self.comments.remove(&CommentPlace::Before(id)).unwrap_or_default();
        let elements: Vec<ElementId> = self.get(id).descendants().map(ElementRef::element_id).collect();
        let places = elements.into_iter().flat_map(|id| [CommentPlace::Before(id), CommentPlace::AtEndOf(id)]);
        let mut inner: Vec<Span> = places.filter_map(|place| self.comments.remove(&place)).flatten().collect();
        // The buffer has them in the order of the document.
        inner.sort_by_key(|text| text.start);
        found.append(&mut inner);
        // They come before those that are there. The usual case, in which elements are removed from first to last, must not copy a long list.
        if let Some(present) = self.comments.remove(&place) {
            found.extend(present);
        }
        if !found.is_empty() {
            self.comments.insert(place, found);
        }
    }

    /// Copies the comments inside an element to its copy.
    pub(super) fn copy_inner_comments(&mut self, source: ElementRef<'_>, copy: ElementId) {
        self.copy_comments(source.comments_at_end(), CommentPlace::AtEndOf(copy));
    }

    /// Copies the comments before an element to its copy.
    pub(in crate::cib) fn copy_comments_before(&mut self, source: ElementRef<'_>, copy: ElementId) {
        self.copy_comments(source.comments_before(), CommentPlace::Before(copy));
    }

    /// Gives an element the comments before another one, and those at its end, in place of its own.
    pub(super) fn take_comments(&mut self, id: ElementId, source: ElementRef<'_>) {
        self.comments.remove(&CommentPlace::Before(id));
        self.comments.remove(&CommentPlace::AtEndOf(id));
        self.copy_comments_before(source, id);
        self.copy_inner_comments(source, id);
    }

    fn copy_comments<'t>(&mut self, comments: impl Iterator<Item = &'t str>, place: CommentPlace) {
        for comment in comments {
            let text = self.store(comment);
            self.put_comment(place, text);
        }
    }

    fn comments_at(&self, place: CommentPlace) -> impl Iterator<Item = &str> {
        // Most trees have no comments, and then there is nothing to look up.
        let found = if self.comments.is_empty() { None } else { self.comments.get(&place) };
        found.into_iter().flatten().map(|text| self.read(text))
    }
}

impl<'t> ElementRef<'t> {
    /// Returns the comments directly before the element.
    pub fn comments_before(self) -> impl Iterator<Item = &'t str> {
        self.tree.comments_at(CommentPlace::Before(self.id))
    }

    /// Returns the comments in the element that come after its last child.
    pub fn comments_at_end(self) -> impl Iterator<Item = &'t str> {
        self.tree.comments_at(CommentPlace::AtEndOf(self.id))
    }
}
