//! Finds the resources and constraints that a change concerns, without reading the others.
//!
//! A *piece* is a child of `resources`, `constraints` or `tags`. A change is made and checked on a *part*: a copy of the configuration
//! with only the pieces that it concerns. What differs afterwards is a [`Patch`], which is applied in place.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use smallvec::SmallVec;
use smol_str::SmolStr;

use super::patch::{Patch, is_list_of_pieces, pieces, sections};
use super::unique_ids::own_id;
use super::{Cib, configuration};
use crate::base::limits::Limits;
use crate::cib::{ConfiguredResource, ElementId, ElementRef, Tree, makes_node, names_in, parse_integer, write_xml};

/// The pieces of one configuration by their ids, and by the names that they mention.
#[derive(Debug, Clone)]
pub struct PieceIndex {
    /// The piece that has each id in it.
    owners: FxHashMap<SmolStr, ElementId>,
    mentions: FxHashMap<SmolStr, SmallVec<ElementId, 2>>,
    /// They rise with the place of a piece in its section.
    ranks: FxHashMap<ElementId, usize>,
    next_rank: usize,
    /// The pieces that may concern any other one, or any node: fence devices, templates, and locations with patterns.
    common: BTreeSet<ElementId>,
    /// The pieces that the checks relate to others by what their agents are for.
    related: BTreeSet<ElementId>,
    is_checked_alone: fn(ElementRef<'_>) -> bool,
    size: Size,
}

/// What the limits for a whole configuration count, or more.
#[derive(Debug, Clone, Copy, Default)]
struct Size {
    bytes: usize,
    instances: usize,
    /// The clones that may have an instance for each node.
    open_clones: usize,
}

/// Which pieces a part has, beside those that it is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    /// All that a command needs.
    Command,
    /// Also all that the checks of the configuration need.
    Checks,
}

impl PieceIndex {
    /// None if ids don't tell the pieces apart, or if these depend on each other in other ways than by their names. The function says
    /// whether the checks relate a piece only to those that it names, or that name it.
    #[must_use]
    pub fn of(cib: &Cib, is_checked_alone: fn(ElementRef<'_>) -> bool) -> Option<Self> {
        let has_unique_sections = sections(cib).all(|section| cib.section(section.name()).is_some());
        let mut defaults = cib.section("rsc_defaults").into_iter().flat_map(ElementRef::descendants);
        if !has_unique_sections || cib.tree.has_comments() || cib.is_too_new() || defaults.any(is_instance_count) {
            return None;
        }
        cib.root().children().map(ElementRef::name).eq(["configuration", "status"]).then_some(())?;
        configuration(cib.root()).all(is_self_contained).then_some(())?;
        let (owners, mentions, ranks, next_rank, common, related, size) = Default::default();
        let mut index = Self { owners, mentions, ranks, next_rank, common, related, is_checked_alone, size };
        for piece in pieces(cib) {
            piece.id()?;
            index.add(piece, None).then_some(())?;
        }
        Some(index)
    }

    /// Whether a piece has an element with this id.
    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        self.owners.contains_key(id)
    }

    /// The piece that has an element with this id.
    #[must_use]
    pub fn owner(&self, id: &str) -> Option<ElementId> {
        self.owners.get(id).copied()
    }

    /// A copy of the configuration with the pieces that have or mention these names, and all that are connected to them. It has no state.
    #[must_use]
    pub fn part<'n>(&self, cib: &Cib, names: impl IntoIterator<Item = &'n str>, reach: Reach) -> Cib {
        self.part_with_nodes(cib, names, reach, |_| true)
    }

    /// The same with only some nodes.
    #[must_use]
    pub fn part_with_nodes<'n>(
        &self,
        cib: &Cib,
        names: impl IntoIterator<Item = &'n str>,
        reach: Reach,
        mut is_kept: impl FnMut(ElementRef<'_>) -> bool,
    ) -> Cib {
        let kept = self.around(cib, names, reach);
        let mut tree = Tree::default();
        let root = tree.copy_one(None, cib.root());
        let configuration = tree.add_child(root, "configuration");
        for section in sections(cib) {
            let copy = tree.copy_one(Some(configuration), section);
            let children = match is_list_of_pieces(section) {
                true => Vec::from_iter(
                    kept.iter().copied().filter(|piece| piece.parent().is_some_and(|at| at.name() == section.name())),
                ),
                false => Vec::from_iter(section.children().filter(|&child| section.name() != "nodes" || is_kept(child))),
            };
            for child in children {
                tree.add_copy(Some(copy), child);
            }
        }
        tree.add_child(root, "status");
        Cib::of_tree(tree, root).with_given_time_of(cib)
    }

    /// The pieces of a part, in the order of their sections.
    pub(crate) fn around<'c, 'n>(
        &self,
        cib: &'c Cib,
        names: impl IntoIterator<Item = &'n str>,
        reach: Reach,
    ) -> Vec<ElementRef<'c>> {
        let related = self.related.iter().filter(|_| reach == Reach::Checks);
        let mut waiting = Vec::from_iter(self.common.iter().chain(related).copied());
        waiting.extend(names.into_iter().flat_map(|name| self.with_name(name)));
        let (mut found, mut seen) = (FxHashSet::default(), FxHashSet::default());
        while let Some(piece) = waiting.pop() {
            if found.insert(piece) {
                let names = ids_in(cib.element(piece)).chain(mentions_in(cib.element(piece)));
                waiting.extend(names.filter(|&name| seen.insert(name)).flat_map(|name| self.with_name(name)));
            }
        }
        let mut found = Vec::from_iter(found);
        found.sort_unstable_by_key(|piece| self.ranks.get(piece));
        found.into_iter().map(|piece| cib.element(piece)).collect()
    }

    fn with_name(&self, name: &str) -> impl Iterator<Item = ElementId> + use<'_> {
        self.owners.get(name).into_iter().chain(self.mentions.get(name).into_iter().flatten()).copied()
    }

    /// The patch between a part and its changed copy. None if the change may have another result in the whole configuration, or may take
    /// that past a limit. Then it has to be made there.
    #[must_use]
    pub fn patch(&self, cib: &Cib, [before, after]: [&Cib; 2], reach: Reach, most_bytes: usize) -> Option<Patch> {
        let has_same_sections = sections(before).map(ElementRef::name).eq(sections(after).map(ElementRef::name));
        (has_same_sections && !after.tree.has_comments()).then_some(())?;
        let (removed, changed) = super::patch::differences(before, after)?;
        let in_part = FxHashSet::from_iter(pieces(before).flat_map(ids_in));
        let mut size = self.size;
        for &piece in &changed {
            let is_outside = |name: &str| self.with_name(name).next().is_some() && !in_part.contains(name);
            if ids_in(piece).chain(mentions_in(piece)).any(is_outside) || !piece.descendants().all(is_self_contained) {
                return None;
            }
            size.count(piece, usize::saturating_add);
        }
        let is_too_wide =
            |&piece: &ElementRef<'_>| piece.name() == "template" || reach == Reach::Checks && !(self.is_checked_alone)(piece);
        if removed.iter().chain(&changed).any(is_too_wide) {
            return None;
        }
        let mut ids = FxHashSet::default();
        let is_free = |id: &str| !self.has(id) || in_part.contains(id);
        configuration(after.root()).filter_map(own_id).all(|id| is_free(id) && ids.insert(id)).then_some(())?;
        // The other sections are small, so they have the other half of the limit.
        let nodes = cib.section("nodes").map_or(0, |nodes| nodes.children().count());
        let instances = size.instances.saturating_add(size.open_clones.saturating_mul(nodes + 1));
        (size.bytes <= most_bytes / 2 && instances <= Limits::default().all_instances as usize)
            .then(|| Patch::of(&removed, &changed))
    }

    /// Applies a patch to the document that this is the index of. Returns how many elements it has added.
    pub fn apply(&mut self, cib: &mut Cib, patch: &Patch) -> usize {
        let before = cib.tree.len();
        let steps = patch.apply_to(cib, |id| self.owners.get(id).copied());
        let ranks = Vec::from_iter(steps.iter().map(|step| step.old.and_then(|old| self.remove(cib.element(old)))));
        for (step, rank) in steps.iter().zip(ranks) {
            let is_unique = step.new.is_none_or(|new| self.add(cib.element(new), rank));
            debug_assert!(is_unique, "a patch brings no id that is in use");
        }
        cib.tree.len() - before
    }

    /// Returns whether its ids are new. Without a rank it is the last one.
    fn add(&mut self, piece: ElementRef<'_>, rank: Option<usize>) -> bool {
        let id = piece.element_id();
        self.ranks.insert(id, rank.unwrap_or(self.next_rank));
        self.next_rank += 1;
        for name in mentions_in(piece) {
            self.mentions.entry(name.into()).or_default().push(id);
        }
        self.common.extend(is_common(piece).then_some(id));
        self.related.extend((!(self.is_checked_alone)(piece)).then_some(id));
        self.size.count(piece, usize::saturating_add);
        ids_in(piece).all(|name| self.owners.insert(name.into(), id).is_none())
    }

    /// Returns its rank.
    fn remove(&mut self, piece: ElementRef<'_>) -> Option<usize> {
        let id = piece.element_id();
        for name in ids_in(piece) {
            self.owners.remove(name);
        }
        for name in mentions_in(piece) {
            let Some(others) = self.mentions.get_mut(name) else { continue };
            others.retain(|other| *other != id);
            if others.is_empty() {
                self.mentions.remove(name);
            }
        }
        self.common.remove(&id);
        self.related.remove(&id);
        self.size.count(piece, usize::saturating_sub);
        self.ranks.remove(&id)
    }
}

impl Size {
    fn count(&mut self, piece: ElementRef<'_>, operation: fn(usize, usize) -> usize) {
        // In the document, each line is indented by three more levels.
        self.bytes = operation(self.bytes, write_xml(piece).len() + 12 * piece.descendants().count());
        if matches!(piece.name(), "clone" | "master") {
            let pairs = piece.descendants().filter(|&pair| is_instance_count(pair));
            let counts = pairs.map(|pair| usize::try_from(parse_integer(pair.attr("value")?)?).ok());
            let counts = Vec::from_iter(counts);
            let is_certain =
                !counts.is_empty() && counts.iter().all(Option::is_some) && piece.descendants().all(|at| at.name() != "rule");
            self.instances = operation(self.instances, counts.into_iter().flatten().max().unwrap_or(0));
            self.open_clones = operation(self.open_clones, usize::from(!is_certain));
        }
    }
}

fn is_instance_count(pair: ElementRef<'_>) -> bool {
    pair.attr("name") == Some("clone-max")
}

/// Whether an element neither stands for another one nor adds a node.
fn is_self_contained(element: ElementRef<'_>) -> bool {
    element.attr("id-ref").is_none() && !makes_node(element)
}

pub(super) fn ids_in(piece: ElementRef<'_>) -> impl Iterator<Item = &str> {
    piece.descendants().filter_map(own_id)
}

fn mentions_in(piece: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let others = piece.descendants().filter_map(|at| if at.name() == "obj_ref" { at.id() } else { at.attr("template") });
    names_in(piece).chain(others)
}

fn is_common(piece: ElementRef<'_>) -> bool {
    let is_device = |part: ElementRef<'_>| part.name() == "primitive" && ConfiguredResource::of(part).is_fence_device();
    piece.name() == "template" || piece.attr("rsc-pattern").is_some() || piece.descendants().any(is_device)
}
