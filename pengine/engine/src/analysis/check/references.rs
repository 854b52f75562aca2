//! Finds references to missing elements: in `id-ref`, tags, templates and fencing levels.

use roxmltree::Node;
use rustc_hash::FxHashSet;

use super::{Code, collector::FindingCollector};
use crate::analysis::fencing::level_devices;

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    let ids = all_ids(collector);
    let devices: FxHashSet<&str> = collector.named("primitive").filter_map(|primitive| primitive.attribute("id")).collect();
    let templates: FxHashSet<&str> = collector.named("template").filter_map(|template| template.attribute("id")).collect();
    for element in collector.configuration() {
        if let Some(id) = element.attribute("id-ref") {
            check_id_ref(collector, element, id);
        }
        match element.tag_name().name() {
            "obj_ref" => {
                let id = element.attribute("id").unwrap_or_default();
                if !ids.contains(id) {
                    let suggestion = collector.suggest(id, ids.iter().copied());
                    add_dangling_reference(collector, element, "id", format!("nothing has the id '{id}'{suggestion}"));
                }
            }
            "primitive" => {
                if let Some(id) = element.attribute("template").filter(|id| !templates.contains(id)) {
                    let suggestion = collector.suggest(id, templates.iter().copied());
                    add_dangling_reference(collector, element, "template", format!("there is no template '{id}'{suggestion}"));
                }
            }
            "role" => {
                let id = element.attribute("id").unwrap_or_default();
                if !collector.element(id).is_some_and(|role| role.has_tag_name("acl_role")) {
                    add_dangling_reference(collector, element, "id", format!("there is no role '{id}'"));
                }
            }
            "rsc_colocation" => {
                let roles = ["rsc-role", "with-rsc-role"].map(|role| element.attribute(role));
                let is_own = |id: &&str| element.attribute("with-rsc") == Some(id) && roles[0] == roles[1];
                if let Some(id) = element.attribute("rsc").filter(is_own).filter(|id| devices.contains(id)) {
                    collector.typo(Code::InvalidValue, element, "with-rsc", format!("{id} is colocated with itself"));
                }
            }
            "fencing-level" => check_level(collector, element, &devices),
            _ => {}
        }
    }
}

/// All ids that a tag may name.
fn all_ids<'d>(collector: &FindingCollector<'d>) -> FxHashSet<&'d str> {
    let is_definition = |element: &Node<'_, '_>| !matches!(element.tag_name().name(), "obj_ref" | "resource_ref");
    collector.configuration().filter(is_definition).filter_map(|element| element.attribute("id")).collect()
}

fn check_id_ref<'d>(collector: &mut FindingCollector<'d>, element: Node<'d, 'd>, id: &str) {
    let kind = element.tag_name().name();
    let is_found = collector.element(id).is_some_and(|target| target.has_tag_name(kind));
    if !is_found {
        add_dangling_reference(collector, element, "id-ref", format!("there is no <{kind}> with the id '{id}'"));
    }
}

fn check_level<'d>(collector: &mut FindingCollector<'d>, level: Node<'d, 'd>, devices: &FxHashSet<&str>) {
    let names = level_devices(level.attribute("devices").unwrap_or_default());
    for name in names.filter(|name| !devices.contains(name)) {
        let suggestion = collector.suggest(name, devices.iter().copied());
        add_dangling_reference(collector, level, "devices", format!("there is no device '{name}'{suggestion}"));
    }
}

fn add_dangling_reference<'d>(collector: &mut FindingCollector<'d>, element: Node<'d, 'd>, attribute: &str, problem: String) {
    collector.note(Code::DanglingReference, element, attribute, problem);
}
