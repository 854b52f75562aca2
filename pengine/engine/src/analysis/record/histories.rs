//! An index of the resource histories and their entries by name. Each history is read at its first use.

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use crate::base::arena::{Arena, Id};
use crate::cib::{ElementId, ElementRef, Tree, parse_integer};

/// The number of a history in its [`StatusSection`](super::StatusSection).
pub type HistoryId = Id<History>;

/// The history of a resource on a node.
#[derive(Debug)]
pub struct History {
    element: ElementId,
    entries: Option<Entries>,
}

/// The entries of one history.
#[derive(Debug, Default)]
pub(super) struct Entries {
    pub by_id: FxHashMap<SmolStr, ElementId>,
    pub last_call: i64,
}

/// The histories that were used so far.
#[derive(Debug, Default)]
pub(super) struct Histories {
    known: Arena<History>,
    by_element: FxHashMap<ElementId, HistoryId>,
}

impl Histories {
    /// The history of a node with this name.
    pub fn find(&mut self, tree: &mut Tree, state: ElementId, name: &str) -> Option<HistoryId> {
        let lists: Vec<ElementId> = lists(tree.get(state)).map(ElementRef::element_id).collect();
        let element = lists.into_iter().find_map(|list| tree.find_child(list, "lrm_resource", name))?;
        Some(self.of_element(element))
    }

    /// The history that an element holds.
    pub fn of_element(&mut self, element: ElementId) -> HistoryId {
        *self.by_element.entry(element).or_insert_with(|| self.known.alloc(History { element, entries: None }))
    }

    /// The element of a history.
    pub fn element(&self, history: HistoryId) -> ElementId {
        self.known[history].element
    }

    /// The entries of a history.
    pub fn entries(&mut self, tree: &Tree, history: HistoryId) -> &mut Entries {
        let History { element, entries } = &mut self.known[history];
        entries.get_or_insert_with(|| Entries::of(tree.get(*element)))
    }
}

impl Entries {
    fn of(history: ElementRef<'_>) -> Self {
        let mut entries = Self::default();
        for entry in history.children() {
            if let Some(id) = entry.id() {
                entries.by_id.entry(id.into()).or_insert(entry.element_id());
            }
            let call = entry.attr("call-id").and_then(parse_integer).unwrap_or(0);
            entries.last_call = entries.last_call.max(call);
        }
        entries
    }
}

/// The lists of histories in the state of a node.
pub(super) fn lists(state: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    state.children_named("lrm").flat_map(|lrm| lrm.children_named("lrm_resources"))
}
