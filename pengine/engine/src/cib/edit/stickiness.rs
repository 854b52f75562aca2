//! The stickiness that a new cluster begins with. Without one, each node that leaves or returns makes healthy resources move.

use crate::cib::{EditableCib, ElementRef};

/// Enough to outweigh the balancing of load, and less than any usual preference for a node.
pub const FIRST_STICKINESS: i32 = 1;

const NAME: &str = "resource-stickiness";
/// The id of the pair, which tells it from one that somebody has written.
const PAIR: &str = "pengine-first-stickiness";
/// The set that crmsh writes its defaults to. pcs takes the only set that there is.
const SET: &str = "rsc-options";

fn pairs<'c>(cib: &'c EditableCib, section: &str, name: &'c str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
    cib.section(section).into_iter().flat_map(ElementRef::descendants).filter(move |pair| pair.attr("name") == Some(name))
}

fn is_first(pair: ElementRef<'_>) -> bool {
    pair.id() == Some(PAIR) && has_first_value(pair)
}

fn has_first_value(pair: ElementRef<'_>) -> bool {
    pair.attr("value").and_then(|value| value.parse().ok()) == Some(FIRST_STICKINESS)
}

/// Whether somebody has chosen a default stickiness.
#[must_use]
pub fn has_chosen_stickiness(cib: &EditableCib) -> bool {
    pairs(cib, "rsc_defaults", NAME).any(|pair| !is_first(pair))
}

/// Gives the configuration of a new cluster a default stickiness, unless it has one. One that names a coordinator's version comes from
/// a cluster that exists, and stays as it is.
pub fn add_first_stickiness(cib: &mut EditableCib) {
    if pairs(cib, "crm_config", "dc-version").next().is_none() {
        add(cib);
    }
}

/// Keeps that stickiness in a replacement which says nothing about stickiness. Its author may never have seen it.
pub fn keep_first_stickiness(before: &EditableCib, replacement: &mut EditableCib) {
    if !pairs(before, "rsc_defaults", NAME).any(is_first) {
        return;
    }
    // A text has no ids for pairs, so a backup of this cluster would turn that stickiness into a chosen one.
    let stated = Vec::from_iter(pairs(replacement, "rsc_defaults", NAME).map(|pair| (pair.element_id(), has_first_value(pair))));
    match stated[..] {
        [(pair, true)] => replacement.tree_mut().set(pair, "id", PAIR),
        _ => add(replacement),
    }
}

fn add(cib: &mut EditableCib) {
    if pairs(cib, "rsc_defaults", NAME).next().is_some() {
        return;
    }
    let section = cib.section_mut("rsc_defaults");
    let is_plain = |set: &ElementRef<'_>| set.child("rule").is_none() && set.attr("id-ref").is_none();
    let plain = cib.element(section).children_named("meta_attributes").find(is_plain).map(ElementRef::element_id);
    let mut ids: super::Ids = cib.root().descendants().filter_map(ElementRef::id).collect();
    let set = plain.unwrap_or_else(|| cib.tree_mut().add_child_with(section, "meta_attributes", &[("id", &ids.take(SET))]));
    let value = FIRST_STICKINESS.to_string();
    cib.tree_mut().add_child_with(set, "nvpair", &[("id", &ids.take(PAIR)), ("name", NAME), ("value", &value)]);
}
