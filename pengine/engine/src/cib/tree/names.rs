//! The names of elements and attributes. A document has few different names, but uses each of them often. So the tree stores a name once,
//! and compares numbers instead of texts.

use rustc_hash::FxHashMap;

use super::{Span, index};

/// The number of places for names that are found without hashing.
const PLACES: usize = 512;
/// An empty place.
const EMPTY: u32 = u32::MAX;

/// What is before and behind the name of an attribute in most documents. It is stored with each name, so that a reader can compare all of
/// it at once.
const BEFORE: &str = " ";
const BEHIND: &str = "=\"";

/// The number of a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct NameId(u32);

/// All names of a tree.
#[derive(Debug, Clone, Default)]
pub(super) struct Names {
    text: String,
    /// Where each name is in the text.
    spans: Vec<Span>,
    /// The names by their letters. The first name with a place keeps it.
    places: Vec<u32>,
    /// The names whose place was taken.
    others: FxHashMap<Box<str>, NameId>,
}

impl NameId {
    /// No tree has this name.
    pub const NONE: Self = Self(EMPTY);

    pub fn new(number: u16) -> Self {
        Self(number.into())
    }

    /// The number as an index.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

impl Names {
    /// Finds a name.
    #[inline(always)]
    pub fn find(&self, name: &str) -> Option<NameId> {
        let &first = self.places.get(place(name)).filter(|&&first| first != EMPTY)?;
        let first = NameId(first);
        let span = self.spans.get(first.index())?;
        // Bytes need no test for the borders of characters.
        let is_first = self.text.as_bytes().get(span.start as usize..span.end as usize) == Some(name.as_bytes());
        if is_first { Some(first) } else { self.find_other(name) }
    }

    #[cold]
    fn find_other(&self, name: &str) -> Option<NameId> {
        self.others.get(name).copied()
    }

    /// Finds a name, or adds it.
    pub fn store(&mut self, name: &str) -> NameId {
        self.find(name).unwrap_or_else(|| self.add(name))
    }

    #[cold]
    fn add(&mut self, name: &str) -> NameId {
        let id = NameId(index(self.spans.len()));
        self.text.push_str(BEFORE);
        let start = index(self.text.len());
        self.text.push_str(name);
        self.spans.push(start..index(self.text.len()));
        self.text.push_str(BEHIND);
        self.places.resize(PLACES, EMPTY);
        match self.places.get_mut(place(name)) {
            Some(place) if *place == EMPTY => *place = id.0,
            _ => _ = self.others.insert(name.into(), id),
        }
        id
    }

    /// Returns a name.
    #[inline]
    pub fn read(&self, id: NameId) -> &str {
        let Some(span) = self.spans.get(id.index()) else { return "" };
        self.text.get(span.start as usize..span.end as usize).unwrap_or_default()
    }

    /// Returns the bytes of a name.
    #[inline]
    pub fn bytes(&self, id: NameId) -> &[u8] {
        let Some(span) = self.spans.get(id.index()) else { return &[] };
        self.text.as_bytes().get(span.start as usize..span.end as usize).unwrap_or_default()
    }

    /// Returns the name as it begins an attribute in most documents, with the quotation mark of the value.
    pub fn begin_of_attribute(&self, id: NameId) -> Option<&[u8]> {
        let span = self.spans.get(id.index())?;
        self.text.as_bytes().get(span.start as usize - BEFORE.len()..span.end as usize + BEHIND.len())
    }
}

/// A place that only a few of the usual names share.
#[inline(always)]
fn place(name: &str) -> usize {
    let [first, last] =
        [name.as_bytes().first(), name.as_bytes().last()].map(|byte| usize::from(byte.copied().unwrap_or_default()));
    (11 * first + 39 * last + 13 * name.len()) % PLACES
}
