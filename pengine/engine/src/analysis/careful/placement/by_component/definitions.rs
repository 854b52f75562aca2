//! The components of a configuration: the resources, constraints and tags that have to be planned together.

use std::collections::BTreeMap;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use smol_str::SmolStr;

use crate::cib::edit::is_resource;
use crate::cib::{Cib, ConfiguredResource, ElementId, ElementRef, makes_node};
use crate::plan::known_histories::has_rules;
use crate::read::resources::properties::unfencing_in_use;
use crate::schedule::names::{ByStem, stem};
use crate::schedule::{ComponentId, Components};

/// The first of a component's names. What the state has about a name that isn't configured is a component of its own.
pub(super) type Key = SmolStr;

/// The configuration of one component.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Definition {
    /// Its resources, constraints and tags in the order of the document.
    pub pieces: Vec<ElementId>,
    /// The names under which the state may have something about it, sorted.
    pub names: Vec<SmolStr>,
    pub primitives: BTreeMap<SmolStr, ElementId>,
    /// The nodes that its constraints name.
    pub named_nodes: Vec<SmolStr>,
    /// Its constraints may tell any two nodes apart.
    pub reads_all_nodes: bool,
    pub reads_time: bool,
    pub has_clone: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Definitions {
    components: FxHashMap<Key, Arc<Definition>>,
    keys: FxHashMap<SmolStr, Key>,
    by_name: ByStem<ComponentId>,
    /// The templates, and the locations with patterns. Each excerpt has them.
    pub shared: Vec<ElementId>,
    /// The place in the document of each resource that is in no other one.
    positions: FxHashMap<SmolStr, usize>,
    pub has_fence_device: bool,
}

impl Definitions {
    /// None if the configuration has something that ties all resources together.
    pub fn of(cib: &Cib) -> Option<Self> {
        let resources = || cib.resources().into_iter().flat_map(ElementRef::descendants);
        if has_rules(cib) || unfencing_in_use(cib) || resources().any(makes_node) {
            return None;
        }
        let Components { by_name, elements, time_readers, .. } = Components::of(cib)?;
        let (mut found, mut shared, mut positions) =
            (BTreeMap::<ComponentId, Definition>::new(), Vec::new(), FxHashMap::default());
        for (position, &(id, component)) in elements.iter().enumerate() {
            let piece = cib.element(id);
            match (component == ComponentId::COMMON, is_resource(piece.name())) {
                (true, true) => return None,
                (true, false) => shared.push(id),
                (false, is_resource) => {
                    positions.extend(piece.id().filter(|_| is_resource).map(|name| (name.into(), position)));
                    found.entry(component).or_default().add(piece);
                }
            }
        }
        for (name, component) in by_name.iter() {
            found.entry(component).and_modify(|definition| definition.names.push(name.clone()));
        }
        let has_patterns = shared.iter().any(|&piece| cib.element(piece).name() != "template");
        let (mut components, mut keys) = (FxHashMap::default(), FxHashMap::default());
        for (component, mut definition) in found {
            definition.names.sort_unstable();
            definition.reads_time = time_readers.contains(&component);
            definition.reads_all_nodes |= has_patterns;
            let key = definition.names.first()?.clone();
            keys.extend(definition.names.iter().map(|name| (name.clone(), key.clone())));
            components.insert(key, Arc::new(definition));
        }
        let mut primitives = resources().filter(|element| element.name() == "primitive");
        let has_fence_device = primitives.any(|primitive| ConfiguredResource::of(primitive).class() == Some("stonith"));
        Some(Self { components, keys, by_name, shared, positions, has_fence_device })
    }

    /// The names whose components differ in an earlier configuration. None if that may be any.
    pub fn changed_since(&self, old: &Self, edited: &FxHashSet<ElementId>) -> Option<Vec<SmolStr>> {
        let is_alike = self.shared == old.shared
            && !self.shared.iter().any(|piece| edited.contains(piece))
            && self.has_fence_device == old.has_fence_device;
        let mut names = Vec::new();
        for (one, other) in [(self, old), (old, self)] {
            for (key, definition) in &one.components {
                if other.components.get(key) != Some(definition) || definition.pieces.iter().any(|piece| edited.contains(piece)) {
                    names.extend(definition.names.iter().cloned());
                }
            }
        }
        // A name with a dot can match the failures of others (HIST-65).
        (is_alike && self.by_name.with_dots().count() == old.by_name.with_dots().count()).then_some(names)
    }

    pub fn keys(&self) -> impl Iterator<Item = &Key> {
        self.components.keys()
    }

    pub fn key_of(&self, name: &str) -> Key {
        self.keys.get(stem(name)).cloned().unwrap_or_else(|| stem(name).into())
    }

    /// The definition of a component. That of a name which isn't configured has only this name.
    pub fn get(&self, key: &Key) -> Arc<Definition> {
        self.components
            .get(key)
            .cloned()
            .unwrap_or_else(|| Arc::new(Definition { names: vec![key.clone()], ..Definition::default() }))
    }

    pub fn position(&self, top: &str) -> usize {
        self.positions.get(top).copied().unwrap_or(usize::MAX)
    }

    /// The place of a component among the others.
    pub fn first_position(&self, key: &Key) -> (usize, Key) {
        let names = self.components.get(key).into_iter().flat_map(|definition| &definition.names);
        (names.map(|name| self.position(name)).min().unwrap_or(usize::MAX), key.clone())
    }

    /// Whether an attribute about one resource also matches another one.
    pub fn is_ambiguous(&self, subject: &str) -> bool {
        self.by_name.is_ambiguous(subject)
    }
}

impl Definition {
    fn add(&mut self, piece: ElementRef<'_>) {
        self.pieces.push(piece.element_id());
        for element in piece.descendants() {
            match element.name() {
                "primitive" => self.primitives.extend(element.id().map(|id| (id.into(), element.element_id()))),
                "clone" | "master" => self.has_clone = true,
                "rsc_location" => self.named_nodes.extend(element.attr("node").map(SmolStr::new)),
                "rule" => self.reads_all_nodes = true,
                // The placer itself keeps partners in different domains.
                "rsc_colocation" if element.attr("node-attribute").is_some() => {
                    let has_role = element.attr("rsc-role").or(element.attr("with-rsc-role")).is_some();
                    self.reads_all_nodes |=
                        element.attr("score") != Some("-INFINITY") || has_role || element.children().next().is_some();
                }
                _ => {}
            }
        }
    }
}
