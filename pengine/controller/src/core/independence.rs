//! Finds the part of a plan that can start while agents are still running.
//!
//! A decision that is made while a resource starts can't know how that ends. So it leaves out this resource, and everything
//! that the configuration connects to it, directly or through others. The rest of the plan doesn't wait.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::transition::precautions::with_dependents;
use pengine::transition::{ElementKind, GraphAction, Transition};

use super::document::base_name;

/// The attributes of constraints that name resources.
const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// A resource that an agent is working on, with its node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct BusyResource<'a> {
    /// The resource's name in histories.
    pub resource: &'a str,
    /// The node's name.
    pub node: &'a str,
}

/// The part of a transition that doesn't depend on running agents.
#[must_use]
pub fn independent_part(transition: Transition, cib: &Cib, busy: &BTreeSet<BusyResource<'_>>) -> Transition {
    if busy.is_empty() {
        return transition;
    }
    let busy_nodes: BTreeSet<&str> = busy.iter().map(|at| at.node).collect();
    let dependencies = Dependencies::of(cib);
    let connected = (!dependencies.all).then(|| dependencies.reach(busy.iter().map(|at| base_name(at.resource))));
    without_actions(transition, |action| match action.resource("id") {
        Some(resource) => connected.as_ref().is_none_or(|connected| connected.contains(base_name(resource))),
        None => {
            let is_busy = || action.attribute("on_node").is_some_and(|node| busy_nodes.contains(node));
            action.attribute("operation") == Some("do_shutdown") && is_busy()
        }
    })
}

/// These resources and all that constraints, groups and clones connect to them. The limited capacity of nodes doesn't count here.
pub fn connected_to<'c>(cib: &'c Cib, names: impl Iterator<Item = &'c str>) -> BTreeSet<&'c str> {
    Dependencies::of(cib).reach(names)
}

/// A transition without some of its actions and all that wait for them.
#[must_use]
pub fn without_actions(mut transition: Transition, is_left_out: impl Fn(&GraphAction) -> bool) -> Transition {
    let left_out = with_dependents(&transition, is_left_out);
    transition.synapses.retain(|synapse| !left_out.contains(&synapse.action.id));
    // Pseudo-actions alone do nothing.
    if !left_out.is_empty() && transition.synapses.iter().all(|synapse| synapse.action.kind == ElementKind::Pseudo) {
        transition.synapses.clear();
    }
    transition
}

/// Which resources the configuration connects.
struct Dependencies<'c> {
    /// Groups of names that are connected.
    connections: Vec<Vec<&'c str>>,
    /// Any resource may affect any other, because nodes have limited capacity.
    all: bool,
}

impl<'c> Dependencies<'c> {
    fn of(cib: &'c Cib) -> Self {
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

    /// These names and all that are connected to them.
    fn reach(&self, from: impl Iterator<Item = &'c str>) -> BTreeSet<&'c str> {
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
fn names_in(constraint: ElementRef<'_>) -> Vec<&str> {
    let references = constraint.descendants().filter(|element| element.name() == "resource_ref").filter_map(ElementRef::id);
    let attributes = REFERENCES.into_iter().filter_map(|name| constraint.attr(name));
    references.chain(attributes).collect()
}
