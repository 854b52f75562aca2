//! Finds the resources and constraints that the check of a change, or of one resource, can do without.

use rustc_hash::{FxHashMap, FxHashSet};

use super::storage::provides_storage;
use crate::agent::CALLER;
use crate::cib::edit::is_resource;
use crate::cib::{Cib, ElementRef, makes_node, names_in};
use crate::schedule::pieces_apart_from;

/// The sections whose children can be left out.
const SECTIONS: [&str; 2] = ["resources", "constraints"];

/// The ids of resources and constraints that have no bearing on the findings about some others.
#[derive(Debug)]
pub(crate) struct Bystanders<'c>(FxHashSet<&'c str>);

impl<'c> Bystanders<'c> {
    /// Those of some resources. None if the whole configuration has to be checked.
    pub(crate) fn of(cib: &'c Cib, resources: &[&str]) -> Option<Self> {
        Self::among(cib, &Definitions::of(cib)?, resources)
    }

    fn among(cib: &'c Cib, definitions: &Definitions<'c>, names: &[&str]) -> Option<Self> {
        let apart = pieces_apart_from(cib, names, |piece| !definitions.is_local(piece))?;
        Some(Self(apart.into_iter().filter_map(ElementRef::id).collect()))
    }

    /// Those of a change.
    fn of_change(before: &Cib, after: &'c Cib) -> Option<Self> {
        let (old, new) = (Definitions::of(before)?, Definitions::of(after)?);
        if !differ_only_in_pieces(before, after) {
            return None;
        }
        let is_kept = |piece: &ElementRef<'_>| piece.id().and_then(|id| old.0.get(id)).is_some_and(|old| old.is_same_as(*piece));
        let kept: FxHashSet<&str> = pieces(after).filter(is_kept).filter_map(ElementRef::id).collect();
        let mut names = Vec::new();
        for (cib, definitions) in [(before, &old), (after, &new)] {
            for piece in pieces(cib).filter(|piece| piece.id().is_none_or(|id| !kept.contains(id))) {
                if !definitions.is_local(piece) {
                    return None;
                }
                names.extend(piece.descendants().filter_map(ElementRef::id).chain(names_in(piece)));
            }
        }
        let mut bystanders = Self::among(after, &new, &names)?;
        bystanders.0.retain(|id| kept.contains(id));
        Some(bystanders)
    }

    /// The text of a configuration without them.
    pub(crate) fn text_without(&self, cib: &Cib) -> String {
        let is_piece = |element: ElementRef<'_>| element.parent().is_some_and(|section| SECTIONS.contains(&section.name()));
        cib.to_xml_without(|element| {
            element.name() == "status" || is_piece(element) && element.id().is_some_and(|id| self.0.contains(id))
        })
    }
}

/// The texts of two configurations without what their differences don't concern. A check finds all errors that the change adds in
/// these, too. It may find more, and word them differently. None if the whole configurations have to be checked.
#[must_use]
pub fn changed_parts(before: &Cib, after: &Cib) -> Option<[String; 2]> {
    let bystanders = Bystanders::of_change(before, after)?;
    Some([before, after].map(|cib| bystanders.text_without(cib)))
}

fn sections(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("configuration").flat_map(ElementRef::children)
}

fn pieces(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    sections(cib).filter(|section| SECTIONS.contains(&section.name())).flat_map(ElementRef::children)
}

fn differ_only_in_pieces(before: &Cib, after: &Cib) -> bool {
    let is_alike = |(old, new): (ElementRef<'_>, ElementRef<'_>)| {
        if SECTIONS.contains(&old.name()) { old.name() == new.name() } else { old.is_same_as(new) }
    };
    ["validate-with", "crm_feature_set"].into_iter().all(|name| before.root().attr(name) == after.root().attr(name))
        && sections(before).count() == sections(after).count()
        && sections(before).zip(sections(after)).all(is_alike)
}

/// The elements of a configuration by their ids.
struct Definitions<'c>(FxHashMap<&'c str, ElementRef<'c>>);

impl<'c> Definitions<'c> {
    /// None if an id appears twice.
    fn of(cib: &'c Cib) -> Option<Self> {
        let mut by_id = FxHashMap::default();
        for element in sections(cib).flat_map(ElementRef::descendants) {
            let id = element.id().filter(|_| !matches!(element.name(), "node" | "resource_ref" | "obj_ref" | "role"));
            if id.is_some_and(|id| by_id.insert(id, element).is_some()) {
                return None;
            }
        }
        Some(Self(by_id))
    }

    /// Whether the checks relate a resource or constraint only to those that constraints connect it with.
    fn is_local(&self, piece: ElementRef<'_>) -> bool {
        let is_configured = |name: &str| self.0.get(name).is_some_and(|element| is_resource(element.name()));
        is_checked_alone(piece) && names_in(piece).all(is_configured)
    }
}

/// Whether the checks relate a piece only to those that it names, or that name it.
#[must_use]
pub fn is_checked_alone(piece: ElementRef<'_>) -> bool {
    let is_plain = |part: ElementRef<'_>| {
        let has_plain_agent =
            || part.attr("class") != Some("stonith") && part.attr("type").is_some_and(|agent| !provides_storage(agent));
        part.attr("id-ref").is_none() && !makes_node(part) && (part.name() != "primitive" || has_plain_agent())
    };
    let is_of_known_kind = match piece.name() {
        "primitive" | "group" => true,
        // Clones are related to other resources by what their agents are for, and that is unknown for those of a program.
        "clone" => piece.descendants().all(|part| part.name() != "primitive" || part.attr("provider") == Some(CALLER)),
        "rsc_location" | "rsc_colocation" | "rsc_order" => piece.attr("rsc-pattern").is_none(),
        _ => false,
    };
    is_of_known_kind && piece.id().is_some() && piece.descendants().all(is_plain)
}
