//! Attributes in 8 bytes each, because a large document has millions of them.

use super::names::NameId;
use super::{Span, Tree, index};

/// An attribute of an element.
#[derive(Debug, Clone, Copy)]
pub(super) struct Attribute {
    /// Where the value begins in the buffer.
    start: u32,
    /// The length of the value.
    length: u16,
    /// The number of the name, or [`LARGE`].
    name: u16,
}

/// Instead of a name: the attribute doesn't fit, and `start` is its index in [`Tree::large_attributes`].
const LARGE: u16 = u16::MAX;

impl Tree {
    /// Returns an attribute for the list of an element.
    pub(super) fn new_attribute(&mut self, name: NameId, value: Span) -> Attribute {
        let (short_name, length) = (u16::try_from(name.index()), u16::try_from(value.end - value.start));
        if let (Ok(name), Ok(length)) = (short_name, length)
            && name != LARGE
        {
            return Attribute { start: value.start, length, name };
        }
        self.large_attributes.push((name, value));
        Attribute { start: index(self.large_attributes.len() - 1), length: 0, name: LARGE }
    }

    /// Whether an attribute has this name.
    #[inline]
    pub(super) fn has_name(&self, attribute: Attribute, name: NameId) -> bool {
        if attribute.name == LARGE { self.large(attribute).0 == name } else { usize::from(attribute.name) == name.index() }
    }

    /// Finds the attribute with this name in the list of an element.
    #[inline]
    pub(super) fn attribute_named(&self, list: &[Attribute], name: NameId) -> Option<Attribute> {
        let mut list = list.iter().copied();
        if self.large_attributes.is_empty() {
            list.find(|attribute| usize::from(attribute.name) == name.index())
        } else {
            list.find(|&attribute| self.has_name(attribute, name))
        }
    }

    /// Returns the name and the value of an attribute.
    #[inline]
    pub(super) fn parts(&self, attribute: Attribute) -> (NameId, Span) {
        if attribute.name == LARGE {
            return self.large(attribute);
        }
        (NameId::new(attribute.name), attribute.start..attribute.start + u32::from(attribute.length))
    }

    #[cold]
    fn large(&self, attribute: Attribute) -> (NameId, Span) {
        self.large_attributes.get(attribute.start as usize).cloned().unwrap_or((NameId::new(LARGE), 0..0))
    }
}
