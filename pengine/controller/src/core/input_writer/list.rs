//! Keeps the text of a long list of histories or attributes.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use pengine::TextPart;
use pengine::cib::{ElementId, ElementRef, xml_id};

use super::write_indented;

/// One in so many entries begins a chunk. Its name decides, so the other chunks stay the same if an entry goes away.
const ENTRIES: u64 = 24;

/// The text of a list whose entries only change or are appended.
#[derive(Debug, Default)]
pub(super) struct ListText {
    chunks: Vec<Chunk>,
    /// The chunks that have an entry with this key.
    by_key: HashMap<String, Vec<usize>>,
}

/// Some successive entries.
#[derive(Debug, Default)]
struct Chunk {
    entries: Vec<ElementId>,
    text: Option<TextPart>,
}

/// Returns the key of a history or an attribute. Attributes whose names give the same id replace each other.
pub(super) fn key(name: &str) -> String {
    xml_id(name)
}

impl ListText {
    /// Returns the text of the entries. Only chunks with a new entry or a changed key are written again.
    pub fn parts(
        &mut self,
        list: ElementRef<'_>,
        depth: usize,
        changed: Option<&HashSet<String>>,
    ) -> impl Iterator<Item = TextPart> {
        for &at in changed.into_iter().flatten().filter_map(|key| self.by_key.get(key)).flatten() {
            self.chunks[at].text = None;
        }
        let last = self.chunks.last().and_then(|chunk| chunk.entries.last());
        let first_new = last.map_or(list.children().next(), |&last| list.tree().get(last).next_sibling());
        std::iter::successors(first_new, |entry| entry.next_sibling()).for_each(|entry| self.append(entry));
        self.chunks.iter_mut().map(move |Chunk { entries, text }| {
            let write = || {
                let mut text = String::new();
                entries.iter().for_each(|&entry| write_indented(&mut text, list.tree().get(entry), depth));
                TextPart::new(&text)
            };
            text.get_or_insert_with(write).clone()
        })
    }

    fn append(&mut self, entry: ElementRef<'_>) {
        let key = key(entry.attr("name").or(entry.id()).unwrap_or_default());
        if self.chunks.is_empty() || BuildHasherDefault::<DefaultHasher>::default().hash_one(&key).is_multiple_of(ENTRIES) {
            self.chunks.push(Chunk::default());
        }
        let at = self.chunks.len() - 1;
        self.chunks[at].entries.push(entry.element_id());
        self.chunks[at].text = None;
        self.by_key.entry(key).or_default().push(at);
    }
}
