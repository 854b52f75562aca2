//! Finds the resources whose plans may affect each other.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::cib::{Cib, ElementRef};

/// The attributes of constraints that name resources.
const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// Which resources the configuration connects.
#[derive(Debug)]
pub struct Connections<'c> {
    /// Groups of names that are connected.
    connections: Vec<Vec<&'c str>>,
    all: bool,
}

impl<'c> Connections<'c> {
    /// Reads them from the constraints, groups and clones.
    #[must_use]
    pub fn of(cib: &'c Cib) -> Self {
        let below = |section| cib.section(section).into_iter().flat_map(ElementRef::descendants);
        let constraints = below("constraints").filter(|element| matches!(element.name(), "rsc_order" | "rsc_colocation"));
        let mut connections: Vec<Vec<&str>> = constraints.map(names_in).collect();
        // Templates and tags connect resources only if a constraint names them.
        let named: BTreeSet<&str> = connections.iter().flatten().copied().collect();
        for element in below("resources") {
            let Some(id) = element.id() else { continue };
            if matches!(element.name(), "group" | "clone" | "master" | "bundle") {
                connections.push(element.children().filter_map(ElementRef::id).chain([id]).collect());
            }
            connections
                .extend(element.attr("template").filter(|template| named.contains(template)).map(|template| vec![template, id]));
        }
        for tag in below("tags").filter(|element| element.name() == "tag") {
            if let Some(id) = tag.id().filter(|id| named.contains(id)) {
                connections.push(tag.children().filter_map(ElementRef::id).chain([id]).collect());
            }
        }
        let options = below("crm_config").filter(|option| option.attr("name") == Some("placement-strategy"));
        let all = options.filter_map(|option| option.attr("value")).any(|strategy| strategy != "default");
        Self { connections, all }
    }

    /// Whether any resource may affect any other, because nodes have limited capacity.
    #[must_use]
    pub fn are_universal(&self) -> bool {
        self.all
    }

    /// These names and all that are connected to them. The capacity of nodes doesn't count here.
    pub fn reach(&self, from: impl Iterator<Item = &'c str>) -> BTreeSet<&'c str> {
        let mut connections_of: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (at, connection) in self.connections.iter().enumerate() {
            for name in connection {
                connections_of.entry(name).or_default().push(at);
            }
        }
        let mut followed = BTreeSet::new();
        let mut waiting: VecDeque<&str> = from.collect();
        let mut found = BTreeSet::new();
        while let Some(name) = waiting.pop_front() {
            if found.insert(name) {
                let connections = connections_of.remove(name).unwrap_or_default();
                let connections = connections.into_iter().filter(|&at| followed.insert(at));
                waiting.extend(connections.flat_map(|at| self.connections[at].iter().copied()));
            }
        }
        found
    }
}

/// The resources, templates and tags that a constraint names.
pub(crate) fn names_in(constraint: ElementRef<'_>) -> Vec<&str> {
    let references = constraint.descendants().filter(|element| element.name() == "resource_ref").filter_map(ElementRef::id);
    let attributes = REFERENCES.into_iter().filter_map(|name| constraint.attr(name));
    references.chain(attributes).collect()
}
