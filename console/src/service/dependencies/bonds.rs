//! Reads which services depend on which: by colocations, orders, their sets, and groups.

use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{ElementRef, HealthWords, Score, parse_bool};

/// The way to go along a bond.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    /// To what a service depends on.
    Needed,
    /// To what depends on it.
    Dependent,
}

/// What ties two services.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Group,
    Together { must: bool },
    Apart { must: bool },
    Order { must: bool },
}

impl Kind {
    /// Whether the cluster has to keep to it.
    pub(super) fn is_mandatory(self) -> bool {
        matches!(self, Self::Group | Self::Together { must: true } | Self::Apart { must: true } | Self::Order { must: true })
    }

    /// What it says about the neighbour on one side.
    pub(super) fn text(self, side: Side) -> &'static str {
        match (self, side) {
            (Self::Group, Side::Needed) => "earlier in the group",
            (Self::Group, Side::Dependent) => "later in the group",
            (Self::Together { must: true }, _) => "same node",
            (Self::Together { must: false }, _) => "rather same node",
            (Self::Apart { must: true }, _) => "other node",
            (Self::Apart { must: false }, _) => "rather other node",
            (Self::Order { must: true }, Side::Needed) => "comes first",
            (Self::Order { must: true }, Side::Dependent) => "comes later",
            (Self::Order { must: false }, _) => "optional order",
        }
    }
}

/// A group or a constraint. The services of each stage depend on those of the stage before.
struct Bond<'c> {
    kind: Kind,
    stages: Vec<Vec<&'c str>>,
}

/// A service next to another one.
pub(super) struct Neighbour<'c> {
    pub(super) definition: ElementRef<'c>,
    pub(super) kinds: Vec<Kind>,
}

/// All bonds of a configuration.
pub(super) struct Bonds<'c> {
    definitions: HashMap<&'c str, ElementRef<'c>>,
    /// The services that each tag and each template stands for.
    aliases: HashMap<&'c str, Vec<&'c str>>,
    all: Vec<Bond<'c>>,
}

impl<'c> Bonds<'c> {
    pub(super) fn read(cib: &'c Cib) -> Self {
        let below = |section| cib.section(section).into_iter().flat_map(ElementRef::descendants);
        let mut aliases: HashMap<&str, Vec<&str>> = HashMap::new();
        let tagged = below("tags").filter(|at| at.name() == "obj_ref").filter_map(|at| Some((at.parent()?.id()?, at.id()?)));
        for (alias, id) in tagged.chain(below("resources").filter_map(|at| Some((at.attr("template")?, at.id()?)))) {
            aliases.entry(alias).or_default().push(id);
        }
        Self {
            definitions: below("resources").filter(|at| is_service(*at)).filter_map(|at| Some((at.id()?, at))).collect(),
            aliases,
            all: below("resources").chain(below("constraints")).filter_map(bond).collect(),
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
        for Bond { kind, stages } in &self.all {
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

    fn meant<'s>(&'s self, names: &'s [&'c str]) -> impl Iterator<Item = &'c str> + 's {
        names.iter().flat_map(|name| self.aliases.get(name).map_or(std::slice::from_ref(name), Vec::as_slice)).copied()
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

fn bond(element: ElementRef<'_>) -> Option<Bond<'_>> {
    let score = element.attr("score").and_then(|text| Score::parse(text, HealthWords::default()));
    let pair = |needed, dependent| [needed, dependent].into_iter().filter_map(move |name| Some(vec![element.attr(name)?]));
    let sets = || element.children_named("resource_set");
    let (kind, stages) = match element.name() {
        "group" if !is_loose(element) => {
            (Kind::Group, element.children_named("primitive").filter_map(ElementRef::id).map(|id| vec![id]).collect())
        }
        "rsc_order" => {
            let must = element.attr("kind").map_or(score != Some(Score::ZERO), |kind| kind == "Mandatory");
            (Kind::Order { must }, pair("first", "then").chain(sets().flat_map(stages_of_set)).collect())
        }
        "rsc_colocation" => {
            let score = score.or_else(|| Score::parse(sets().find_map(|set| set.attr("score"))?, HealthWords::default()));
            let score = score.filter(|score| *score != Score::ZERO)?;
            let kind = if score.is_negative() {
                Kind::Apart { must: score.is_minus_infinite() }
            } else {
                Kind::Together { must: score == Score::INFINITY }
            };
            // Each set follows the one after it.
            let sets: Vec<ElementRef<'_>> = sets().collect();
            (kind, pair("with-rsc", "rsc").chain(sets.into_iter().rev().flat_map(stages_of_set)).collect())
        }
        _ => return None,
    };
    Some(Bond { kind, stages })
}

/// Whether the members of a group have neither an order nor a common node.
fn is_loose(group: ElementRef<'_>) -> bool {
    let is_off = |name| {
        let mut pairs = group.children_named("meta_attributes").flat_map(ElementRef::children);
        pairs.any(|pair| pair.attr("name") == Some(name) && pair.attr("value").and_then(parse_bool) == Some(false))
    };
    is_off("ordered") && is_off("collocated")
}

fn stages_of_set(set: ElementRef<'_>) -> Vec<Vec<&str>> {
    let members = set.children_named("resource_ref").filter_map(ElementRef::id);
    if set.attr("sequential").and_then(parse_bool) == Some(false) {
        vec![members.collect()]
    } else {
        members.map(|id| vec![id]).collect()
    }
}
