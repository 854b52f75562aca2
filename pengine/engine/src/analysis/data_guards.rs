//! The location constraints that keep outdated or half-repaired data from being used (LANG-12a).
//!
//! Such a guard belongs to the data, so it follows its resource to a new name, and only goes when the resource goes.

use std::collections::{BTreeMap, BTreeSet};

use super::explain::DRBD_CONSTRAINT;
use super::live_settings::guards_data;
use crate::cib::edit::is_resource;
use crate::cib::{ConfiguredResource, EditableCib, ElementRef};

pub(super) fn guards(cib: &EditableCib) -> BTreeMap<&str, ElementRef<'_>> {
    let locations = cib.section("constraints").into_iter().flat_map(|all| all.children_named("rsc_location"));
    locations.filter_map(|location| Some((location.id().filter(|id| guards_data(id))?, location))).collect()
}

/// The ids of the guards that a new configuration would add, change or lift, for resources that both configurations have.
pub(super) fn differing_guards(live: &EditableCib, new: &EditableCib) -> Vec<String> {
    let mut differing = BTreeSet::new();
    for (own, other) in [(live, new), (new, live)] {
        let others = guards(other);
        for (id, guard) in guards(own) {
            let is_same = |resource| guard.attr("rsc") == Some(resource) && others.get(id).is_some_and(|at| at.is_same_as(guard));
            if counterpart(guard, own, other).is_some_and(|resource| !is_same(resource)) {
                differing.insert(id.to_owned());
            }
        }
    }
    Vec::from_iter(differing)
}

pub(super) fn remove_guards(cib: &mut EditableCib, ids: &[String]) {
    let all = guards(cib);
    let unwanted = Vec::from_iter(ids.iter().filter_map(|id| Some(all.get(id.as_str())?.element_id())));
    unwanted.into_iter().for_each(|guard| cib.tree_mut().remove(guard));
}

/// Replaces these guards of a new configuration with the live ones.
pub(super) fn restore_guards(live: &EditableCib, new: &mut EditableCib, ids: &[String]) {
    remove_guards(new, ids);
    let live_guards = guards(live);
    for (&id, &guard) in ids.iter().filter_map(|id| live_guards.get_key_value(id.as_str())) {
        let Some(resource) = counterpart(guard, live, new).map(str::to_owned) else { continue };
        let section = new.section_mut("constraints");
        let copy = new.tree_mut().add_copy(Some(section), guard);
        new.tree_mut().set(copy, "rsc", &resource);
        // When the replica has caught up, DRBD's handler removes the constraint whose id ends with the present name of the clone.
        let stem = guard.attr("rsc").and_then(|former| id.strip_suffix(former)?.strip_suffix('-'));
        if let Some(stem) = stem.filter(|stem| stem.starts_with(DRBD_CONSTRAINT)) {
            new.tree_mut().set(copy, "id", &format!("{stem}-{resource}"));
        }
    }
}

/// The resource of another configuration that has the data of a guard.
fn counterpart<'o>(guard: ElementRef<'_>, own: &EditableCib, other: &'o EditableCib) -> Option<&'o str> {
    let name = guard.attr("rsc");
    let find = |primitive: ElementRef<'_>| {
        let is_renamed = |at: &ElementRef<'_>| is_same_service(primitive, *at) && resource(own, at.id()).is_none();
        resource(other, primitive.id()).or_else(|| resources(other).find(is_renamed))
    };
    let members = resource(own, name)?.descendants().filter(|at| at.name() == "primitive").filter_map(find);
    let wholes = Vec::from_iter(members.flat_map(ElementRef::ancestry).filter(|at| is_resource(at.name())));
    let is_top = |at: &&ElementRef<'_>| at.parent().is_some_and(|parent| parent.name() == "resources");
    // If the members part ways, the one that is still replicated has the data.
    let renamed = || wholes.iter().filter(is_top).min_by_key(|at| matches!(at.name(), "primitive" | "group"));
    wholes.iter().find(|at| at.id() == name).or_else(renamed).copied().or_else(|| resource(other, name))?.id()
}

fn is_same_service(one: ElementRef<'_>, other: ElementRef<'_>) -> bool {
    let [one, other] = [one, other].map(ConfiguredResource::of).map(|resource| {
        let parameters = resource.pairs("instance_attributes").map(|pair| (pair.attr("name"), pair.attr("value")));
        (resource.agent(), BTreeSet::from_iter(parameters))
    });
    one == other
}

fn resources(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("resources").into_iter().flat_map(ElementRef::descendants).filter(|at| is_resource(at.name()))
}

fn resource<'c>(cib: &'c EditableCib, id: Option<&str>) -> Option<ElementRef<'c>> {
    resources(cib).find(|at| at.id() == id)
}
