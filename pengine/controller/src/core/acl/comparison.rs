//! Compares two documents, and checks whether a user may make the changes.

use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use super::rights::Table;

/// Attributes of the root that the daemon itself updates with every change.
const UPDATED_BY_DAEMON: [&str; 9] = [
    "epoch",
    "num_updates",
    "have-quorum",
    "dc-uuid",
    "execution-date",
    "cib-last-written",
    "update-origin",
    "update-client",
    "update-user",
];

/// Identifies an element among its siblings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Key<'t> {
    name: &'t str,
    id: Option<&'t str>,
    /// How many siblings with the same name and id are before it.
    place: usize,
}

impl Key<'_> {
    /// The same without a reference to the document.
    pub(super) fn owned(self) -> (String, Option<String>, usize) {
        (self.name.to_owned(), self.id.map(str::to_owned), self.place)
    }
}

/// The first element that the user may not change, in the form of a message.
pub(super) fn forbidden(before: &Cib, may_before: &Table, after: &Cib, may_after: &Table) -> Option<String> {
    let mut pairs = vec![(before.root(), after.root())];
    while let Some((old, new)) = pairs.pop() {
        let may = may_before.may_write(old.element_id()) && may_after.may_write(new.element_id());
        if !may && attributes(old) != attributes(new) {
            return Some(describe(old));
        }
        let (old_children, new_children) = (children(old), children(new));
        let present: HashMap<Key<'_>, ElementRef<'_>> = old_children.iter().copied().collect();
        let kept: HashSet<Key<'_>> = new_children.iter().map(|(key, _)| *key).filter(|key| present.contains_key(key)).collect();
        let order = |children: &[(Key<'_>, ElementRef<'_>)]| -> Vec<ElementId> {
            children
                .iter()
                .filter(|(key, _)| kept.contains(key))
                .filter_map(|(key, _)| Some(present.get(key)?.element_id()))
                .collect()
        };
        if !may && order(&old_children) != order(&new_children) {
            return Some(describe(old));
        }
        for (key, child) in &old_children {
            let may_remove = || child.descendants().all(|element| may_before.may_write(element.element_id()));
            if !kept.contains(key) && !may_remove() {
                return Some(describe(*child));
            }
        }
        for (key, child) in new_children {
            match present.get(&key) {
                Some(&old) => pairs.push((old, child)),
                None if may_create(child, may_after) => {}
                None => return Some(describe(child)),
            }
        }
    }
    None
}

/// Hides elements of a changed document that the user couldn't read before the change.
pub(super) fn keep_hidden(before: &Cib, may_before: &Table, after: &Cib, may_after: &mut Table) {
    let mut pairs = vec![(before.root(), after.root())];
    while let Some((old, new)) = pairs.pop() {
        if !may_before.may_read(old.element_id()) {
            may_after.hide(new.element_id());
        }
        let present: HashMap<Key<'_>, ElementRef<'_>> = children(old).into_iter().collect();
        pairs.extend(children(new).into_iter().filter_map(|(key, child)| Some((*present.get(&key)?, child))));
    }
}

/// Whether a user may add elements. Elements that the user may write are allowed. So are those around them, if they have no
/// attributes but ids.
fn may_create(new: ElementRef<'_>, may: &Table) -> bool {
    let mut scaffolding: HashSet<ElementId> = HashSet::new();
    for element in new.descendants().filter(|element| may.may_write(element.element_id())) {
        let around = std::iter::successors(element.parent(), |at| at.parent());
        around.map(ElementRef::element_id).take_while(|&id| scaffolding.insert(id)).for_each(drop);
    }
    new.descendants().all(|element| {
        let says_nothing = || element.attributes().all(|(name, _)| name == "id");
        may.may_write(element.element_id()) || (scaffolding.contains(&element.element_id()) && says_nothing())
    })
}

fn attributes(element: ElementRef<'_>) -> Vec<(&str, &str)> {
    let is_root = element.parent().is_none();
    let mut attributes: Vec<(&str, &str)> =
        element.attributes().filter(|(name, _)| !is_root || !UPDATED_BY_DAEMON.contains(name)).collect();
    attributes.sort_unstable();
    attributes
}

/// The children of an element, in order.
pub(super) fn children(parent: ElementRef<'_>) -> Vec<(Key<'_>, ElementRef<'_>)> {
    let mut counts: HashMap<(&str, Option<&str>), usize> = HashMap::new();
    let mut found = Vec::new();
    for child in parent.children() {
        let count = counts.entry((child.name(), child.id())).or_default();
        found.push((Key { name: child.name(), id: child.id(), place: *count }, child));
        *count += 1;
    }
    found
}

fn describe(element: ElementRef<'_>) -> String {
    element.id().map_or_else(|| format!("<{}>", element.name()), |id| format!("<{} id=\"{id}\">", element.name()))
}
