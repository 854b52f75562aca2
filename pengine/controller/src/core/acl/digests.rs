//! The digests in a user's view of the document.
//!
//! With a digest and all other parameters, a user could find a hidden one by trying values. But without any digest, each plan that is made
//! from the view would restart the resource.

use std::collections::HashMap;

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::record::{OUTDATED, WITHHELD};

use super::rights::Table;
use crate::core::base_name;

/// Takes the digests of resources with hidden parameters out of a view of `cib`, which is the `present` document or a changed one.
pub(super) fn withhold(view: &mut Cib, cib: &Cib, present: &Cib, table: &Table) {
    let (new, old) = (primitives(cib), primitives(present));
    let histories = cib.section("status").into_iter().flat_map(ElementRef::descendants);
    for history in histories.filter(|element| element.name() == "lrm_resource") {
        let id = base_name(history.id().unwrap_or_default());
        let primitive = new.get(id).copied();
        if primitive.is_some_and(|primitive| sources(primitive).all(|source| is_known(source, table))) {
            continue;
        }
        let is_changed = primitive.map(parameters) != old.get(id).copied().map(parameters);
        for entry in history.children() {
            let (tree, element) = (view.tree_mut(), entry.element_id());
            tree.unset(element, "op-secure-digest");
            if entry.attr("op-digest") == Some(OUTDATED) {
                continue;
            }
            tree.unset(element, "op-restart-digest");
            if is_changed {
                tree.unset(element, "op-digest");
            } else if entry.attr("op-digest").is_some() {
                tree.set(element, "op-digest", WITHHELD);
            }
        }
    }
}

fn primitives(cib: &Cib) -> HashMap<&str, ElementRef<'_>> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    resources.filter(|element| element.name() == "primitive").filter_map(|element| Some((element.id()?, element))).collect()
}

/// The elements that a primitive's digests depend on: its own, the parameters of the resources around it, and default timeouts.
fn sources(primitive: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    let around = std::iter::successors(primitive.parent(), |element| element.parent());
    let inherited = around.filter_map(|element| match element.name() {
        "resources" => None,
        "configuration" => Some(element.children_named("op_defaults")),
        _ => Some(element.children_named("instance_attributes")),
    });
    std::iter::once(primitive).chain(inherited.flatten()).flat_map(ElementRef::descendants)
}

/// Whether the user sees all that an element stands for. Rules and references may depend on hidden elements elsewhere.
fn is_known(element: ElementRef<'_>, table: &Table) -> bool {
    table.may_read(element.element_id())
        && element.name() != "rule"
        && element.attr("id-ref").or(element.attr("template")).is_none()
}

fn parameters(primitive: ElementRef<'_>) -> Vec<[Option<&str>; 2]> {
    let pairs = sources(primitive).filter(|element| element.name() == "instance_attributes").flat_map(ElementRef::children);
    pairs.map(|pair| [pair.attr("name"), pair.attr("value")]).collect()
}
