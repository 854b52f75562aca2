//! Finds out where some primitives are active, without reading the others.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::{ElementRef, TieGraph, TieKind, makes_node};
use pengine::report::document::PrimitiveStatus;

use super::context::Context;
use super::document::base_name;

impl Context {
    /// The active instances of some primitives, as a configuration would see the present state.
    pub fn instances_of(&self, primitives: &BTreeSet<&str>, configuration: &Cib) -> Vec<PrimitiveStatus> {
        if primitives.is_empty() {
            return Vec::new();
        }
        let read = |cib: Cib| {
            let mut active = self.active_in(&cib);
            active.retain(|instance| primitives.contains(base_name(&instance.name)));
            active
        };
        let alone = related(primitives, [configuration, self.document.cib()]).map(|related| {
            read(self.document.part_with_configuration(configuration, |element| is_of_another(element, &related)))
        });
        // What a failure leads to depends on whether another resource gets the node fenced.
        let alone = alone.filter(|found| found.iter().all(|instance| !instance.failed && !instance.blocked));
        alone.unwrap_or_else(|| read(self.document.with_configuration(configuration)))
    }

    /// The same with the present configuration.
    pub fn present_instances_of(&self, primitives: &BTreeSet<&str>) -> Vec<PrimitiveStatus> {
        self.instances_of(primitives, self.document.cib())
    }
}

/// The primitives with their groups and clones, and the other members of these. None if resources refer to each other, or if nodes
/// depend on resources.
fn related<'c>(primitives: &BTreeSet<&'c str>, documents: [&'c Cib; 2]) -> Option<BTreeSet<&'c str>> {
    let mut elements = documents.into_iter().filter_map(Cib::resources).flat_map(ElementRef::descendants);
    if elements.any(|element| makes_node(element) || element.attr("id-ref").is_some()) {
        return None;
    }
    let family = |cib: &'c Cib| TieGraph::of(cib.root(), |kind| kind == TieKind::Whole).reach(primitives.iter().copied());
    Some(documents.into_iter().flat_map(family).collect())
}

/// Whether an element is the configuration or a history of a resource that is not among these.
fn is_of_another(element: ElementRef<'_>, related: &BTreeSet<&str>) -> bool {
    matches!(element.name(), "lrm_resource" | "primitive" | "group" | "clone" | "master")
        && !element.id().is_some_and(|id| related.contains(base_name(id)))
}
