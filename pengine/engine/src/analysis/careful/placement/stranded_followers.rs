//! Among replicas with equal scores, promotes one beside which the resources that must follow it have room (NODE-94).

use std::collections::{BTreeMap, BTreeSet};

use super::MAKE_ROOM;
use super::followed_primaries::promoted_in;
use super::reservations::follows_primary;
use crate::cib::is_true;
use crate::model::{Cluster, NodeId, Places, ResourceId, Role, SchedulerState};
use crate::schedule::Schedule;

/// A clone that is about to get a primary, and whose followers have no room there.
pub(super) struct Stranded {
    clone: ResourceId,
    followers: BTreeSet<ResourceId>,
    /// The nodes of the primaries that are as good, and that the placer has not tried.
    nodes: Vec<NodeId>,
}

/// `first` is the run that the placer has read, and `placed` the one with its choices.
pub(super) fn all(first: &SchedulerState<'_>, placed: &SchedulerState<'_>) -> Vec<Stranded> {
    let (cluster, mut by_clone) = (&placed.cluster, BTreeMap::<ResourceId, BTreeSet<ResourceId>>::new());
    for (_, colocation) in cluster.colocations.iter().filter(|(_, colocation)| follows_primary(colocation)) {
        for leaf in with_followers(cluster, colocation.dependent) {
            if cluster.is_single(leaf) && placed.is_crowded_out(leaf) {
                by_clone.entry(cluster.top_of(colocation.primary)).or_default().insert(leaf);
            }
        }
    }
    let stranded =
        by_clone.into_iter().map(|(clone, followers)| Stranded { clone, followers, nodes: ties(first, placed, clone) });
    stranded.filter(|stranded| !stranded.nodes.is_empty()).collect()
}

/// The primitives of a resource, and all that must share their node.
pub(super) fn with_followers(cluster: &Cluster, resource: ResourceId) -> BTreeSet<ResourceId> {
    let (mut found, mut open) = (BTreeSet::new(), cluster.leaves(resource));
    while let Some(leaf) = open.pop() {
        if found.insert(leaf) {
            let colocations = cluster.ancestry(leaf).flat_map(|own| &cluster[own].with_this).map(|&id| &cluster[id]);
            open.extend(colocations.filter(|at| at.keeps_together()).flat_map(|at| cluster.leaves(at.dependent)));
        }
    }
    found
}

/// The other nodes that could have the primary, if `first` or `placed` promotes a new one. The present primary comes first whatever its
/// score, because it has all data. Replicas with a lower score than the successor's are left out, because they may lack data.
fn ties(first: &SchedulerState<'_>, placed: &SchedulerState<'_>, clone: ResourceId) -> Vec<NodeId> {
    let (cluster, instances) = (&placed.cluster, &placed[clone].children);
    let promoted = Vec::from_iter(instances.iter().copied().filter(|&at| cluster.next_role_of(at) == Role::Promoted));
    let [chosen] = promoted[..] else { return Vec::new() };
    let is_fixed = placed.precautions.fixed_primaries.contains_key(&cluster[clone].id);
    if !cluster[clone].is_clone() || is_fixed {
        return Vec::new();
    }
    let (expected, mut nodes) = (promoted_in(first, &cluster[clone].id), Vec::new());
    let is_expected =
        |&instance: &ResourceId| cluster.single_assigned_node(instance).is_some_and(|node| expected.contains(&node));
    let successor = if cluster.is_primary_in_place(chosen) {
        instances.iter().copied().find(is_expected).filter(|&instance| instance != chosen)
    } else {
        Some(chosen)
    };
    let Some(successor) = successor else { return nodes };
    for &instance in instances {
        let Some(node) = cluster.single_assigned_node(instance) else { continue };
        let is_healthy = cluster.leaves(instance).into_iter().all(|leaf| cluster.healthy_node(leaf) == Some(node));
        if cluster.is_primary_in_place(instance) {
            if is_healthy && instance != chosen {
                nodes.insert(0, node);
            }
        } else if cluster[instance].own_promotion_priority >= cluster[successor].own_promotion_priority {
            let is_new_choice = if instance == successor { !expected.contains(&node) } else { is_healthy };
            nodes.extend(is_new_choice.then_some(node));
        }
    }
    nodes
}

impl Stranded {
    /// Whether the followers fit on a node once it has only the resources that it has now.
    fn fit_on(&self, cluster: &Cluster, node: NodeId) -> bool {
        let mut lacks: BTreeMap<&str, i64> = BTreeMap::new();
        for (name, need) in self.followers.iter().flat_map(|&leaf| cluster.needs(leaf)) {
            *lacks.entry(name).or_insert_with(|| -cluster.room(node, name)) += need;
        }
        let arrivals = cluster.resources.iter().filter(|(_, at)| at.assigned == Some(node) && !at.active_on.contains(&node));
        for (name, need) in arrivals.flat_map(|(leaf, _)| cluster.needs(leaf)) {
            lacks.entry(name).and_modify(|lack| *lack -= need);
        }
        lacks.into_values().all(|lack| lack <= 0)
    }

    /// The nodes that are worth a trial, the best first. Healthy resources make way only with `make-room`.
    fn promising_nodes(&self, cluster: &Cluster) -> Vec<NodeId> {
        let (roomy, full): (Vec<NodeId>, Vec<NodeId>) = self.nodes.iter().partition(|&&node| self.fit_on(cluster, node));
        if is_true(cluster.options.text(MAKE_ROOM)) { [roomy, full].concat() } else { roomy }
    }
}

/// Whether one run places more instances than another one, and of no primitive fewer.
pub(super) fn places_more(new: &Cluster, old: &Cluster) -> bool {
    let mut gains: BTreeMap<&str, i64> = BTreeMap::new();
    for (cluster, gain) in [(new, 1), (old, -1)] {
        for (_, resource) in cluster.resources.iter().filter(|(_, at)| at.is_primitive() && at.assigned.is_some()) {
            *gains.entry(&resource.xml_id).or_default() += gain;
        }
    }
    gains.values().all(|&gain| gain >= 0) && gains.values().any(|&gain| gain > 0)
}

impl Schedule<'_> {
    /// The decision with other primaries, if it lets followers run that `placed` leaves down.
    pub(super) fn with_primaries_for_followers(&self, placed: &Self) -> Option<Self> {
        let (cluster, mut fixed, mut best) = (&placed.run.cluster, Places::new(), None::<Self>);
        for stranded in all(&self.run, &placed.run) {
            for node in stranded.promising_nodes(cluster) {
                let mut primaries = fixed.clone();
                primaries.insert(cluster[stranded.clone].id.clone(), BTreeSet::from([cluster[node].name.clone()]));
                let so_far = &best.as_ref().unwrap_or(placed).run.cluster;
                if let Some(better) =
                    self.placed_around(primaries.clone()).filter(|trial| places_more(&trial.run.cluster, so_far))
                {
                    (best, fixed) = (Some(better), primaries);
                    break;
                }
            }
        }
        best
    }
}
