//! Finds what the state has about a resource: its histories, its attributes, and the inventories that list it.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use crate::cib::{ElementId, ElementRef};
use crate::model::NodeId;
use crate::read::status::inventory::inventory;
use crate::schedule::names::{stem, subject};

/// What a node has about a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Record {
    pub node: NodeId,
    /// A history or an attribute. None for an entry of the inventory.
    pub element: Option<ElementId>,
}

/// Each change returns the names that it concerns.
#[derive(Debug, Clone, Default)]
pub(super) struct Records {
    by_name: FxHashMap<SmolStr, Vec<Record>>,
    by_node: Vec<OfNode>,
}

#[derive(Debug, Clone, Default)]
struct OfNode {
    names: FxHashMap<ElementId, SmolStr>,
    listed: BTreeSet<SmolStr>,
}

/// The resource that a history or a transient attribute is about. None for any other element.
pub(super) fn name_of(element: ElementRef<'_>) -> Option<&str> {
    match element.name() {
        "lrm_resource" => element.id().map(stem),
        "nvpair" => subject(element.attr("name")?).map(stem),
        _ => None,
    }
}

impl Records {
    pub fn of(&self, name: &str) -> &[Record] {
        self.by_name.get(name).map_or(&[], Vec::as_slice)
    }

    /// Takes in a history or an attribute that is new, or has changed.
    pub fn add(&mut self, node: NodeId, element: ElementRef<'_>) -> Vec<SmolStr> {
        let (id, name) = (element.element_id(), name_of(element).map(SmolStr::new));
        if name.is_some() && self.of_node(node).names.get(&id) == name.as_ref() {
            return Vec::from_iter(name);
        }
        let before = self.remove(node, id);
        if let Some(name) = &name {
            self.of_node(node).names.insert(id, name.clone());
            self.by_name.entry(name.clone()).or_default().push(Record { node, element: Some(id) });
        }
        before.into_iter().chain(name).collect()
    }

    pub fn remove(&mut self, node: NodeId, element: ElementId) -> Option<SmolStr> {
        let name = self.of_node(node).names.remove(&element)?;
        self.forget(&name, Record { node, element: Some(element) });
        Some(name)
    }

    /// Takes in the whole state of a node.
    pub fn scan(&mut self, node: NodeId, state: Option<ElementRef<'_>>) -> Vec<SmolStr> {
        let (mut gone, mut concerned) = (self.of_node(node).names.clone(), Vec::new());
        let lists = state.into_iter().flat_map(ElementRef::children).flat_map(ElementRef::children);
        for element in lists.flat_map(ElementRef::children) {
            if gone.remove(&element.element_id()).is_none() {
                concerned.extend(self.add(node, element));
            }
        }
        for element in gone.into_keys() {
            concerned.extend(self.remove(node, element));
        }
        let listed = BTreeSet::from_iter(state.and_then(inventory).into_iter().flatten().map(|name| SmolStr::new(stem(name))));
        let before = std::mem::replace(&mut self.of_node(node).listed, listed.clone());
        for name in before.difference(&listed) {
            self.forget(name, Record { node, element: None });
        }
        for name in listed.difference(&before) {
            self.by_name.entry(name.clone()).or_default().push(Record { node, element: None });
        }
        concerned.extend(before.symmetric_difference(&listed).cloned());
        concerned
    }

    fn of_node(&mut self, node: NodeId) -> &mut OfNode {
        if self.by_node.len() <= node.index() {
            self.by_node.resize_with(node.index() + 1, OfNode::default);
        }
        &mut self.by_node[node.index()]
    }

    fn forget(&mut self, name: &str, record: Record) {
        let Some(records) = self.by_name.get_mut(name) else { return };
        records.retain(|known| *known != record);
        if records.is_empty() {
            self.by_name.remove(name);
        }
    }
}
