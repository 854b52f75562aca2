//! Describes configurations, to find out whether two of them are the same.

use pengine::cib::{EditableCib, ElementRef};

/// What matters in a comparison, besides the elements and their attributes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Strictness {
    /// The ids of all elements, and their order.
    Ids,
    /// Only the ids that commands of the configuration language give. The order of elements is that of the language.
    Meaning,
}

/// Attributes that say what holds without them.
const DEFAULTS: [(&str, &str); 5] =
    [("sequential", "true"), ("require-all", "true"), ("boolean-op", "and"), ("type", "string"), ("type", "normal")];

/// Describes each section of a configuration. The order of the sections and of attributes doesn't matter.
#[must_use]
pub fn describe(cib: &EditableCib, strictness: Strictness) -> Vec<String> {
    let sections = cib.section("configuration").into_iter().flat_map(ElementRef::children);
    let filled = sections.filter(|section| section.children().next().is_some());
    let mut described: Vec<String> = filled.map(|section| describe_element(section, strictness, 0)).collect();
    described.sort_unstable();
    described
}

fn describe_element(element: ElementRef<'_>, strictness: Strictness, depth: usize) -> String {
    let is_resource = matches!(element.name(), "primitive" | "group" | "clone" | "master" | "bundle");
    let is_reference = matches!(element.name(), "resource_ref" | "obj_ref" | "role");
    let keeps_id = strictness == Strictness::Ids || depth == 1 || is_resource || is_reference;
    let attributes = element.attributes().filter(|(name, _)| *name != "id" || keeps_id);
    let attributes = attributes.filter(|pair| strictness == Strictness::Ids || !DEFAULTS.contains(pair));
    let mut attributes: Vec<String> = attributes.map(|(name, value)| format!("{name}={value:?}")).collect();
    attributes.sort_unstable();
    let mut children: Vec<String> = element.children().map(|child| describe_element(child, strictness, depth + 1)).collect();
    let has_order = matches!(element.name(), "group" | "resource_set" | "tag") || element.name().starts_with("rsc_");
    if strictness == Strictness::Meaning && !has_order {
        children.sort_unstable();
    }
    format!("<{} {}>\n{}</>\n", element.name(), attributes.join(" "), children.concat())
}
