//! The location constraints that keep outdated or half-repaired data from being used (LANG-12a).
//!
//! Such a guard belongs to the data, so it follows its resource to a new name. The data outlast even the removal of the resource.

use std::collections::{BTreeMap, BTreeSet};

use super::live_settings::guards_data;
use crate::agent::drbd_constraint_stem;
use crate::cib::edit::is_resource;
use crate::cib::{ConfiguredResource, EditableCib, ElementRef};

pub(super) fn guards(cib: &EditableCib) -> BTreeMap<&str, ElementRef<'_>> {
    guards_in(cib.root())
}

fn guards_in(root: ElementRef<'_>) -> BTreeMap<&str, ElementRef<'_>> {
    let locations = section(root, "constraints").into_iter().flat_map(|all| all.children_named("rsc_location"));
    locations.filter_map(|location| Some((location.id().filter(|id| guards_data(id))?, location))).collect()
}

/// The guards that a change of a CIB removes together with their resources, as the ids of both.
#[must_use]
pub fn guards_of_removed<'c>(before: ElementRef<'c>, after: ElementRef<'_>) -> Vec<(&'c str, &'c str)> {
    let kept = BTreeSet::from_iter(guards_in(after).into_iter().map(|(id, guard)| stem(guard).unwrap_or(id)));
    let lifted = guards_in(before).into_iter().filter(|&(id, guard)| !kept.contains(stem(guard).unwrap_or(id)));
    let named = lifted.filter_map(|(id, guard)| Some((id, guard.attr("rsc")?)));
    named.filter(|&(_, name)| resource(after, Some(name)).is_none()).collect()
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
    for &guard in ids.iter().filter_map(|id| live_guards.get(id.as_str())) {
        let Some(resource) = counterpart(guard, live, new).map(str::to_owned) else { continue };
        let section = new.section_mut("constraints");
        let copy = new.tree_mut().add_copy(Some(section), guard);
        new.tree_mut().set(copy, "rsc", &resource);
        if let Some(stem) = stem(guard) {
            new.tree_mut().set(copy, "id", &format!("{stem}{resource}"));
        }
    }
}

fn stem(guard: ElementRef<'_>) -> Option<&str> {
    drbd_constraint_stem(guard.id()?, guard.attr("rsc")?)
}

/// The resource of another configuration that has the data of a guard.
fn counterpart<'o>(guard: ElementRef<'_>, own: &EditableCib, other: &'o EditableCib) -> Option<&'o str> {
    let (name, own, other) = (guard.attr("rsc"), own.root(), other.root());
    let guarded = resource(own, name)?;
    let find = |primitive: ElementRef<'_>| {
        let is_renamed = |at: &ElementRef<'_>| is_same_service(primitive, *at) && resource(own, at.id()).is_none();
        resource(other, primitive.id()).or_else(|| resources(other).find(is_renamed))
    };
    let is_top = |at: ElementRef<'_>| at.parent().is_some_and(|parent| parent.name() == "resources");
    let members = guarded.descendants().filter(|at| at.name() == "primitive").filter_map(find);
    let wholes = members.flat_map(ElementRef::ancestry).filter(|&at| is_top(at) || at.id() == name && !is_top(guarded));
    // If the members part ways, the one that is still replicated has the data.
    let nearest = wholes.min_by_key(|at| (at.id() != name, matches!(at.name(), "primitive" | "group")));
    nearest.or_else(|| resource(other, name))?.id()
}

fn is_same_service(one: ElementRef<'_>, other: ElementRef<'_>) -> bool {
    let [one, other] = [one, other].map(ConfiguredResource::of).map(|resource| {
        let parameters = resource.pairs("instance_attributes").map(|pair| (pair.attr("name"), pair.attr("value")));
        (resource.agent(), BTreeSet::from_iter(parameters))
    });
    one == other
}

fn section<'c>(root: ElementRef<'c>, name: &str) -> Option<ElementRef<'c>> {
    root.child("configuration")?.child(name)
}

fn resources(root: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    section(root, "resources").into_iter().flat_map(ElementRef::descendants).filter(|at| is_resource(at.name()))
}

fn resource<'c>(root: ElementRef<'c>, id: Option<&str>) -> Option<ElementRef<'c>> {
    resources(root).find(|at| at.id() == id)
}
