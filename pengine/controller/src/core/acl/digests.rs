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
    // None if the user sees all parameters of the primitive.
    let is_changed_in_secret = |id: &str| {
        let primitive = new.get(id).copied();
        let is_open = primitive.is_some_and(|primitive| sources(primitive).all(|source| is_known(source, table)));
        (!is_open).then(|| primitive.map(parameters) != old.get(id).copied().map(parameters))
    };
    withhold_unfencing(view, cib, is_changed_in_secret);
    let histories = cib.section("status").into_iter().flat_map(ElementRef::descendants);
    for history in histories.filter(|element| element.name() == "lrm_resource") {
        let Some(is_changed) = is_changed_in_secret(base_name(history.id().unwrap_or_default())) else { continue };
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

/// Whether a node attribute has the digests of the devices that have unfenced its node.
#[must_use]
pub fn has_digests(attribute: &str) -> bool {
    attribute.starts_with("#digests-")
}

/// Such attributes list `DEVICE:AGENT:DIGEST,` for each device.
fn withhold_unfencing(view: &mut Cib, cib: &Cib, is_changed_in_secret: impl Fn(&str) -> Option<bool>) {
    let pairs = cib.section("status").into_iter().flat_map(ElementRef::descendants);
    for pair in pairs.filter(|pair| pair.attr("name").is_some_and(has_digests)) {
        let mut shown = String::new();
        for (device, digest) in pair.attr("value").unwrap_or_default().split(',').filter_map(|entry| entry.rsplit_once(':')) {
            let digest = match is_changed_in_secret(device.split(':').next().unwrap_or_default()) {
                None => digest,
                Some(true) => OUTDATED,
                Some(false) => WITHHELD,
            };
            shown.extend([device, ":", digest, ","]);
        }
        view.tree_mut().set(pair.element_id(), "value", &shown);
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
