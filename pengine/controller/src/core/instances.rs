//! Finds out where some primitives are active, without reading the others.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::edit::is_resource;
use pengine::cib::{ElementRef, makes_node};
use pengine::report::document::PrimitiveStatus;

use super::context::Context;
use super::document::{Document, Draft, base_name};

/// The nodes that a part of the document has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Nodes {
    All,
    /// Those where its resources are not known to be stopped.
    WhereActive,
}

impl Context {
    /// The active instances of some primitives, as the configuration of a draft would see the present state.
    pub fn instances_after(&self, primitives: &BTreeSet<&str>, draft: &Draft) -> Vec<PrimitiveStatus> {
        self.instances_of(primitives, &draft.cib, || self.document.after(draft))
    }

    /// `configuration` may be a part. `whole` has all of it, with the present state.
    fn instances_of(
        &self,
        primitives: &BTreeSet<&str>,
        configuration: &Cib,
        whole: impl FnOnce() -> Cib,
    ) -> Vec<PrimitiveStatus> {
        if primitives.is_empty() {
            return Vec::new();
        }
        let read = |cib: Cib| {
            let mut active = self.active_in(&cib);
            active.retain(|instance| primitives.contains(base_name(&instance.name)));
            active
        };
        let alone = self.document.part_with(primitives, configuration, Nodes::WhereActive).map(read);
        // What a failure leads to depends on whether another resource gets the node fenced.
        let alone = alone.filter(|found| found.iter().all(|instance| !instance.failed && !instance.blocked));
        alone.unwrap_or_else(|| read(whole()))
    }

    /// The same with the present configuration.
    pub fn present_instances_of(&self, primitives: &BTreeSet<&str>) -> Vec<PrimitiveStatus> {
        self.instances_of(primitives, self.document.cib(), || self.document.cib().clone())
    }
}

impl Document {
    /// The present state and a configuration, with only some primitives and their groups and clones. None if these refer to other
    /// resources, or if nodes depend on resources.
    pub(crate) fn part_with(&self, primitives: &BTreeSet<&str>, configuration: &Cib, nodes: Nodes) -> Option<Cib> {
        let (present, catalog) = (self.cib(), self.catalog());
        let other = (!std::ptr::eq(configuration, present)).then_some(configuration);
        let other_tops = || other.and_then(Cib::resources).into_iter().flat_map(ElementRef::children);
        if catalog.makes_nodes || other_tops().flat_map(ElementRef::descendants).any(makes_node) {
            return None;
        }
        let mut related = primitives.clone();
        let tops = primitives.iter().filter_map(|id| catalog.top_of(id)).map(|top| present.element(top));
        for top in tops.chain(other_tops().filter(|&top| parts(top).any(|id| primitives.contains(id)))) {
            related.extend(parts(top));
        }
        let nodes = (nodes == Nodes::WhereActive).then(|| present.nodes_that_may_have(&related));
        let is_whole = |id: &&&str| catalog.top_of(id) == catalog.element_of(id);
        let tops = related.iter().filter(is_whole).filter_map(|id| catalog.top_of(id));
        let mut part =
            present.with_only(&Vec::from_iter(catalog.templates.iter().copied().chain(tops)), &related, nodes.as_ref());
        if let Some(other) = other {
            let tops = other_tops().filter(|top| top.name() == "template" || top.id().is_some_and(|id| related.contains(id)));
            part =
                self.combine(part, other.with_only(&Vec::from_iter(tops.map(ElementRef::element_id)), &related, nodes.as_ref()));
        }
        let has_references = part.root().child("configuration")?.descendants().any(|element| element.attr("id-ref").is_some());
        (!has_references).then_some(part)
    }
}

/// The ids of a resource and of the resources in it.
fn parts(top: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let inner = (top.name() != "primitive").then(|| top.descendants().skip(1).filter(|part| is_resource(part.name())));
    std::iter::once(top).chain(inner.into_iter().flatten()).filter_map(ElementRef::id)
}
