//! How resources compete for nodes: by their needs, and by colocations that keep them apart.

use std::sync::Arc;

use crate::cib::{ElementRef, PlacementStrategy, Score};
use crate::model::{Cluster, Colocation, ColocationId, NodeId, Resource, ResourceId, Role, SchedulerState, amount};

/// How the name of the transient attribute begins that stores the placer's choice of a node. The primitive's id follows.
pub const ASSIGNED: &str = "#assigned-";

/// The scores of the primitives and clones before colocations, capacities and the placer's choices count. A negative score stands for all that forbids a node.
#[derive(Debug)]
pub struct OwnScores {
    nodes: usize,
    rows: Vec<Score>,
}

impl OwnScores {
    /// None if the resources don't compete.
    pub fn of(cluster: &Cluster) -> Option<Arc<Self>> {
        let has_partners = || cluster.colocations.iter().any(|(_, colocation)| colocation.keeps_domains_apart());
        if !(cluster.counts_capacities() || has_partners() || cluster.top.iter().any(|&top| cluster.replica_rules(top).has_any()))
        {
            return None;
        }
        let nodes = cluster.nodes.len();
        let mut rows = vec![Score::MINUS_INFINITY; nodes * cluster.resources.len()];
        let has_row =
            |resource: &Resource| (resource.is_primitive() || resource.is_clone()) && resource.next_role != Role::Stopped;
        for (id, _) in cluster.resources.iter().filter(|(_, resource)| has_row(resource)) {
            cluster.allowed[id].iter().for_each(|(node, entry)| rows[id.index() * nodes + node.index()] = entry.score);
        }
        Some(Arc::new(Self { nodes, rows }))
    }
}

impl Colocation {
    /// Whether it is about nodes themselves, and about all roles.
    pub fn is_plain(&self) -> bool {
        self.attribute == "#uname" && self.dependent_role.is_none() && self.primary_role.is_none()
    }

    /// Whether its dependent must share the node of its primary.
    pub fn keeps_together(&self) -> bool {
        self.score == Score::INFINITY && self.is_plain()
    }

    /// Whether its resources must never share a node.
    pub fn keeps_apart(&self) -> bool {
        self.score.is_minus_infinite() && self.is_plain()
    }

    /// Whether its resources must never be on nodes with the same value of its attribute. That includes [`Self::keeps_apart`].
    pub fn keeps_domains_apart(&self) -> bool {
        self.score.is_minus_infinite() && self.dependent_role.is_none() && self.primary_role.is_none()
    }
}

impl Cluster {
    pub fn counts_capacities(&self) -> bool {
        self.options.placement_strategy != PlacementStrategy::Default
    }

    /// What a primitive needs of the capacities that count.
    pub fn needs(&self, leaf: ResourceId) -> impl Iterator<Item = (&str, i64)> {
        let values = self[leaf].utilization.iter().filter(|_| self.counts_capacities());
        values.map(|(name, text)| (name.as_str(), i64::from(amount(text)))).filter(|&(_, need)| need > 0)
    }

    /// What the resources that are assigned so far leave of a capacity.
    pub fn room(&self, node: NodeId, capacity: &str) -> i64 {
        self[node].utilization.get(capacity).map_or(0, |text| amount(text).into())
    }

    /// The colocations in which a primitive, or what it is in, is the dependent.
    pub fn colocations_of(&self, leaf: ResourceId) -> impl Iterator<Item = &Colocation> {
        self.ancestry(leaf).flat_map(|own| &self[own].this_with).map(|&id| &self[id])
    }

    /// The primitives at the other ends of some colocations of a primitive, or of what it is in.
    pub fn colocated(&self, leaf: ResourceId, is_meant: fn(&Colocation) -> bool) -> impl Iterator<Item = ResourceId> {
        let others = self.ancestry(leaf).flat_map(move |own| {
            let colocations = self[own].this_with.iter().chain(&self[own].with_this).map(|&id| &self[id]);
            colocations.filter(move |at| is_meant(at)).map(move |at| if at.dependent == own { at.primary } else { at.dependent })
        });
        others.flat_map(|other| self.leaves(other))
    }

    /// The primitives that must never share a node with one.
    pub fn partners(&self, leaf: ResourceId) -> impl Iterator<Item = ResourceId> {
        self.colocated(leaf, Colocation::keeps_apart)
    }

    /// The primitives that must never share a domain with one, each with the node attribute that names the domains.
    pub fn domain_partners(&self, leaf: ResourceId) -> Vec<(ResourceId, &str)> {
        let mut found = Vec::new();
        for own in self.ancestry(leaf) {
            let colocations = self[own].this_with.iter().chain(&self[own].with_this).map(|&id| &self[id]);
            for colocation in colocations.filter(|colocation| colocation.keeps_domains_apart()) {
                let other = if colocation.dependent == own { colocation.primary } else { colocation.dependent };
                found.extend(self.leaves(other).into_iter().map(|partner| (partner, colocation.attribute.as_str())));
            }
        }
        found
    }

    /// Whether a resource is a primitive whose node the placer has to know: it has needs or partners, or its clone has rules for replicas.
    pub fn competes(&self, leaf: ResourceId) -> bool {
        let has_partners =
            |own: ResourceId| self[own].this_with.iter().chain(&self[own].with_this).any(|&id| self[id].keeps_domains_apart());
        self[leaf].is_primitive()
            && !self[self.outermost_of(leaf)].removed
            && (self.needs(leaf).next().is_some() || self.ancestry(leaf).any(has_partners) || self.replica_rules(leaf).has_any())
    }

    /// Whether a resource is a primitive that gets an assignment from the placer.
    pub fn gets_assignment(&self, leaf: ResourceId) -> bool {
        self.competes(leaf)
            || self[leaf].is_primitive() && self.counts_capacities() && self.follows_loads(self.outermost_of(leaf))
    }

    /// Whether a resource needs no room, is colocated with no other one, and has a choice of nodes. The scheduler would choose by what all
    /// other resources have left of the nodes so far, which takes a plan for all of them.
    fn follows_loads(&self, top: ResourceId) -> bool {
        let has_choice = match self[top].clone_config() {
            Some(config) => (config.max as usize) < self.nodes.len() && config.node_max == 1 && !self[top].unique,
            None => self[top].is_primitive() || self[top].is_group(),
        };
        let is_inside = |&id: &ColocationId| self.outermost_of(self[id].dependent) == self.outermost_of(self[id].primary);
        let is_loose = |part: ResourceId| {
            let resource = &self[part];
            resource.managed
                && !resource.is_connection
                && resource.launcher.is_none()
                && resource.launched.is_empty()
                && self.needs(part).next().is_none()
                && resource.this_with.iter().chain(&resource.with_this).all(is_inside)
        };
        has_choice && !self[top].removed && is_loose(top) && self.tree_of(top).into_iter().all(is_loose)
    }

    /// Whether a resource is a configured primitive outside of clones and bundles, and no connection.
    pub fn is_single(&self, id: ResourceId) -> bool {
        let (resource, top) = (&self[id], &self[self.outermost_of(id)]);
        resource.is_primitive() && !resource.removed && !resource.is_connection && (top.is_primitive() || top.is_group())
    }

    /// The only node on which a primitive is active, if that is online and clean.
    pub fn present_node(&self, leaf: ResourceId) -> Option<NodeId> {
        let [node] = self[leaf].active_on[..] else { return None };
        self[node].is_online_clean().then_some(node)
    }

    /// Whether an instance is promoted on the node that it is assigned to. One that gets another node is a new replica there.
    pub fn is_primary_in_place(&self, instance: ResourceId) -> bool {
        self.role_of(instance) == Role::Promoted && self.current_node(instance) == self.single_assigned_node(instance)
    }

    /// The node on which a primitive serves its users.
    pub fn healthy_node(&self, leaf: ResourceId) -> Option<NodeId> {
        self.present_node(leaf).filter(|_| !self[leaf].failed)
    }

    /// The target of a live migration that has begun. It lasts until the source is cleaned up.
    pub fn migration_target(&self, leaf: ResourceId) -> Option<NodeId> {
        let resource = Some(&self[leaf]).filter(|resource| !resource.failed)?;
        let arrived = || self.healthy_node(leaf).filter(|_| !resource.dangling_sources.is_empty());
        let begun = || resource.pending.as_ref().filter(|pending| self[pending.node].is_online_clean())?.target;
        resource
            .partial_migration
            .or(resource.aborted_migration)
            .map(|migration| migration.target)
            .or_else(begun)
            .or_else(arrived)
    }
}

impl<'c> SchedulerState<'c> {
    /// The history of a primitive, or of the instances of an anonymous clone, on a node.
    pub fn history_on(&self, leaf: ResourceId, node: NodeId) -> Option<ElementRef<'c>> {
        let states = self.cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
        let states = states.filter(|state| state.attr("uname").is_some_and(|name| name.eq_ignore_ascii_case(&self[node].name)));
        let lists = states.flat_map(|state| state.children_named("lrm")).flat_map(ElementRef::children);
        lists.flat_map(ElementRef::children).find(|history| history.id() == Some(&self[leaf].xml_id))
    }

    /// The node on which a healthy primitive is kept in order to end a loop.
    pub fn kept_node(&self, leaf: ResourceId) -> Option<NodeId> {
        let kept = self.precautions.kept_places.get(&self[leaf].xml_id)?;
        self.cluster.healthy_node(leaf).filter(|&node| kept.contains(&self[node].name))
    }

    /// The score of a primitive on a node that it could run on if it were alone.
    pub fn own_score(&self, leaf: ResourceId, node: NodeId) -> Option<Score> {
        self.score_if_available(leaf, node).filter(|_| self[node].is_available())
    }

    /// The same for a node that may be offline or in standby.
    pub fn score_if_available(&self, leaf: ResourceId, node: NodeId) -> Option<Score> {
        let own = self.own_scores.as_ref()?;
        own.rows.get(leaf.index() * own.nodes + node.index()).copied().filter(|score| !score.is_negative())
    }

    /// Whether a primitive is neither disabled nor banned from all nodes.
    pub fn is_wanted(&self, leaf: ResourceId) -> bool {
        self.cluster.nodes.ids().any(|node| self.score_if_available(leaf, node).is_some())
    }

    /// Whether other resources may be the reason why a primitive has got no node.
    pub fn is_crowded_out(&self, leaf: ResourceId) -> bool {
        let (cluster, resource) = (&self.cluster, &self[leaf]);
        if self.own_scores.is_none()
            || resource.assigned.is_some()
            || resource.removed
            || !resource.managed
            || !cluster.competes(leaf)
        {
            return false;
        }
        let top = cluster.top_of(leaf);
        let siblings = if cluster[top].is_clone() { cluster.leaves(top) } else { Vec::new() };
        let taken = siblings
            .into_iter()
            .filter(|&other| cluster[other].xml_id == resource.xml_id)
            .filter_map(|other| cluster[other].assigned);
        let taken = Vec::from_iter(taken);
        (cluster.is_single(leaf) || cluster[top].is_clone())
            && cluster.nodes.ids().any(|node| self.own_score(leaf, node).is_some() && !taken.contains(&node))
    }
}
