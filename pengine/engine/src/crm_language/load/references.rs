//! Makes sure that everything exists that new elements refer to (LANG-20, LANG-45).

use std::collections::HashMap;

use super::{Command, Loader, defines_id};
use crate::cib::{ElementId, ElementRef};
use crate::crm_language::error::Problem;
use crate::crm_language::nearest;

/// The attributes of constraints that name a resource, a template or a tag.
pub(super) const RESOURCE_ATTRIBUTES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

impl Loader<'_> {
    pub(super) fn resolve_references(&mut self, commands: &[Command]) {
        let configuration = self.cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
        let with_id = configuration
            .filter(|element| defines_id(*element))
            .filter_map(|element| Some((element.id()?.to_owned(), element.element_id())));
        let by_id: HashMap<String, ElementId> = with_id.collect();
        for (element, command) in self.made_elements(commands) {
            if let Some(reference) = self.get(element).attr("id-ref").map(str::to_owned) {
                self.resolve(command, element, &reference, &by_id);
            }
            self.check_names(command, element);
        }
    }

    /// A reference may name a resource. Then it means the first list of the same kind in it (LANG-20).
    fn resolve(&mut self, command: &Command, element: ElementId, reference: &str, by_id: &HashMap<String, ElementId>) {
        let name = self.get(element).name();
        let target = by_id.get(reference).map(|&target| self.get(target));
        if target.is_some_and(|target| target.name() == name) {
            return;
        }
        let list = target.and_then(|target| target.children_named(name).find_map(ElementRef::id)).map(str::to_owned);
        match list {
            Some(list) => self.tree().set(element, "id-ref", &list),
            // Operations without an id can only be reached through their resource (LANG-32).
            None if name == "operations" && target.is_some() => {}
            None => self.fail(command, Problem::UnknownReference { id: reference.to_owned() }, reference),
        }
    }

    /// Resources, templates and tags in constraints must exist.
    fn check_names(&mut self, command: &Command, element: ElementId) {
        let at = self.get(element);
        let mut named: Vec<&str> = if at.name().starts_with("rsc_") {
            RESOURCE_ATTRIBUTES.iter().filter_map(|name| at.attr(name)).collect()
        } else {
            Vec::new()
        };
        named.extend(at.id().filter(|_| at.name() == "resource_ref"));
        let unknown = named.into_iter().find(|id| !self.existing.by_id.contains_key(*id)).map(str::to_owned);
        let template = at
            .attr("template")
            .filter(|id| self.existing.by_id.get(*id).is_none_or(|&known| self.get(known).name() != "template"));
        let template = template.map(str::to_owned);
        let node = at.attr("node").filter(|_| at.name() == "rsc_location" && !self.existing.nodes.is_empty());
        // The scheduler ignores the case of a node's name.
        let is_known = |name: &str| {
            self.existing.nodes.contains_key(name) || self.existing.nodes.keys().any(|known| known.eq_ignore_ascii_case(name))
        };
        let node = node.filter(|name| !is_known(name) && !defines_node(at, name)).map(str::to_owned);
        if let Some(id) = unknown {
            self.fail(command, self.unknown_resource(&id), &id);
        }
        if let Some(id) = template {
            let templates = self.existing.by_id.iter().filter(|(_, known)| self.get(**known).name() == "template");
            let nearest = nearest(&id, templates.map(|(id, _)| id.as_str()));
            self.fail(command, Problem::UnknownTemplate { id: id.clone(), nearest }, &id);
        }
        if let Some(name) = node {
            let nearest = nearest(&name, self.existing.nodes.keys().map(String::as_str));
            self.fail(command, Problem::UnknownNode { name: name.clone(), nearest }, &name);
        }
    }
}

/// Whether a resource in the document of a constraint makes a remote, guest or bundle node with this name.
fn defines_node(constraint: ElementRef<'_>, name: &str) -> bool {
    let resources = constraint.parent().and_then(|section| section.parent()?.child("resources"));
    resources.into_iter().flat_map(|all| all.descendants()).any(|at| match at.name() {
        "primitive" => at.id() == Some(name) && at.attr("type") == Some("remote"),
        "nvpair" => at.attr("name") == Some("remote-node") && at.attr("value") == Some(name),
        "bundle" => name.rsplit_once('-').is_some_and(|(id, _)| at.id() == Some(id)),
        _ => false,
    })
}
