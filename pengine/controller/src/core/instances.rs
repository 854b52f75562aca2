//! Finds out where some primitives are active, without reading the others.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::edit::is_resource;
use pengine::cib::{ElementRef, makes_node};
use pengine::report::document::PrimitiveStatus;

use super::context::Context;
use super::document::{Document, base_name};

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
        let alone = self.document.part_with(primitives, configuration).map(read);
        // What a failure leads to depends on whether another resource gets the node fenced.
        let alone = alone.filter(|found| found.iter().all(|instance| !instance.failed && !instance.blocked));
        alone.unwrap_or_else(|| read(self.document.with_configuration(configuration)))
    }

    /// The same with the present configuration.
    pub fn present_instances_of(&self, primitives: &BTreeSet<&str>) -> Vec<PrimitiveStatus> {
        self.instances_of(primitives, self.document.cib())
    }
}

impl Document {
    /// The present state and a configuration, with only some primitives and their groups and clones. None if these refer to other
    /// resources, or if nodes depend on resources.
    pub(crate) fn part_with(&self, primitives: &BTreeSet<&str>, configuration: &Cib) -> Option<Cib> {
        let present = self.cib();
        let other = (!std::ptr::eq(configuration, present)).then_some(configuration);
        let other_tops = || other.and_then(Cib::resources).into_iter().flat_map(ElementRef::children);
        if self.catalog().makes_nodes || other_tops().flat_map(ElementRef::descendants).any(makes_node) {
            return None;
        }
        let mut related = primitives.clone();
        let tops = primitives.iter().filter_map(|id| self.catalog().top_of(id)).map(|top| present.element(top));
        for top in tops.chain(other_tops().filter(|&top| parts(top).any(|id| primitives.contains(id)))) {
            related.extend(parts(top));
        }
        let part = self.part_with_configuration(configuration, &related);
        let has_references = part.root().child("configuration")?.descendants().any(|element| element.attr("id-ref").is_some());
        (!has_references).then_some(part)
    }
}

/// The ids of a resource and of the resources in it.
fn parts(top: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let inner = (top.name() != "primitive").then(|| top.descendants().skip(1).filter(|part| is_resource(part.name())));
    std::iter::once(top).chain(inner.into_iter().flatten()).filter_map(ElementRef::id)
}
