//! The part of a document that a user may read, and how a changed part gets back into the document.

use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use super::comparison::children;
use super::digests;
use super::rights::Table;

/// Attributes that a document needs and that reveal nothing about the cluster.
const FORM: [&str; 8] = [
    "validate-with",
    crate::core::own_schema::OWN_SCHEMA,
    "crm_feature_set",
    "admin_epoch",
    "epoch",
    "num_updates",
    "id",
    pengine::cib::TIME_ZONE,
];

/// The elements that a user may read, and those around them.
fn shown(cib: &Cib, table: &Table) -> HashSet<ElementId> {
    let mut shown: HashSet<ElementId> = HashSet::new();
    for element in cib.root().descendants().filter(|element| table.may_read(element.element_id())) {
        let around = std::iter::successors(Some(element), |at| at.parent());
        // The elements around a known one are known, too.
        around.map(ElementRef::element_id).take_while(|&id| shown.insert(id)).for_each(drop);
    }
    shown
}

/// The part of a document that a user may read. The elements around readable ones keep only their ids. None if nothing is
/// readable. `cib` is the `present` document, or what some changes would make of it.
pub(super) fn readable(cib: &Cib, present: &Cib, table: &Table) -> Option<Cib> {
    let shown = shown(cib, table);
    if shown.is_empty() {
        return None;
    }
    let mut view = cib.clone();
    let elements: Vec<ElementRef<'_>> = cib.root().descendants().collect();
    let is_gone = |element: &ElementRef<'_>| !shown.contains(&element.element_id());
    if !table.reads_all(cib) {
        digests::withhold(&mut view, cib, present, table);
    }
    let tree = view.tree_mut();
    for element in &elements {
        let id = element.element_id();
        let is_top_of_gone = is_gone(element) && element.parent().is_some_and(|parent| !is_gone(&parent));
        if is_top_of_gone {
            tree.remove(id);
        } else if !is_gone(element) && !table.may_read(id) {
            let hidden = element.attributes().filter(|(name, _)| !FORM.contains(name));
            hidden.for_each(|(name, _)| tree.unset(id, name));
        }
    }
    Some(view)
}

/// Puts the hidden parts back into a document that was made from a user's view.
pub(super) fn with_hidden_parts(cib: &Cib, table: &Table, mut given: Cib) -> Cib {
    let shown = shown(cib, table);
    let mut pairs = vec![(cib.root(), given.root().element_id())];
    while let Some((old, new)) = pairs.pop() {
        if !table.may_read(old.element_id()) {
            for (name, value) in old.attributes() {
                if given.element(new).attr(name).is_none() {
                    given.tree_mut().set(new, name, value);
                }
            }
        }
        let known: HashMap<_, ElementId> =
            children(given.element(new)).into_iter().map(|(key, child)| (key.owned(), child.element_id())).collect();
        let mut next: Option<ElementId> = None;
        for (key, child) in children(old).into_iter().rev() {
            if shown.contains(&child.element_id()) {
                let Some(&same) = known.get(&key.owned()) else { continue };
                pairs.push((child, same));
                next = Some(same);
                continue;
            }
            let back = given.tree_mut().add_copy(Some(new), child);
            if let Some(next) = next {
                given.tree_mut().move_before(back, next);
            }
            next = Some(back);
        }
    }
    given
}
