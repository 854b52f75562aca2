//! Finds resources in a configuration without reading all of them.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::edit::is_resource;
use pengine::cib::{ConfiguredResource, ElementId, ElementRef, PieceIndex, makes_node};
use rustc_hash::FxHashMap;

/// The resources of one configuration.
#[derive(Debug, Clone, Default)]
pub(super) struct Catalog {
    /// The element of each resource, and that of the outermost one around it.
    elements: FxHashMap<String, (ElementId, ElementId)>,
    /// Whether any resource defines a remote, guest or bundle node.
    pub makes_nodes: bool,
    pub templates: Vec<ElementId>,
    pub fence_devices: BTreeSet<String>,
    /// Whether a location constraint may concern a fence device.
    pub locates_fence_devices: bool,
}

impl Catalog {
    pub fn of(cib: &Cib) -> Self {
        let mut catalog = Self::default();
        for top in cib.resources().into_iter().flat_map(ElementRef::children) {
            catalog.templates.extend((top.name() == "template").then_some(top.element_id()));
            for element in top.descendants() {
                catalog.makes_nodes |= makes_node(element);
                let Some(id) = element.id().filter(|_| is_resource(element.name())) else { continue };
                catalog.elements.entry(id.to_owned()).or_insert((element.element_id(), top.element_id()));
                if ConfiguredResource::of(element).is_fence_device() {
                    catalog.fence_devices.insert(id.to_owned());
                }
            }
        }
        let with_devices = BTreeSet::from_iter(catalog.fence_devices.iter().filter_map(|id| catalog.top_of(id)));
        // Patterns, sets, tags and templates can stand for any resource.
        let is_of_other = |location: ElementRef<'_>| {
            location.attr("rsc").and_then(|id| catalog.top_of(id)).is_some_and(|top| !with_devices.contains(&top))
        };
        let mut locations = cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_location"));
        catalog.locates_fence_devices = !locations.all(is_of_other);
        catalog
    }

    /// Follows the change of a part of the configuration. Each part has all fence devices, and their constraints. No patch changes
    /// a template.
    pub fn follow(&mut self, cib: &Cib, index: &PieceIndex, [before, after]: [&Cib; 2]) {
        for id in Self::of(before).elements.keys() {
            self.elements.remove(id);
        }
        let Self { elements, fence_devices, locates_fence_devices, .. } = Self::of(after);
        (self.fence_devices, self.locates_fence_devices) = (fence_devices, locates_fence_devices);
        for top in BTreeSet::from_iter(elements.keys().filter_map(|id| index.owner(id))) {
            let resources = cib.element(top).descendants().filter(|element| is_resource(element.name()));
            self.elements.extend(resources.filter_map(|element| Some((element.id()?.to_owned(), (element.element_id(), top)))));
        }
    }

    pub fn element_of(&self, resource: &str) -> Option<ElementId> {
        self.elements.get(resource).map(|&(element, _)| element)
    }

    pub fn top_of(&self, resource: &str) -> Option<ElementId> {
        self.elements.get(resource).map(|&(_, top)| top)
    }
}
