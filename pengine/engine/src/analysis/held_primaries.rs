//! Finds primaries that must not be demoted, because a resource that the cluster can't stop has to run with them.
//!
//! The scheduler demotes a primary below an unmanaged resource, and below a group with a blocked member. A controller of ours
//! leaves the primary alone in that case, together with all else that the resource has to run with.

use std::collections::{BTreeMap, BTreeSet};

use crate::cib::edit::is_resource;
use crate::cib::{Cib, ElementId, ElementRef, Score};
use crate::model::{Cluster, NodeId, ResourceId, Role};
use crate::read::history::matching::base_name;
use crate::transition::{Action, Transition, Work};

/// A primary that stays, and the resource that holds it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hold {
    /// The promotable clone.
    pub primary: String,
    /// The node where it stays promoted.
    pub node: String,
    /// The primitive that has to run with it.
    pub dependent: String,
    /// That primitive is blocked by a failure. Otherwise it is unmanaged.
    pub is_blocked: bool,
    /// What else has to wait for it, such as "start db on c".
    pub waiting: Vec<String>,
    /// The resources that are left alone for it, with their parts.
    pub(crate) left_alone: BTreeSet<String>,
}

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
    for colocation in colocations.filter(|colocation| colocation.score == Score::INFINITY && colocation.attribute == "#uname") {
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
        let needed = reach(&needs, &[cluster.top_of(dependent)]);
        let parts = needed.iter().flat_map(|&top| cluster.tree_of(top));
        needed.iter().all(|&top| may_stay(cluster, top, node)).then(|| Hold {
            primary: cluster[clone].id.clone(),
            node: cluster[node].name.clone(),
            dependent: cluster[dependent].xml_id.clone(),
            is_blocked: cluster[dependent].blocked,
            waiting: Vec::new(),
            left_alone: parts.filter(|&part| cluster[part].managed).map(|part| cluster[part].xml_id.clone()).collect(),
        })
    };
    let mut found = Vec::new();
    for (&clone, dependents) in &promoted_for {
        let names = cluster.leaves(clone).into_iter().filter_map(|leaf| demoted.get(&cluster[leaf].xml_id)).flatten();
        let nodes: BTreeSet<NodeId> = names.filter_map(|name| cluster.node_named(name)).collect();
        let stays = |&node: &NodeId| cluster[node].online && !cluster[node].unclean && !cluster[node].shutting_down;
        found.extend(nodes.into_iter().filter(stays).filter_map(|node| hold(clone, dependents, node)));
    }
    found
}

impl Hold {
    /// Notes what a plan does to the resources that are left alone, beside the switch of the primary.
    pub(super) fn note_waiting(&mut self, plan: &Transition) {
        let work = plan.synapses.iter().filter_map(|synapse| match synapse.action.to_action() {
            Action::Work(work) => Some(work),
            _ => None,
        });
        let is_other = |work: &Work| match work {
            Work::Start { .. } | Work::Stop { .. } => work.node() != self.node,
            _ => matches!(work, Work::Reload { .. }),
        };
        let is_held = |work: &Work| work.resource().is_some_and(|name| self.left_alone.contains(base_name(name)));
        self.waiting = work.filter(|work| is_other(work) && is_held(work)).map(|work| work.to_string()).collect();
    }
}

/// The primitives of a resource that are active on a node.
fn on_node(cluster: &Cluster, top: ResourceId, node: NodeId) -> impl Iterator<Item = ResourceId> {
    cluster.leaves(top).into_iter().filter(move |&leaf| cluster[leaf].active_on.contains(&node))
}

/// A failure must be recovered, and another site may have a ticket that this one lacks.
fn may_stay(cluster: &Cluster, top: ResourceId, node: NodeId) -> bool {
    let uses = cluster.tree_of(top).into_iter().flat_map(|part| &cluster[part].tickets);
    let mut tickets = uses.filter_map(|&id| cluster.tickets.get(cluster[id].ticket));
    tickets.all(|ticket| ticket.granted && !ticket.standby)
        && on_node(cluster, top, node).all(|leaf| !cluster[leaf].failed || !cluster[leaf].managed)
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

/// Makes the resources of these holds unmanaged. The ids of the new sets begin with `prefix`.
pub(super) fn leave_alone(cib: &mut Cib, holds: &[Hold], prefix: &str) {
    let names: BTreeSet<&str> = holds.iter().flat_map(|hold| &hold.left_alone).map(String::as_str).collect();
    let parts = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let parts = parts.filter(|part| is_resource(part.name()) && part.id().is_some_and(|id| names.contains(id)));
    let parts: Vec<(ElementId, String)> =
        parts.map(|part| (part.element_id(), format!("{prefix}{}", part.id().unwrap_or_default()))).collect();
    let tree = cib.tree_mut();
    for (part, id) in parts {
        let first = tree.get(part).children().next().map(ElementRef::element_id);
        let set = tree.add_child_with(part, "meta_attributes", &[("id", &id), ("score", "INFINITY")]);
        tree.add_child_with(set, "nvpair", &[("id", &format!("{id}-is-managed")), ("name", "is-managed"), ("value", "false")]);
        first.into_iter().for_each(|first| tree.move_before(set, first));
    }
}
