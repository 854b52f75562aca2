//! Divides a configuration into components. Resources, constraints and tags that have a name in common belong to the same one.

use std::collections::BTreeSet;

use petgraph::unionfind::UnionFind;
use rustc_hash::{FxHashMap, FxHashSet};

use super::known::{ATTRIBUTE_NAMES, is_known};
use super::names::{ByStem, is_pattern, stem, subject};
use crate::cib::{Cib, ElementId, ElementRef, TieGraph, TieKind, untied_data_uses};

/// The sections of the configuration whose children belong to components.
pub(crate) const SECTIONS: [&str; 3] = ["resources", "constraints", "tags"];

/// The number of a component.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ComponentId(usize);

impl ComponentId {
    /// The component that every excerpt has. It holds templates, locations with patterns, and all that isn't configured.
    pub const COMMON: Self = Self(0);
}

/// Some components.
pub(crate) type ComponentSet = BTreeSet<ComponentId>;

/// The components of a configuration.
#[derive(Debug, Clone)]
pub(crate) struct Components {
    pub by_name: ByStem<ComponentId>,
    /// The children of [`SECTIONS`] in the order of the document.
    pub elements: Vec<(ElementId, ComponentId)>,
    /// The components whose constraints read node attributes.
    pub attribute_readers: ComponentSet,
    /// The components whose constraints read the time.
    pub time_readers: ComponentSet,
    /// All numbers are below this one.
    end: usize,
}

impl Components {
    /// Returns nothing if names alone don't tell what depends on what.
    pub fn of(cib: &Cib) -> Option<Self> {
        let sections = || cib.root().children_named("configuration").flat_map(ElementRef::children);
        let pieces = || sections().filter(|section| SECTIONS.contains(&section.name())).flat_map(ElementRef::children);
        let mut links = Links::new(cib.root().children().filter(|section| section.name() != "status"), pieces().count());
        let mut elements = Vec::new();
        for (element, own_set) in pieces().zip(COMMON_SET + 1..) {
            let is_common = element.name() == "template" || element.attr("rsc-pattern").is_some();
            let set = if is_common { COMMON_SET } else { own_set };
            links.add(set, element)?;
            elements.push((element.element_id(), set));
        }
        let outside = cib.root().children().filter(|section| !matches!(section.name(), "status" | "configuration"));
        for section in sections().filter(|section| !SECTIONS.contains(&section.name())).chain(outside) {
            section.descendants().for_each(|element| links.link_reference(COMMON_SET, element));
        }
        links.link_constraints(&TieGraph::of(cib.root(), |kind| !matches!(kind, TieKind::Whole | TieKind::Group)), &elements);
        // A precaution places a service by the file system that has its data.
        for data in untied_data_uses(cib.root()) {
            let set = *links.by_stem.get(stem(data.service))?;
            data.file_systems.into_iter().for_each(|name| links.link(set, name));
        }
        let components = links.finish(&elements);
        (!components.time_readers.contains(&ComponentId::COMMON)).then_some(components)
    }

    /// The number that a new component of the next configuration gets. None of these components has it.
    pub fn number_after(&self, component: ComponentId) -> ComponentId {
        if component == ComponentId::COMMON { component } else { ComponentId(self.end + component.0) }
    }

    /// Numbers the components of a changed configuration. `kept` has the old numbers of those that are as they were.
    pub fn following(mut self, old: &Self, kept: &FxHashMap<ComponentId, ComponentId>) -> Self {
        let number = |component: &ComponentId| kept.get(component).copied().unwrap_or_else(|| old.number_after(*component));
        let components = self.by_name.values_mut().chain(self.elements.iter_mut().map(|(_, component)| component));
        components.for_each(|component| *component = number(component));
        self.attribute_readers = self.attribute_readers.iter().map(number).collect();
        self.time_readers = self.time_readers.iter().map(number).collect();
        Self { end: old.end + self.end, ..self }
    }

    /// Returns the component of a resource or one of its instances.
    pub fn of_name(&self, name: &str) -> ComponentId {
        self.by_name.get(name).unwrap_or(ComponentId::COMMON)
    }
}

/// The set in [`Links`] that becomes the common component.
const COMMON_SET: usize = 0;

/// Gives each element a set, and unites the sets that have a name in common.
struct Links<'c> {
    sets: UnionFind<usize>,
    by_stem: FxHashMap<&'c str, usize>,
    /// The targets of all `id-ref`s.
    referenced: FxHashSet<&'c str>,
    attribute_readers: Vec<usize>,
    time_readers: Vec<usize>,
}

impl<'c> Links<'c> {
    fn new(sections: impl Iterator<Item = ElementRef<'c>>, pieces: usize) -> Self {
        Self {
            sets: UnionFind::new(COMMON_SET + 1 + pieces),
            by_stem: FxHashMap::default(),
            referenced: sections.flat_map(ElementRef::descendants).filter_map(|element| element.attr("id-ref")).collect(),
            attribute_readers: Vec::new(),
            time_readers: Vec::new(),
        }
    }

    /// Adds a resource, template, constraint or tag.
    fn add(&mut self, set: usize, top: ElementRef<'c>) -> Option<()> {
        let is_constraint = top.parent().is_some_and(|section| section.name() == "constraints");
        for element in top.descendants() {
            let id = || element.attr("id").unwrap_or_default();
            match element.name() {
                _ if !is_known(element) => return None,
                "primitive" | "group" | "clone" | "master" if is_pattern(id()) => return None,
                "primitive" | "group" | "clone" | "master" => self.link(set, id()),
                // Orders and sets with the same id share pseudo-actions.
                "tag" | "rsc_order" | "resource_set" => self.link(set, id()),
                "date_expression" => self.time_readers.push(set),
                _ => {}
            }
            self.link_reference(set, element);
            if is_constraint {
                self.link_attributes(set, element)?;
            }
        }
        Some(())
    }

    /// Connects each constraint with all that it names.
    fn link_constraints(&mut self, graph: &TieGraph<'c>, elements: &[(ElementId, usize)]) {
        // Both are in the order of the document.
        let mut elements = elements.iter();
        for tie in graph.iter() {
            let Some(&(_, set)) = elements.find(|(element, _)| *element == tie.element.element_id()) else { break };
            graph.with_meant(tie.names()).into_iter().for_each(|name| self.link(set, name));
        }
    }

    /// Connects a part of a constraint with the resources whose node attributes it reads.
    fn link_attributes(&mut self, set: usize, element: ElementRef<'c>) -> Option<()> {
        for attribute in ATTRIBUTE_NAMES.iter().filter_map(|name| element.attr(name)) {
            // With a part of a resource's name in it, it can be any attribute.
            if attribute.contains('%') {
                return None;
            }
            if let Some(resource) = subject(attribute) {
                self.link(set, resource);
            }
            if attribute != "#uname" {
                self.attribute_readers.push(set);
            }
        }
        Some(())
    }

    /// Connects an element that has an `id-ref` with its target.
    fn link_reference(&mut self, set: usize, element: ElementRef<'c>) {
        if self.referenced.is_empty() {
            return;
        }
        let target = element.attr("id").filter(|id| self.referenced.contains(id));
        for name in element.attr("id-ref").into_iter().chain(target) {
            self.link(set, name);
        }
    }

    fn link(&mut self, set: usize, name: &'c str) {
        let first = *self.by_stem.entry(stem(name)).or_insert(set);
        self.sets.union(first, set);
    }

    fn finish(self, elements: &[(ElementId, usize)]) -> Components {
        let labels = self.sets.into_labeling();
        let component =
            |set: usize| if labels[set] == labels[COMMON_SET] { ComponentId::COMMON } else { ComponentId(labels[set]) };
        Components {
            by_name: ByStem::new(self.by_stem.into_iter().map(|(stem, set)| (stem.into(), component(set))).collect()),
            elements: elements.iter().map(|&(element, set)| (element, component(set))).collect(),
            attribute_readers: self.attribute_readers.into_iter().map(component).collect(),
            time_readers: self.time_readers.into_iter().map(component).collect(),
            end: labels.len(),
        }
    }
}

/// The resources, constraints and tags whose components have none of these names, and no piece that has to stay.
pub(crate) fn pieces_apart_from<'c>(
    cib: &'c Cib,
    names: &[&str],
    has_to_stay: impl Fn(ElementRef<'c>) -> bool,
) -> Option<Vec<ElementRef<'c>>> {
    let components = Components::of(cib)?;
    let pieces = || components.elements.iter().map(|&(piece, component)| (cib.element(piece), component));
    let staying = pieces().filter(|&(piece, _)| has_to_stay(piece)).map(|(_, component)| component);
    let kept: ComponentSet =
        names.iter().map(|name| components.of_name(name)).chain(staying).chain([ComponentId::COMMON]).collect();
    Some(pieces().filter(|(_, component)| !kept.contains(component)).map(|(piece, _)| piece).collect())
}
