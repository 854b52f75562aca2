//! Finds the primitives that a change of the configuration asks something of.
//!
//! The history can't tell that: it says only that a restart is due, not for which change, and nothing for a failed stop.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::cib::edit::pairs_named;

/// What the configuration asks of a primitive.
#[derive(Debug, PartialEq, Eq)]
struct Orders<'c> {
    parameters: BTreeSet<(Option<&'c str>, Option<&'c str>)>,
    is_told_to_stop: bool,
}

/// Those of some primitives that get other parameters, or are newly told to stop.
pub(super) fn with_new_orders(before: &Cib, after: &Cib, primitives: BTreeSet<&str>) -> Vec<String> {
    if primitives.is_empty() {
        return Vec::new();
    }
    let (before, after) = (by_id(before), by_id(after));
    let has_new_orders = |id: &&str| match (orders(&before, id), orders(&after, id)) {
        (Some(old), Some(new)) => old.parameters != new.parameters || (new.is_told_to_stop && !old.is_told_to_stop),
        _ => false,
    };
    primitives.into_iter().filter(has_new_orders).map(str::to_owned).collect()
}

fn by_id(cib: &Cib) -> BTreeMap<&str, ElementRef<'_>> {
    let elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    elements.filter_map(|element| Some((element.id()?, element))).collect()
}

fn orders<'c>(elements: &BTreeMap<&str, ElementRef<'c>>, primitive: &str) -> Option<Orders<'c>> {
    let element = *elements.get(primitive)?;
    let referred = |from: ElementRef<'c>, attribute: &str| elements.get(from.attr(attribute)?).copied();
    let resolved = |at: ElementRef<'c>| referred(at, "id-ref").unwrap_or(at);
    let owners = || std::iter::successors(Some(element), |at| at.parent()).chain(referred(element, "template"));
    let sets = owners().flat_map(|owner| owner.children_named("instance_attributes")).map(resolved);
    let pairs = sets.flat_map(|set| set.children_named("nvpair")).map(resolved);
    let mut roles = owners().flat_map(|owner| pairs_named(owner, "meta_attributes", "target-role"));
    Some(Orders {
        parameters: pairs.map(|pair| (pair.attr("name"), pair.attr("value"))).collect(),
        is_told_to_stop: roles.any(|pair| pair.attr("value").is_some_and(|role| role.eq_ignore_ascii_case("Stopped"))),
    })
}
