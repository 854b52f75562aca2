//! The components of a configuration: the resources, constraints and tags that have to be planned together.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use smol_str::SmolStr;

use super::excerpt::copy;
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
    has_fence_device: bool,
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
    /// The same for each piece, with its component. There are gaps between the places, for the pieces that come later.
    places: FxHashMap<ElementId, (usize, Key)>,
    pub has_fence_device: bool,
    /// Only common names connect pieces, so that some components can be read again without the others.
    is_plain: bool,
}

/// The gap between the places of two pieces.
const GAP: usize = 1 << 8;

impl Definitions {
    /// None if the configuration has something that ties all resources together.
    pub fn of(cib: &Cib) -> Option<Self> {
        Self::of_pieces(cib, cib, |index, piece| Some((piece, (index + 1) * GAP)))
    }

    /// Those of an excerpt. `original` gives the element and the place that each of its pieces has in the whole document.
    fn of_pieces(cib: &Cib, excerpt: &Cib, original: impl Fn(usize, ElementId) -> Option<(ElementId, usize)>) -> Option<Self> {
        let resources = || excerpt.resources().into_iter().flat_map(ElementRef::descendants);
        if has_rules(excerpt) || unfencing_in_use(excerpt) || resources().any(makes_node) {
            return None;
        }
        let Components { by_name, elements, time_readers, .. } = Components::of(excerpt)?;
        let (mut found, mut shared) = (BTreeMap::<ComponentId, Definition>::new(), Vec::new());
        let (mut positions, mut places) = (FxHashMap::default(), FxHashMap::default());
        for (index, &(id, component)) in elements.iter().enumerate() {
            let (id, position) = original(index, id)?;
            let piece = cib.element(id);
            match (component == ComponentId::COMMON, is_resource(piece.name())) {
                (true, true) => return None,
                (true, false) => shared.push(id),
                (false, is_resource) => {
                    positions.extend(piece.id().filter(|_| is_resource).map(|name| (name.into(), position)));
                    places.insert(id, (position, Key::default()));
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
            for piece in &definition.pieces {
                places.entry(*piece).and_modify(|(_, known)| *known = key.clone());
            }
            components.insert(key, Arc::new(definition));
        }
        let has_fence_device = components.values().any(|definition| definition.has_fence_device);
        let mut elements = excerpt.root().children_named("configuration").flat_map(ElementRef::descendants);
        // A file system is connected to the services whose parameters name its directory.
        let is_plain = shared.is_empty()
            && by_name.with_dots().next().is_none()
            && elements.all(|element| element.attr("id-ref").is_none() && element.attr("type") != Some("Filesystem"));
        Some(Self { components, keys, by_name, shared, positions, places, has_fence_device, is_plain })
    }

    /// Reads only the components again that have some new, edited or removed pieces, and returns their names. None if that isn't enough.
    /// Nothing has changed then.
    pub fn follow(&mut self, cib: &Cib, touched: &FxHashSet<ElementId>) -> Option<Vec<SmolStr>> {
        self.is_plain.then_some(())?;
        let new_places = self.places_of(cib, touched)?;
        let mut old = BTreeSet::from_iter(touched.iter().filter_map(|piece| Some(self.places.get(piece)?.1.clone())));
        let new = loop {
            let kept = old.iter().flat_map(|key| self.get(key).pieces.clone()).filter(|piece| !touched.contains(piece));
            let mut pieces = Vec::from_iter(kept.filter_map(|piece| Some((piece, self.places.get(&piece)?.0))));
            pieces.extend(new_places.iter().map(|(&piece, &place)| (piece, place)));
            // This is the order in which the excerpt has them.
            let sections = Vec::from_iter(cib.root().children_named("configuration").flat_map(ElementRef::children));
            let section_of = |piece: ElementId| {
                sections
                    .iter()
                    .position(|section| cib.element(piece).parent().map(ElementRef::element_id) == Some(section.element_id()))
            };
            pieces.sort_by_cached_key(|&(piece, place)| (section_of(piece), place));
            let excerpt = copy(cib, &[], &Vec::from_iter(pieces.iter().map(|&(piece, _)| piece)), &[]);
            let new = Self::of_pieces(cib, &excerpt, |index, _| pieces.get(index).copied()).filter(|new| new.is_plain)?;
            let count = old.len();
            old.extend(new.keys.keys().filter_map(|name| self.keys.get(name)).cloned());
            if old.len() == count {
                break new;
            }
        };
        if new.has_fence_device || old.iter().any(|key| self.get(key).has_fence_device) {
            return None;
        }
        let mut names = Vec::from_iter(new.keys.keys().cloned());
        for definition in old.iter().filter_map(|key| self.components.remove(key)) {
            for piece in &definition.pieces {
                self.places.remove(piece);
            }
            for name in &definition.names {
                self.keys.remove(name);
                self.positions.remove(name);
                names.push(name.clone());
            }
        }
        self.components.extend(new.components);
        self.keys.extend(new.keys);
        self.positions.extend(new.positions);
        self.places.extend(new.places);
        Some(names)
    }

    /// Places for those of some pieces that are still in the document, between those of their neighbours. None if a gap is full.
    fn places_of(&self, cib: &Cib, touched: &FxHashSet<ElementId>) -> Option<FxHashMap<ElementId, usize>> {
        let is_touched = |piece: &ElementRef<'_>| touched.contains(&piece.element_id());
        let place = |piece: ElementRef<'_>| Some(self.places.get(&piece.element_id())?.0);
        let mut found = FxHashMap::default();
        for first in touched.iter().map(|&piece| cib.element(piece)).filter(|piece| piece.parent().is_some()) {
            if first.previous_sibling().as_ref().is_some_and(is_touched) {
                continue;
            }
            let run = Vec::from_iter(std::iter::successors(Some(first), |piece| piece.next_sibling().filter(is_touched)));
            let start = first.previous_sibling().map_or(Some(0), place)?;
            let step = match run.last()?.next_sibling() {
                Some(next) => place(next)?.checked_sub(start)? / (run.len() + 1),
                None => GAP,
            };
            (step > 0).then_some(())?;
            found.extend(run.iter().zip(1..).map(|(piece, number)| (piece.element_id(), start + number * step)));
        }
        Some(found)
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
                "primitive" => {
                    self.primitives.extend(element.id().map(|id| (id.into(), element.element_id())));
                    self.has_fence_device |= ConfiguredResource::of(element).class() == Some("stonith");
                }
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
