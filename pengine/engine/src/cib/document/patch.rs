//! The resources, constraints and tags that a change removes, replaces and adds.

use std::sync::OnceLock;

use rustc_hash::{FxHashMap, FxHashSet};

use super::piece_index::ids_in;
use super::{Cib, parse_tree};
use crate::cib::edit::is_resource;
use crate::cib::tree::Treatment;
use crate::cib::{ElementId, ElementRef, write_xml};

/// The sections whose children are pieces.
const LISTS: [&str; 3] = ["resources", "constraints", "tags"];

/// Changes some pieces of a configuration, and leaves all else as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Patch {
    /// The ids of the pieces that go away, or are replaced.
    removed: Vec<String>,
    /// The new pieces as text, each with the name of its section.
    added: Vec<(String, String)>,
    /// The ids in them, and the names that they mention.
    ids: Vec<String>,
}

/// What a patch has done at one place.
pub(super) struct Step {
    pub old: Option<ElementId>,
    pub new: Option<ElementId>,
}

impl Patch {
    pub(super) fn of(removed: &[ElementRef<'_>], added: &[ElementRef<'_>]) -> Self {
        let section = |piece: ElementRef<'_>| piece.parent().map(ElementRef::name).unwrap_or_default().to_owned();
        let names = added.iter().flat_map(|&piece| ids_in(piece).chain(crate::cib::names_in(piece)));
        Self {
            removed: removed.iter().filter_map(|piece| piece.id()).map(str::to_owned).collect(),
            added: added.iter().map(|&piece| (section(piece), write_xml(piece))).collect(),
            ids: names.map(str::to_owned).collect(),
        }
    }

    /// What the pieces of two configurations differ in. None if a piece has no id.
    #[must_use]
    pub fn between(before: &Cib, after: &Cib) -> Option<Self> {
        differences(before, after).map(|(removed, added)| Self::of(&removed, &added))
    }

    /// The ids that it removes, adds or mentions.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.removed.iter().chain(&self.ids).map(String::as_str)
    }

    /// Whether it leaves all present pieces as they are.
    #[must_use]
    pub fn only_adds(&self) -> bool {
        self.removed.is_empty()
    }

    /// Applies it to a document without an index, such as a part.
    pub fn apply(&self, cib: &mut Cib) {
        let by_id = pieces(cib).filter_map(|piece| Some((piece.id()?.to_owned(), piece.element_id())));
        let by_id = FxHashMap::from_iter(by_id);
        self.apply_to(cib, |id| by_id.get(id).copied());
    }

    /// A new piece takes the place of the one with its id, or else of one that has had one of its resources. Any other one comes last.
    pub(super) fn apply_to(&self, cib: &mut Cib, find: impl Fn(&str) -> Option<ElementId>) -> Vec<Step> {
        let removed = Vec::from_iter(self.removed.iter().filter_map(|id| find(id)));
        let mut places = FxHashMap::default();
        for &piece in &removed {
            places.extend(identities(cib.element(piece)).map(|id| (id.to_owned(), piece)));
        }
        let (mut steps, mut replaced) = (Vec::new(), FxHashSet::default());
        for (section, text) in &self.added {
            let (Ok((tree, top)), Some(list)) = (parse_tree(text.clone()), cib.section(section).map(ElementRef::element_id))
            else {
                debug_assert!(false, "a patch is made from a document with these sections");
                continue;
            };
            let mut candidates = identities(tree.get(top)).filter_map(|id| places.get(id).copied());
            let is_in_list = |old: ElementId| cib.element(old).parent().map(ElementRef::element_id) == Some(list);
            let old = candidates.find(|&old| is_in_list(old) && replaced.insert(old));
            let new = cib.tree.add_copy(Some(list), tree.get(top));
            if let Some(old) = old {
                cib.tree.move_before(new, old);
            }
            steps.push(Step { old, new: Some(new) });
        }
        for piece in removed {
            cib.tree.remove(piece);
            steps.extend((!replaced.contains(&piece)).then_some(Step { old: Some(piece), new: None }));
        }
        cib.ids = OnceLock::new();
        steps
    }
}

impl Cib {
    /// Takes over all of another document but its pieces and its status section. Both must have the same sections. With
    /// `keeps_nodes`, the nodes stay, too. Returns how many elements were copied.
    #[doc(hidden)]
    pub fn take_settings_of(&mut self, other: &Self, keeps_nodes: bool) -> usize {
        let treatment = |element: ElementRef<'_>| match element.ancestry().count() {
            2 if element.name() == "status" => Treatment::Keep,
            3 if is_list_of_pieces(element) || keeps_nodes && element.name() == "nodes" => Treatment::Keep,
            2 | 3 => Treatment::Descend,
            _ => Treatment::Compare,
        };
        self.ids = OnceLock::new();
        self.tree.assimilate(self.root, other.root(), treatment)
    }

    /// Whether two documents have the same sections, apart from their pieces and their status sections.
    #[doc(hidden)]
    #[must_use]
    pub fn has_settings_of(&self, other: &Self) -> bool {
        let is_alike = |(own, other): (ElementRef<'_>, ElementRef<'_>)| {
            if is_list_of_pieces(own) { own.name() == other.name() } else { own.is_same_as(other) }
        };
        sections(self).count() == sections(other).count() && sections(self).zip(sections(other)).all(is_alike)
    }

    /// A copy without a state that has only those pieces which another document has, too.
    #[doc(hidden)]
    #[must_use]
    pub fn with_pieces_of(&self, other: &Self) -> Self {
        let ids = FxHashSet::from_iter(pieces(other).filter_map(ElementRef::id));
        self.without(|element| match element.parent() {
            Some(parent) if is_list_of_pieces(parent) => element.id().is_none_or(|id| !ids.contains(id)),
            parent => parent.is_some_and(|parent| parent.name() == "status"),
        })
    }
}

/// The id of a piece, and those of the resources in it.
fn identities(piece: ElementRef<'_>) -> impl Iterator<Item = &str> {
    std::iter::once(piece).chain(piece.descendants().filter(|part| is_resource(part.name()))).filter_map(ElementRef::id)
}

/// The pieces that only the first document has as they are, and those that only the second one has.
pub(super) fn differences<'b, 'a>(before: &'b Cib, after: &'a Cib) -> Option<(Vec<ElementRef<'b>>, Vec<ElementRef<'a>>)> {
    fn missing<'c>(one: &'c Cib, other: &Cib) -> Option<Vec<ElementRef<'c>>> {
        let others = pieces(other).map(|piece| Some((piece.id()?, piece))).collect::<Option<FxHashMap<_, _>>>()?;
        let is_kept = |piece: ElementRef<'_>| piece.id().and_then(|id| others.get(id)).is_some_and(|kept| kept.is_same_as(piece));
        Some(pieces(one).filter(|&piece| !is_kept(piece)).collect())
    }
    missing(before, after).zip(missing(after, before))
}

pub(super) fn is_list_of_pieces(section: ElementRef<'_>) -> bool {
    LISTS.contains(&section.name())
}

pub(super) fn sections(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("configuration").flat_map(ElementRef::children)
}

pub(super) fn pieces(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    sections(cib).filter(|&section| is_list_of_pieces(section)).flat_map(ElementRef::children)
}
