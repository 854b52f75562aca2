//! The graph of what a configuration ties together. Each user reads the kinds of ties that matter to it.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};

use super::edit::is_resource;
use super::{Cib, ElementRef, HealthWords, Score, parse_bool};

/// The attributes of constraints that name resources.
pub const RESOURCE_REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// What an element of the configuration ties together.
#[derive(Debug)]
#[non_exhaustive]
pub struct Tie<'c> {
    /// What it asks for.
    pub kind: TieKind,
    /// The resource or constraint.
    pub element: ElementRef<'c>,
    /// The ids that it names. Those of each stage depend on those of the stage before.
    pub stages: Vec<Vec<&'c str>>,
}

/// What a tie asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TieKind {
    /// A group, clone or bundle consists of the resources. Its own id is the last stage.
    Whole,
    /// The members of a group start in order, or run on the same node.
    Group,
    /// They run on the same node.
    Together {
        /// Otherwise it is a wish.
        must: bool,
    },
    /// They run on different nodes.
    Apart {
        /// Otherwise it is a wish.
        must: bool,
    },
    /// They start in order.
    Order {
        /// Otherwise it is a wish.
        must: bool,
    },
    /// A colocation without a score that can be read here. It may still have an effect.
    Unscored,
    /// A location or ticket constraint is about each of them.
    Mention,
}

impl TieKind {
    /// Whether the cluster has to keep to it.
    #[must_use]
    pub fn is_mandatory(self) -> bool {
        self.is_need() || self == Self::Apart { must: true }
    }

    /// Whether the later stages can't run without the earlier ones.
    #[must_use]
    pub fn is_need(self) -> bool {
        matches!(self, Self::Group | Self::Together { must: true } | Self::Order { must: true })
    }

    /// Whether the later stages depend on the earlier ones, or would like to.
    #[must_use]
    pub fn is_dependency(self) -> bool {
        matches!(self, Self::Group | Self::Together { .. } | Self::Apart { .. } | Self::Order { .. })
    }

    /// Whether the plan for one of the resources may affect the others.
    #[must_use]
    pub fn affects_plans(self) -> bool {
        self != Self::Mention
    }

    /// The kind of a constraint.
    #[must_use]
    pub fn of(constraint: ElementRef<'_>) -> Self {
        let score = |element: ElementRef<'_>| Score::parse(element.attr("score")?, HealthWords::default());
        match constraint.name() {
            "rsc_order" => Self::Order {
                must: constraint.attr("kind").map_or_else(|| score(constraint) != Some(Score::ZERO), |kind| kind == "Mandatory"),
            },
            "rsc_colocation" => match score(constraint).or_else(|| constraint.children_named("resource_set").find_map(score)) {
                None | Some(Score::ZERO) => Self::Unscored,
                Some(score) if score.is_negative() => Self::Apart { must: score.is_minus_infinite() },
                Some(score) => Self::Together { must: score == Score::INFINITY },
            },
            _ => Self::Mention,
        }
    }
}

impl<'c> Tie<'c> {
    /// Reads a constraint.
    #[must_use]
    pub fn of(element: ElementRef<'c>) -> Self {
        let kind = TieKind::of(element);
        let mut sets: Vec<ElementRef<'c>> = element.children_named("resource_set").collect();
        // In a colocation, each set follows the one after it.
        if element.name() == "rsc_colocation" {
            sets.reverse();
        }
        let pair = ["with-rsc", "rsc", "first", "then"].into_iter().filter_map(|name| Some(vec![element.attr(name)?]));
        Self { kind, element, stages: pair.chain(sets.into_iter().flat_map(stages_of_set)).collect() }
    }

    /// The resources, templates and tags that it names.
    pub fn names(&self) -> impl Iterator<Item = &'c str> + '_ {
        self.stages.iter().flatten().copied()
    }
}

/// Some of the ties of a configuration.
#[derive(Debug)]
pub struct TieGraph<'c> {
    ties: Vec<Tie<'c>>,
    /// The names that each tag and each template stands for.
    aliases: FxHashMap<&'c str, Vec<&'c str>>,
}

impl<'c> TieGraph<'c> {
    /// Reads the ties of some kinds from the root of a CIB.
    #[must_use]
    pub fn of(cib: ElementRef<'c>, is_wanted: impl Fn(TieKind) -> bool) -> Self {
        let mut graph = Self { ties: Vec::new(), aliases: FxHashMap::default() };
        let sections = cib.children_named("configuration").flat_map(ElementRef::children);
        for (section, top) in sections.flat_map(|section| section.children().map(move |top| (section.name(), top))) {
            match section {
                "resources" => graph.add_resource(top, &is_wanted),
                "constraints" if is_wanted(TieKind::of(top)) => graph.ties.push(Tie::of(top)),
                "tags" => graph
                    .aliases
                    .entry(top.id().unwrap_or_default())
                    .or_default()
                    .extend(top.children().filter_map(ElementRef::id)),
                _ => {}
            }
        }
        graph
    }

    fn add_resource(&mut self, element: ElementRef<'c>, is_wanted: &impl Fn(TieKind) -> bool) {
        let Some(id) = element.id() else { return };
        if let Some(template) = element.attr("template") {
            self.aliases.entry(template).or_default().push(id);
        }
        if matches!(element.name(), "primitive" | "template") {
            return;
        }
        let parts = || element.children().filter(|part| is_resource(part.name()));
        let ids = || parts().filter_map(ElementRef::id);
        if is_wanted(TieKind::Whole) {
            self.ties.push(Tie { kind: TieKind::Whole, element, stages: vec![ids().collect(), vec![id]] });
        }
        if element.name() == "group" && is_wanted(TieKind::Group) && !is_loose(element) {
            self.ties.push(Tie { kind: TieKind::Group, element, stages: ids().map(|id| vec![id]).collect() });
        }
        parts().for_each(|part| self.add_resource(part, is_wanted));
    }

    /// The ties, in the order of the configuration.
    pub fn iter(&self) -> impl Iterator<Item = &Tie<'c>> {
        self.ties.iter()
    }

    /// These names, and all that the tags and templates among them stand for.
    pub fn with_meant(&self, names: impl IntoIterator<Item = &'c str>) -> Vec<&'c str> {
        let (mut all, mut expanded, mut next) = (Vec::from_iter(names), FxHashSet::default(), 0);
        while let Some(&name) = all.get(next) {
            all.extend(self.aliases.get(name).filter(|_| expanded.insert(name)).into_iter().flatten());
            next += 1;
        }
        all
    }

    /// These names and all that are tied to them, directly or through others.
    pub fn reach(&self, from: impl IntoIterator<Item = &'c str>) -> BTreeSet<&'c str> {
        let mut members: Vec<Vec<&str>> = self.ties.iter().map(|tie| self.with_meant(tie.names())).collect();
        let mut ties_of: FxHashMap<&str, Vec<usize>> = FxHashMap::default();
        for (at, names) in members.iter().enumerate() {
            names.iter().for_each(|name| ties_of.entry(name).or_default().push(at));
        }
        let (mut waiting, mut found) = (Vec::from_iter(from), BTreeSet::new());
        while let Some(name) = waiting.pop() {
            found.insert(name);
            ties_of.remove(name).into_iter().flatten().for_each(|at| waiting.append(&mut members[at]));
        }
        found
    }
}

/// The resources, templates and tags that a constraint names, in the order of its text.
pub fn names_in(constraint: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let members = constraint.descendants().filter(|element| element.name() == "resource_ref").filter_map(ElementRef::id);
    RESOURCE_REFERENCES.into_iter().filter_map(move |name| constraint.attr(name)).chain(members)
}

/// Whether nodes have limited capacity, so that any resource may take room from any other, whatever their ties are.
#[must_use]
pub fn resources_share_capacity(cib: &Cib) -> bool {
    let options = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
    let strategies = options.filter(|option| option.attr("name") == Some("placement-strategy"));
    strategies.filter_map(|option| option.attr("value")).any(|strategy| strategy != "default")
}

/// Whether an element makes a remote node, a guest node, or the nodes of a bundle. That ties its resource to all that may run there.
#[must_use]
pub fn makes_node(element: ElementRef<'_>) -> bool {
    element.name() == "bundle"
        || super::ConfiguredResource::of(element).agent() == Some("remote")
        || element.attr("name") == Some("remote-node")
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

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn ties_reach_through_wholes_tags_and_templates_but_only_as_far_as_their_filter() {
        let cib = Cib::parse(
            "<cib validate-with='pacemaker-4.0'><configuration><resources><template id='kind'/>\
             <clone id='all'><group id='stack'><primitive id='a'/><primitive id='b'/></group></clone>\
             <primitive id='c' template='kind'/><primitive id='d'/></resources><constraints>\
             <rsc_order id='o' first='all' then='tagged' kind='Optional'/><rsc_location id='l' node='n' score='1'>\
             <resource_set id='s'><resource_ref id='c'/><resource_ref id='d'/></resource_set></rsc_location></constraints>\
             <tags><tag id='tagged'><obj_ref id='kind'/><obj_ref id='tagged'/></tag></tags></configuration></cib>",
        )
        .unwrap();
        let reach = |is_wanted: fn(TieKind) -> bool| Vec::from_iter(TieGraph::of(cib.root(), is_wanted).reach(["a"])).join(" ");
        assert_eq!(reach(TieKind::is_need), "a b");
        assert_eq!(reach(|kind| kind == TieKind::Whole), "a all b stack");
        assert_eq!(reach(TieKind::affects_plans), "a all b c kind stack tagged");
        assert_eq!(reach(|_| true), "a all b c d kind stack tagged");
    }
}
