//! Removes resources and meta-attributes that 4.0 doesn't support (steps p and q of CIB section 2.1).

use std::cmp::Reverse;

use rustc_hash::{FxHashMap, FxHashSet};

use super::Upgrade;
use crate::cib::{ElementId, ElementRef, HealthWords, Score};

/// Maps the ids of templates with an unsupported class to that class.
type UnsupportedTemplates = FxHashMap<String, String>;

impl Upgrade<'_> {
    pub(super) fn remove_unsupported(&mut self) {
        let elements = self.elements_with_sets_last();
        let templates = self.unsupported_templates(&elements);
        let mut removed_elements = FxHashSet::default();
        let mut removed_ids = FxHashSet::default();
        for id in elements {
            if removed_elements.contains(&id) {
                continue;
            }
            let element = self.tree.get(id);
            if let Some(note) = resource_removal_note(element, &templates) {
                removed_elements.extend(element.descendants().map(ElementRef::element_id));
                let resources = element.descendants().filter(|inner| is_resource(inner.name()));
                removed_ids.extend(resources.filter_map(ElementRef::id).map(str::to_owned));
                self.note(note);
                self.discard(id);
            } else if let Some(note) = pair_removal_note(element) {
                self.note(note);
                self.discard(id);
            }
        }
        if !removed_ids.is_empty() {
            self.remove_references(&removed_ids);
        }
    }

    /// Returns all elements of the configuration in the order after step h: the sets of an element follow its other children, sorted by
    /// score. Only the order of the messages depends on it.
    fn elements_with_sets_last(&self) -> Vec<ElementId> {
        let mut found = Vec::new();
        let mut open = vec![self.tree.get(self.root)];
        while let Some(element) = open.pop() {
            found.push(element.element_id());
            let mut children: Vec<_> = element.children().filter(|child| child.name() != "status").collect();
            children.sort_by_key(|&child| is_set(child.name()).then(|| Reverse(score_of(child))));
            open.extend(children.into_iter().rev());
        }
        found
    }

    fn unsupported_templates(&self, elements: &[ElementId]) -> UnsupportedTemplates {
        let elements = elements.iter().map(|&id| self.tree.get(id));
        let templates = elements.filter(|element| element.name() == "template");
        templates.filter_map(|template| Some((template.id()?.to_owned(), own_unsupported_class(template)?.to_owned()))).collect()
    }

    /// Removes constraints that name removed resources, and removes these resources from resource sets.
    fn remove_references(&mut self, removed: &FxHashSet<String>) {
        for id in self.elements() {
            let element = self.tree.get(id);
            if element.parent().is_none_or(|parent| parent.name() != "constraints") {
                continue;
            }
            let is_removed = |name: &str| element.attr(name).is_some_and(|id| removed.contains(id));
            if crate::cib::RESOURCE_REFERENCES.into_iter().any(is_removed) {
                self.discard(id);
                continue;
            }
            let sets = self.children(id, "resource_set");
            let emptied = sets.iter().filter(|&&set| self.remove_members(set, removed)).count();
            if emptied > 0 && emptied == sets.len() {
                self.discard(id);
            }
        }
    }

    /// Removes resources from a resource set. If the set becomes empty, removes it too, and returns true.
    fn remove_members(&mut self, set: ElementId, removed: &FxHashSet<String>) -> bool {
        let members = self.children(set, "resource_ref");
        let is_removed = |member: &ElementId| self.attr(*member, "id").is_some_and(|id| removed.contains(id));
        let gone: Vec<_> = members.iter().copied().filter(is_removed).collect();
        let emptied = !gone.is_empty() && gone.len() == members.len();
        for member in gone {
            self.discard(member);
        }
        if emptied {
            self.discard(set);
        }
        emptied
    }
}

fn is_set(name: &str) -> bool {
    matches!(name, "cluster_property_set" | "instance_attributes" | "meta_attributes" | "utilization")
}

fn score_of(set: ElementRef<'_>) -> Score {
    set.attr("score").and_then(|text| Score::parse(text, HealthWords::default())).unwrap_or_default()
}

fn is_resource(name: &str) -> bool {
    matches!(name, "primitive" | "template" | "group" | "clone" | "bundle")
}

/// Returns the class of an element if it is unsupported.
fn own_unsupported_class(element: ElementRef<'_>) -> Option<&str> {
    element.attr("class").filter(|class| ["nagios", "upstart"].iter().any(|unsupported| class.eq_ignore_ascii_case(unsupported)))
}

/// Returns the class of a primitive or its template if it is unsupported.
fn unsupported_class<'a>(primitive: ElementRef<'a>, templates: &'a UnsupportedTemplates) -> Option<&'a str> {
    own_unsupported_class(primitive).or_else(|| templates.get(primitive.attr("template")?).map(String::as_str))
}

/// Step p: returns the message for a resource if it must be removed.
fn resource_removal_note(element: ElementRef<'_>, templates: &UnsupportedTemplates) -> Option<String> {
    let shown = element.attr("id").unwrap_or_default();
    match element.name() {
        "template" => own_unsupported_class(element)
            .map(|class| format!("WARNING: Dropping template {shown} because {class} resources are no longer supported")),
        "primitive" => unsupported_class(element, templates)
            .map(|class| format!("WARNING: Dropping resource {shown} because {class} resources are no longer supported")),
        "group" | "clone" if becomes_empty(element, templates) => {
            let kind = element.name();
            Some(format!("INFO: Dropping {kind} {shown} because it would become empty"))
        }
        "bundle" if element.child("rkt").is_some() => {
            Some(format!("WARNING: Dropping bundle resource {shown} because rkt containers are no longer supported"))
        }
        _ => None,
    }
}

/// Whether all members of a group or clone must be removed.
fn becomes_empty(element: ElementRef<'_>, templates: &UnsupportedTemplates) -> bool {
    let mut members = element.children().filter(|child| is_resource(child.name())).peekable();
    members.peek().is_some()
        && members.all(|member| match member.name() {
            "primitive" => unsupported_class(member, templates).is_some(),
            "group" if element.name() == "clone" => becomes_empty(member, templates),
            _ => false,
        })
}

/// Step q: returns the message for a meta-attribute if it must be removed.
fn pair_removal_note(pair: ElementRef<'_>) -> Option<String> {
    if pair.name() != "nvpair" {
        return None;
    }
    let name = pair.attr("name")?;
    if !matches!(name, "restart-type" | "can_fail" | "role_after_failure") {
        return None;
    }
    let set = pair.parent().filter(|set| set.name() == "meta_attributes")?;
    let owner = set.parent()?.name();
    let advice = if name == "restart-type" {
        (is_resource(owner) || owner == "rsc_defaults").then_some("\"kind\" attribute for relevant constraints")?
    } else {
        matches!(owner, "op" | "op_defaults").then_some("\"on-fail\" operation attribute instead")?
    };
    let set = set.attr("id").unwrap_or_default();
    Some(format!(
        "WARNING: Dropping {name} meta-attribute from {set} because it is no longer supported. Consider setting the {advice}"
    ))
}
