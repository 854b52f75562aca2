//! Changes of resources.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::edit::{IS_MANAGED, MoveKind, MoveLimits, TARGET_ROLE, add_move, moves, pairs_named, remove_moves};
use pengine::cib::{ElementId, ElementRef, is_true};
use pengine::record::{Parts, is_made_for};
use pengine_control::ResourceChange;
use serde::{Deserialize, Serialize};

use super::{ActiveResources, Editor};
use crate::rejection::Rejection;

/// What to forget of a resource's history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Forget {
    /// Everything. The resource is probed again, and its failures are forgotten.
    History,
    /// The parameters that it was started with, so that it restarts.
    Parameters,
}

/// The ids of the primitives in a resource. A primitive has only its own.
#[must_use]
pub fn primitives_below(resource: ElementRef<'_>) -> Vec<String> {
    let primitives = resource.descendants().filter(|element| element.name() == "primitive");
    primitives.filter_map(ElementRef::id).map(str::to_owned).collect()
}

/// Tells the primitives with these ids to stop.
pub(crate) fn stop_primitives(cib: &mut Cib, ids: &BTreeSet<String>) {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let is_meant = |element: &ElementRef<'_>| element.name() == "primitive" && element.id().is_some_and(|id| ids.contains(id));
    let primitives: Vec<ElementId> = resources.filter(is_meant).map(ElementRef::element_id).collect();
    let tops = cib.section("resources").into_iter().flat_map(ElementRef::children);
    let whole = tops
        .filter(|top| top.descendants().any(|part| is_meant(&part)) && primitives_below(*top).iter().all(|id| ids.contains(id)));
    let whole: Vec<ElementId> = whole.map(ElementRef::element_id).collect();
    let mut editor = Editor::new(cib);
    // The cluster stops what isn't configured, even if it was unmanaged. So it may as well do that in order.
    whole.into_iter().for_each(|top| IS_MANAGED.turn_on(editor.tree(), top));
    primitives.into_iter().for_each(|primitive| TARGET_ROLE.turn_off(editor.tree(), primitive));
}

/// Makes a change of a resource's configuration. Does nothing for a change of its history. The limits are for moves and bans. With
/// those of a primary, `active` must have only promoted instances.
pub(super) fn configure(
    editor: &mut Editor<'_>,
    id: &str,
    change: &ResourceChange,
    active: &ActiveResources,
    limits: MoveLimits,
) -> Result<(), Rejection> {
    let (root, resource) = (editor.root().element_id(), editor.resource(id)?);
    if limits.is_of_primary && !is_promotable(editor.tree().get(resource)) {
        return Err(Rejection::NotPromotable(id.to_owned()));
    }
    let bundle = Parts::below(editor.get(resource)).bundle().map(ElementRef::element_id);
    match change {
        // Nothing in a bundle can run while its containers are told to stop.
        ResourceChange::Start => bundle.into_iter().chain([resource]).for_each(|part| TARGET_ROLE.turn_on(editor.tree(), part)),
        ResourceChange::Stop => TARGET_ROLE.turn_off(editor.tree(), resource),
        ResourceChange::Manage => IS_MANAGED.turn_on(editor.tree(), resource),
        ResourceChange::Unmanage => IS_MANAGED.turn_off(editor.tree(), resource),
        ResourceChange::Move { node: Some(node) } => {
            let node = editor.node_name(node)?;
            let id = placement_id(editor, resource);
            // An instance is tied to its container, so only the promoted role can move there.
            let is_inside = bundle.is_some_and(|bundle| is_made_for(&node, editor.get(bundle)));
            if is_inside && !is_promotable(editor.get(resource)) {
                return Err(Rejection::MoveIntoContainer { node, bundle: id });
            }
            let limits = MoveLimits { is_of_primary: limits.is_of_primary || is_inside, ..limits };
            // Bans from other nodes still count at the next failover.
            remove_moves(editor.tree(), root, |earlier| {
                earlier.resource == id && (earlier.kind != MoveKind::Ban || earlier.is_on(&node))
            });
            add_move(editor.tree(), root, MoveKind::Prefer, &id, &node, limits);
        }
        ResourceChange::Move { node: None } => {
            let node = only_node(editor, resource, id, active, limits)?;
            let id = placement_id(editor, resource);
            // Otherwise a second move between two nodes would stop the resource.
            let ends_bans = !has_other_node(editor.root(), &id, &node);
            remove_moves(editor.tree(), root, |earlier| earlier.resource == id && (ends_bans || earlier.kind != MoveKind::Ban));
            add_move(editor.tree(), root, MoveKind::Ban, &id, &node, limits);
        }
        ResourceChange::Ban { node } => {
            let node = match node {
                Some(node) => node.clone(),
                None => only_node(editor, resource, id, active, limits)?,
            };
            let node = editor.node_name(&node)?;
            let id = placement_id(editor, resource);
            add_move(editor.tree(), root, MoveKind::Ban, &id, &node, limits);
        }
        ResourceChange::Clear { node } => {
            let mut ids: BTreeSet<String> = primitives_below(editor.tree().get(resource)).into_iter().collect();
            ids.insert(placement_id(editor, resource));
            remove_moves(editor.tree(), root, |earlier| {
                ids.contains(earlier.resource) && node.as_ref().is_none_or(|node| earlier.is_on(node))
            });
        }
        ResourceChange::Restart | ResourceChange::Cleanup { .. } => {}
    }
    Ok(())
}

/// Whether the bans of a resource leave it another node than this one.
fn has_other_node(root: ElementRef<'_>, resource: &str, node: &str) -> bool {
    let bans: Vec<_> = moves(root).filter(|found| (found.kind, found.resource) == (MoveKind::Ban, resource)).collect();
    let nodes = root.child("configuration").and_then(|configuration| configuration.child("nodes"));
    let mut names = nodes.into_iter().flat_map(ElementRef::children).filter_map(|other| other.attr("uname"));
    names.any(|name| !name.eq_ignore_ascii_case(node) && bans.iter().all(|ban| !ban.is_on(name)))
}

/// The node where a resource runs. Fails if there is none, or more than one.
fn only_node(
    editor: &mut Editor<'_>,
    resource: ElementId,
    id: &str,
    at: &ActiveResources,
    limits: MoveLimits,
) -> Result<String, Rejection> {
    let nodes = at.origins(editor.get(resource), limits.is_of_primary);
    match &nodes[..] {
        [node] => Ok(node.clone()),
        [] => Err(Rejection::MoveFromNowhere(id.to_owned())),
        _ => Err(Rejection::MoveFromSeveral { resource: id.to_owned(), nodes }),
    }
}

/// The id for location constraints of a resource. Instances are placed by their clone or bundle.
fn placement_id(editor: &mut Editor<'_>, resource: ElementId) -> String {
    let own = editor.tree().get(resource);
    let above = std::iter::successors(Some(own), |at| at.parent());
    let collective = above.filter(|at| matches!(at.name(), "clone" | "master" | "bundle")).last();
    collective.unwrap_or(own).id().unwrap_or_default().to_owned()
}

pub(in crate::core) fn is_promotable(resource: ElementRef<'_>) -> bool {
    let is_set = |clone: ElementRef<'_>| {
        pairs_named(clone, "meta_attributes", "promotable").any(|pair| pair.attr("value").is_some_and(is_true))
    };
    let has_primaries = |bundle: ElementRef<'_>| {
        bundle.children().filter_map(|part| part.attr("promoted-max").or(part.attr("masters"))).any(|most| most != "0")
    };
    std::iter::successors(Some(resource), |at| at.parent()).any(|at| match at.name() {
        "clone" => is_set(at),
        "bundle" => has_primaries(at),
        name => name == "master",
    })
}
