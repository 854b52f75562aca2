//! Reads which services depend on which: by colocations, orders, their sets, and groups.

use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{ElementRef, Tie, TieGraph, TieKind};

/// The way to go along a bond.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    /// To what a service depends on.
    Needed,
    /// To what depends on it.
    Dependent,
}

impl Side {
    /// What a tie says about the neighbour on this side.
    pub(super) fn text(self, kind: TieKind) -> &'static str {
        match (kind, self) {
            (TieKind::Group, Self::Needed) => "earlier in the group",
            (TieKind::Group, Self::Dependent) => "later in the group",
            (TieKind::Together { must: true }, _) => "same node",
            (TieKind::Together { must: false }, _) => "rather same node",
            (TieKind::Apart { must: true }, _) => "other node",
            (TieKind::Apart { must: false }, _) => "rather other node",
            (TieKind::Order { must: true }, Self::Needed) => "comes first",
            (TieKind::Order { must: true }, Self::Dependent) => "comes later",
            (TieKind::Order { must: false }, _) => "optional order",
            (TieKind::Whole | TieKind::Unscored | TieKind::Mention, _) => "related",
        }
    }
}

/// A service next to another one.
pub(super) struct Neighbour<'c> {
    pub(super) definition: ElementRef<'c>,
    pub(super) kinds: Vec<TieKind>,
}

/// All bonds of a configuration.
pub(super) struct Bonds<'c> {
    definitions: HashMap<&'c str, ElementRef<'c>>,
    graph: TieGraph<'c>,
}

impl<'c> Bonds<'c> {
    pub(super) fn read(cib: &'c Cib) -> Self {
        let definitions = cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| is_service(*at));
        Self {
            definitions: definitions.filter_map(|at| Some((at.id()?, at))).collect(),
            graph: TieGraph::of(cib.root(), TieKind::is_dependency),
        }
    }

    pub(super) fn definition(&self, id: &str) -> Option<ElementRef<'c>> {
        self.definitions.get(id).copied()
    }

    /// The neighbours of a service. Those of its parts count, and those of what it is a part of.
    pub(super) fn neighbours(&self, service: ElementRef<'c>, side: Side) -> Vec<Neighbour<'c>> {
        let family: HashSet<&str> = family(service).collect();
        let mut found: Vec<Neighbour<'c>> = Vec::new();
        let mut places: HashMap<&str, usize> = HashMap::new();
        for Tie { kind, stages, .. } in self.graph.iter() {
            for pair in stages.windows(2) {
                let (near, far) = if side == Side::Needed { (&pair[1], &pair[0]) } else { (&pair[0], &pair[1]) };
                if !self.meant(near).any(|id| family.contains(id)) {
                    continue;
                }
                for (id, definition) in
                    self.meant(far).filter(|id| !family.contains(id)).filter_map(|id| Some((id, self.definition(id)?)))
                {
                    let at = *places.entry(id).or_insert_with(|| {
                        found.push(Neighbour { definition, kinds: Vec::new() });
                        found.len() - 1
                    });
                    if !found[at].kinds.contains(kind) {
                        found[at].kinds.push(*kind);
                    }
                }
            }
        }
        found
    }

    fn meant(&self, names: &[&'c str]) -> impl Iterator<Item = &'c str> {
        self.graph.with_meant(names.iter().copied()).into_iter()
    }
}

pub(super) fn is_service(element: ElementRef<'_>) -> bool {
    matches!(element.name(), "primitive" | "group" | "clone" | "master" | "bundle")
}

/// The ids of a service, of its parts, and of what it is a part of.
pub(super) fn family(service: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let above = std::iter::successors(service.parent(), |at| at.parent());
    service.descendants().chain(above).filter(|at| is_service(*at)).filter_map(ElementRef::id)
}
