//! Knows which elements of a CIB belong to each component, and which components a change concerns.
//!
//! A *piece* is a resource, constraint, tag, history or transient attribute. Its parent is a *list*.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;

use super::components::{ComponentId, ComponentSet, Components, SECTIONS};
use super::names::{is_pattern, subject};
use super::regrouping::Regrouping;
use crate::cib::{Change, Cib, ElementId, ElementRef};

/// Whether the children of an element are pieces.
pub(super) fn is_list(element: ElementRef<'_>) -> bool {
    let parents: &[&str] = match element.name() {
        "lrm_resources" => &["lrm", "node_state", "status", "cib"],
        "instance_attributes" => &["transient_attributes", "node_state", "status", "cib"],
        name if SECTIONS.contains(&name) => &["configuration", "cib"],
        _ => return false,
    };
    element.ancestry().skip(1).map(ElementRef::name).eq(parents.iter().copied())
}

/// Who reads a piece.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Readers {
    Component(ComponentId),
    /// All constraints that read node attributes.
    Constraints,
    /// All resources, as with the health of a node.
    All,
}

impl Readers {
    /// Returns nothing if it isn't clear who reads this history or attribute.
    fn of(piece: ElementRef<'_>, components: &Components) -> Option<Self> {
        match (piece.parent()?.name(), piece.name()) {
            ("lrm_resources", "lrm_resource") if piece.attr("container").is_none() => {
                let name = piece.id().filter(|name| !is_pattern(name))?;
                let unknown = || (!name.contains('.')).then_some(ComponentId::COMMON);
                components.by_name.get(name).or_else(unknown).map(Self::Component)
            }
            ("instance_attributes", "nvpair") if piece.attr("id-ref").is_none() => {
                Self::of_attribute(piece.attr("name")?, components)
            }
            _ => None,
        }
    }

    fn of_attribute(name: &str, components: &Components) -> Option<Self> {
        match subject(name).map(|subject| (components.of_name(subject), components.by_name.is_ambiguous(subject))) {
            Some((_, true)) => None,
            None if name.starts_with('#') => Some(Self::All),
            None | Some((ComponentId::COMMON, _)) => Some(Self::Constraints),
            Some((component, _)) => Some(Self::Component(component)),
        }
    }

    fn owner(self) -> ComponentId {
        if let Self::Component(component) = self { component } else { ComponentId::COMMON }
    }
}

/// A number that sorts the pieces of a list as the document does.
type Rank = usize;

/// The pieces of a CIB.
#[derive(Debug, Clone, Default)]
pub(super) struct Pieces {
    by_element: FxHashMap<ElementId, (Rank, Readers)>,
    by_component: FxHashMap<ComponentId, BTreeMap<Rank, ElementId>>,
    last_rank: Rank,
}

impl Pieces {
    /// Returns nothing if the readers of a piece aren't clear.
    pub fn of(cib: &Cib, components: &Components) -> Option<Self> {
        let mut pieces = Self::default();
        for &(element, component) in &components.elements {
            pieces.insert(element, None, Readers::Component(component));
        }
        for status in cib.root().children_named("status") {
            pieces.add_below(status, components, &mut Vec::new())?;
        }
        Some(pieces)
    }

    /// The number of all pieces.
    pub fn count(&self) -> usize {
        self.by_element.len()
    }

    /// The number of pieces of some components.
    pub fn count_of(&self, components: &ComponentSet) -> usize {
        components.iter().filter_map(|component| self.by_component.get(component)).map(BTreeMap::len).sum()
    }

    /// Returns the pieces of some components, each list in its order.
    pub fn of_components(&self, components: &ComponentSet) -> impl Iterator<Item = ElementId> {
        let mut found: Vec<_> = components.iter().filter_map(|component| self.by_component.get(component)).flatten().collect();
        found.sort_unstable();
        found.into_iter().map(|(_, &element)| element)
    }

    /// Follows changes of the status section, and returns the components that they concern. Returns nothing if they may concern all.
    /// Then the pieces are out of date.
    pub fn follow(&mut self, cib: &Cib, changes: &[Change], components: &Components) -> Option<ComponentSet> {
        let mut concerned = Vec::new();
        for &change in changes {
            self.follow_one(cib, change, components, &mut concerned)?;
        }
        let mut found: ComponentSet = concerned.iter().map(|readers| readers.owner()).collect();
        if concerned.contains(&Readers::Constraints) {
            // A location with a pattern applies to resources of any component.
            if components.attribute_readers.contains(&ComponentId::COMMON) {
                return None;
            }
            found.extend(&components.attribute_readers);
        }
        (!concerned.contains(&Readers::All)).then_some(found)
    }

    /// Follows a change of the configuration. Returns nothing if the readers of a piece aren't clear any more.
    pub fn regroup(&mut self, cib: &Cib, old: &Components, Regrouping { components, dissolved, .. }: &Regrouping) -> Option<()> {
        for &(element, _) in &old.elements {
            self.remove(element);
        }
        // The common component has the histories of resources that weren't configured.
        for component in dissolved.iter().chain([&ComponentId::COMMON]) {
            for (rank, element) in self.by_component.remove(component).unwrap_or_default() {
                self.by_element.remove(&element);
                self.insert(element, Some(rank), Readers::of(cib.element(element), components)?);
            }
        }
        for &(element, component) in &components.elements {
            self.insert(element, None, Readers::Component(component));
        }
        Some(())
    }

    fn follow_one(&mut self, cib: &Cib, change: Change, components: &Components, concerned: &mut Vec<Readers>) -> Option<()> {
        if let Change::Removed { element, .. } = change
            && let Some((_, readers)) = self.remove(element)
        {
            concerned.push(readers);
            return Some(());
        }
        let element = cib.element(change.place());
        let root = cib.root().element_id();
        // The caller compares the root's attributes. What has left the document since has a change of its own.
        if change == Change::Edited(root) || !element.ancestry().any(|at| at.element_id() == root) {
            return Some(());
        }
        if let Some(piece) = element.ancestry().find(|at| at.parent().is_some_and(is_list)) {
            let (before, readers) = (self.remove(piece.element_id()), Readers::of(piece, components)?);
            let rank = before.map(|(rank, _)| rank).filter(|_| change != Change::Appended(piece.element_id()));
            self.insert(piece.element_id(), rank, readers);
            concerned.extend(before.map(|(_, readers)| readers).into_iter().chain([readers]));
            return Some(());
        }
        match change {
            // The first attribute of a node brings its list.
            Change::Appended(_) if matches!(element.name(), "transient_attributes" | "instance_attributes") => {
                self.add_below(element, components, concerned)
            }
            // This piece was added and removed again.
            Change::Removed { .. } if is_list(element) => Some(()),
            _ => None,
        }
    }

    /// Adds the pieces in a part of the status section.
    fn add_below(&mut self, top: ElementRef<'_>, components: &Components, concerned: &mut Vec<Readers>) -> Option<()> {
        let mut open = vec![top];
        while let Some(element) = open.pop() {
            if element.attr("id-ref").is_some() {
                return None;
            }
            if !is_list(element) {
                open.extend(element.children());
                continue;
            }
            for piece in element.children() {
                let readers = Readers::of(piece, components)?;
                self.insert(piece.element_id(), None, readers);
                concerned.push(readers);
            }
        }
        Some(())
    }

    /// Adds a piece, or replaces it. Without a rank, it is the last one of its list.
    fn insert(&mut self, element: ElementId, rank: Option<Rank>, readers: Readers) {
        self.remove(element);
        self.last_rank += 1;
        let rank = rank.unwrap_or(self.last_rank);
        self.by_element.insert(element, (rank, readers));
        self.by_component.entry(readers.owner()).or_default().insert(rank, element);
    }

    fn remove(&mut self, element: ElementId) -> Option<(Rank, Readers)> {
        let (rank, readers) = self.by_element.remove(&element)?;
        self.by_component.get_mut(&readers.owner())?.remove(&rank);
        Some((rank, readers))
    }
}
