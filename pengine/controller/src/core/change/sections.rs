//! Finds misspelled and missing sections. The engine skips what it doesn't know, and stops each service that it doesn't find.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::ElementRef;

use super::SECTIONS;
use crate::rejection::Rejection;

/// The sections that each configuration has.
const REQUIRED: [&str; 4] = ["crm_config", "nodes", "resources", "constraints"];

/// What a change is compared with. Mistakes that were there before may stay.
pub(super) struct Layout {
    mistakes: BTreeSet<String>,
    /// The required sections that have something in them.
    filled: Vec<&'static str>,
}

impl Layout {
    pub(super) fn of(cib: &Cib) -> Self {
        let is_filled = |name: &&str| section(cib, name).is_some_and(|section| section.children().next().is_some());
        Self { mistakes: mistakes(cib).into_iter().collect(), filled: REQUIRED.into_iter().filter(is_filled).collect() }
    }

    /// Refuses a changed document with a new mistake, or without a section that was in use.
    pub(super) fn check(&self, changed: &Cib) -> Result<(), Rejection> {
        let missing = || {
            self.filled
                .iter()
                .copied()
                .find(|name| section(changed, name).is_none())
                .map(|name| Rejection::MissingSection(name.to_owned()))
        };
        let mistake = mistakes(changed).into_iter().find(|mistake| !self.mistakes.contains(mistake));
        mistake.map(Rejection::Mistake).or_else(missing).map_or(Ok(()), Err)
    }
}

fn section<'c>(cib: &'c Cib, name: &str) -> Option<ElementRef<'c>> {
    cib.root().child("configuration")?.child(name)
}

/// The elements that can be in an element, if it leads to resources or to the rules for them.
fn allowed_in(parent: &str) -> Option<&'static [&'static str]> {
    Some(match parent {
        "cib" => &["configuration", "status"],
        "configuration" => &SECTIONS,
        "resources" => &["primitive", "group", "clone", "master", "bundle", "template"],
        "group" => &["primitive", "meta_attributes", "instance_attributes", "utilization", "description"],
        "clone" | "master" => &["primitive", "group", "meta_attributes", "instance_attributes", "utilization", "description"],
        "primitive" | "template" => &["operations", "meta_attributes", "instance_attributes", "utilization", "description"],
        "meta_attributes" | "instance_attributes" | "utilization" | "cluster_property_set" => &["nvpair", "rule"],
        "op" => &["meta_attributes", "instance_attributes", "description"],
        "node" => &["instance_attributes", "utilization", "description"],
        "rsc_location" => &["rule", "resource_set", "lifetime", "description"],
        "rsc_colocation" | "rsc_order" | "rsc_ticket" => &["resource_set", "lifetime", "description"],
        "resource_set" => &["resource_ref"],
        "rule" => &["rule", "expression", "date_expression", "rsc_expression", "op_expression"],
        "tag" => &["obj_ref"],
        "operations" => &["op"],
        "constraints" => &["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"],
        "crm_config" => &["cluster_property_set"],
        "nodes" => &["node"],
        "rsc_defaults" | "op_defaults" => &["meta_attributes"],
        "fencing-topology" => &["fencing-level"],
        "tags" => &["tag"],
        "alerts" => &["alert"],
        _ => return None,
    })
}

/// A text for each element that the engine would skip.
fn mistakes(cib: &Cib) -> Vec<String> {
    let mut found = Vec::new();
    let mut parents = vec![cib.root()];
    while let Some(parent) = parents.pop() {
        let Some(allowed) = allowed_in(parent.name()) else { continue };
        let has_sections = matches!(parent.name(), "cib" | "configuration");
        let mut seen = BTreeSet::new();
        for child in parent.children() {
            if !allowed.contains(&child.name()) {
                let (child, parent, allowed) = (tag(child), tag(parent), allowed.join(", "));
                found.push(format!("{child} can't be in {parent}, and the cluster would ignore it; use one of: {allowed}"));
            } else if has_sections && child.name() != "status" && !seen.insert(child.name()) {
                found.push(format!("{} appears twice, and the cluster would ignore one of them. Merge them", tag(child)));
            } else {
                parents.push(child);
            }
        }
    }
    found
}

fn tag(element: ElementRef<'_>) -> String {
    let name = element.name();
    element.id().map_or_else(|| format!("<{name}>"), |id| format!("<{name} id=\"{id}\">"))
}
