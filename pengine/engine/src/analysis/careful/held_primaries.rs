//! Finds primaries that must not be demoted, and moves that can't be made, because a resource that the cluster can't stop has to run with them.
//!
//! The scheduler demotes a primary below an unmanaged resource, and below a group with a blocked member. A controller of ours
//! leaves the primary alone in that case, together with all else that the resource has to run with on that node. The instances on
//! other nodes stay managed, but none of them is promoted.

use std::collections::{BTreeMap, BTreeSet};

use crate::cib::Score;
use crate::cib::edit::MoveKind;
use crate::model::{Cluster, Colocation, Hold, Location, NodeId, ResourceId, Role};

/// Mandatory colocations, from each outermost resource to others.
type Links = BTreeMap<ResourceId, Vec<ResourceId>>;

/// The holds against some demotions, which are the names of nodes by primitive.
pub(super) fn holds(cluster: &Cluster, demoted: &BTreeMap<String, BTreeSet<String>>) -> Vec<Hold> {
    // Without quorum, another partition may promote an instance.
    if !cluster.has_quorum {
        return Vec::new();
    }
    let (mut needs, mut needed_by, mut promoted_for) = (Links::new(), Links::new(), Links::new());
    let colocations = cluster.colocations.iter().map(|(_, colocation)| colocation);
    for colocation in colocations.filter(|colocation| is_mandatory(colocation)) {
        let (dependent, primary) = (cluster.top_of(colocation.dependent), cluster.top_of(colocation.primary));
        needs.entry(dependent).or_default().push(primary);
        needed_by.entry(primary).or_default().push(dependent);
        if colocation.primary_role == Some(Role::Promoted) && dependent != primary {
            promoted_for.entry(primary).or_default().push(dependent);
        }
    }
    let hold = |clone: ResourceId, dependents: &[ResourceId], node: NodeId| {
        let mut above =
            reach(&needed_by, dependents).into_iter().filter(|&top| top != clone).flat_map(|top| on_node(cluster, top, node));
        let dependent = above.find(|&leaf| !cluster[leaf].managed)?;
        hold_with(cluster, clone, node, dependent, &reach(&needs, &[cluster.top_of(dependent)]))
    };
    let mut found = Vec::new();
    for (&clone, dependents) in &promoted_for {
        let names = cluster.leaves(clone).into_iter().filter_map(|leaf| demoted.get(&cluster[leaf].xml_id)).flatten();
        let nodes: BTreeSet<NodeId> = names.filter_map(|name| cluster.node_named(name)).collect();
        found.extend(nodes.into_iter().filter_map(|node| hold(clone, dependents, node)));
    }
    found
}

/// The hold of a single primary, which a dependent needs by an order.
pub(super) fn of_instance(cluster: &Cluster, leaf: ResourceId, node: NodeId, dependent: ResourceId) -> Option<Hold> {
    let clone = cluster.has_quorum.then(|| cluster.top_of(leaf))?;
    hold_with(cluster, clone, node, dependent, &BTreeSet::from([clone]))
}

/// The hold that leaves these outermost resources alone, if all of them may stay on the node.
fn hold_with(
    cluster: &Cluster,
    clone: ResourceId,
    node: NodeId,
    dependent: ResourceId,
    needed: &BTreeSet<ResourceId>,
) -> Option<Hold> {
    let clones = || needed.iter().copied().filter(|&top| cluster[top].is_clone());
    let names = |tops: &mut dyn Iterator<Item = ResourceId>| {
        let parts = tops.flat_map(|top| cluster.tree_of(top));
        parts.filter(|&part| cluster[part].managed).map(|part| cluster[part].xml_id.clone()).collect()
    };
    let node_stays = cluster[node].online && !cluster[node].unclean && !cluster[node].shutting_down;
    (node_stays && needed.iter().all(|&top| may_stay(cluster, top, node))).then(|| Hold {
        primary: cluster[clone].id.clone(),
        node: cluster[node].name.clone(),
        dependent: cluster[dependent].xml_id.clone(),
        is_blocked: cluster[dependent].blocked,
        left_alone: names(&mut needed.iter().copied()),
        cloned: names(&mut clones()),
        rivals: clones().filter(|&top| cluster[top].promotable).flat_map(|top| rivals(cluster, top)).collect(),
    })
}

/// The resources that a user has moved, but that stay on a node with an unmanaged primitive. Each comes with that node and primitive.
pub(crate) fn held_moves(cluster: &Cluster) -> Vec<(ResourceId, NodeId, ResourceId)> {
    let mut moves =
        cluster.locations.iter().map(|(_, at)| at).filter(|at| MoveKind::of_id(&at.id) == Some(MoveKind::Prefer)).peekable();
    let mut companions = Links::new();
    for (_, at) in cluster.colocations.iter().filter(|(_, at)| moves.peek().is_some() && is_mandatory(at)) {
        let (dependent, primary) = (cluster.top_of(at.dependent), cluster.top_of(at.primary));
        if !cluster[dependent].is_clone() && !cluster[primary].is_clone() {
            companions.entry(dependent).or_default().push(primary);
            companions.entry(primary).or_default().push(dependent);
        }
    }
    let held = |at: &Location| {
        let &(target, _) =
            at.nodes.iter().find(|&&(node, score)| score == Score::INFINITY && cluster[node].online && !cluster[node].standby)?;
        let top = Some(cluster.top_of(at.resource)).filter(|&top| !cluster[top].is_clone())?;
        let first = *cluster.leaves(at.resource).first()?;
        let node = cluster[first].assigned.filter(|node| *node != target && cluster[first].active_on.contains(node))?;
        let by = reach(&companions, &[top])
            .into_iter()
            .flat_map(|top| on_node(cluster, top, node))
            .find(|&leaf| !cluster[leaf].managed)?;
        (by != at.resource).then_some((at.resource, node, by))
    };
    moves.filter_map(held).collect()
}

fn is_mandatory(colocation: &Colocation) -> bool {
    colocation.score == Score::INFINITY && colocation.attribute == "#uname"
}

/// The nodes where a clone has no primary, each with a primitive of the clone.
pub(super) fn rivals(cluster: &Cluster, clone: ResourceId) -> Vec<(String, String)> {
    let leaves = cluster.leaves(clone);
    let primaries = leaves.iter().filter(|&&leaf| cluster[leaf].role == Role::Promoted);
    let taken: BTreeSet<NodeId> = primaries.flat_map(|&leaf| cluster[leaf].active_on.iter().copied()).collect();
    let others = cluster.node_order.iter().filter(|node| !taken.contains(node));
    others.filter_map(|&node| Some((cluster[*leaves.first()?].xml_id.clone(), cluster[node].name.clone()))).collect()
}

/// The primitives of a resource that are active on a node.
fn on_node(cluster: &Cluster, top: ResourceId, node: NodeId) -> impl Iterator<Item = ResourceId> {
    cluster.leaves(top).into_iter().filter(move |&leaf| cluster[leaf].active_on.contains(&node))
}

/// A failure must be recovered, and another site may have a ticket that this one lacks.
fn may_stay(cluster: &Cluster, top: ResourceId, node: NodeId) -> bool {
    has_tickets(cluster, top) && on_node(cluster, top, node).all(|leaf| !cluster[leaf].failed || !cluster[leaf].managed)
}

/// Whether this site holds all tickets that a resource or its parts need.
pub(super) fn has_tickets(cluster: &Cluster, top: ResourceId) -> bool {
    let uses = cluster.tree_of(top).into_iter().flat_map(|part| &cluster[part].tickets);
    let mut tickets = uses.filter_map(|&id| cluster.tickets.get(cluster[id].ticket));
    tickets.all(|ticket| ticket.granted && !ticket.standby)
}

/// These resources, and all that links lead to.
fn reach(links: &Links, from: &[ResourceId]) -> BTreeSet<ResourceId> {
    let (mut waiting, mut found) = (from.to_vec(), BTreeSet::new());
    while let Some(resource) = waiting.pop() {
        if found.insert(resource) {
            waiting.extend(links.get(&resource).into_iter().flatten());
        }
    }
    found
}
