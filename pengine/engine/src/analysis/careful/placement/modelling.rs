//! Says which resources the placer models. The scheduler places all others, within the room that the placer leaves.

use std::collections::{BTreeMap, BTreeSet};

use petgraph::unionfind::UnionFind;

use super::fleet::{Fleet, UnitKind};
use crate::cib::Score;
use crate::model::{Cluster, Colocation, NodeId, ResourceId, SchedulerState};

/// Single primitives that must share a node, each after those that it needs, and with their indices.
pub(super) type Set = Vec<(ResourceId, Vec<usize>)>;

#[derive(Debug)]
pub(super) struct Modelled {
    pub sets: Vec<Set>,
    pub clones: Vec<ResourceId>,
}

impl Modelled {
    pub fn of(run: &SchedulerState<'_>) -> Self {
        // The order of the configuration settles ties. That of the run depends on all other resources.
        let clones = BTreeSet::from_iter(run.cluster.top.iter().copied().filter(|&top| is_modelled_clone(run, top)));
        Self { sets: sets(run, &clones), clones: clones.into_iter().collect() }
    }

    pub fn leaves(&self, cluster: &Cluster) -> BTreeSet<ResourceId> {
        let singles = self.sets.iter().flatten().map(|&(leaf, _)| leaf);
        singles.chain(self.clones.iter().flat_map(|&clone| cluster.leaves(clone))).collect()
    }
}

/// Whether the scheduler has given no node to a part of a set, although another node for the whole set might help it.
pub(super) fn has_stranded_part(run: &SchedulerState<'_>) -> bool {
    let cluster = &run.cluster;
    let is_stranded = |leaf: ResourceId| {
        cluster.is_single(leaf)
            && cluster[leaf].assigned.is_none()
            && cluster.nodes.ids().any(|node| run.own_score(leaf, node).is_some())
    };
    // The first test only saves the time for the sets.
    cluster.resources.ids().any(is_stranded) && Modelled::of(run).sets.iter().flatten().any(|&(leaf, _)| is_stranded(leaf))
}

/// The node where a primitive that the scheduler places will be. The scheduler's own run may have taken it off its node only for a
/// resource that the placer puts elsewhere, so it keeps its room there. A failed one keeps its room, too, or its restart would depend on
/// what else is waiting. Both can still move to a node with free room.
pub(super) fn foreseen_node(run: &SchedulerState<'_>, leaf: ResourceId) -> Option<NodeId> {
    let assigned = run[leaf].assigned;
    let is_displaced = |&home: &NodeId| {
        run[leaf].managed
            && run.score_if_available(leaf, home).is_some()
            && (run[home].is_available() || has_displaced_launcher(run, home))
            && run.cluster.migration_target(leaf).is_none()
            && run.cluster.allowed[leaf].score(home).is_none_or(Score::is_negative)
            && !earlier_members(&run.cluster, leaf).any(|member| is_banned_everywhere(run, member))
    };
    run.cluster.present_node(leaf).filter(is_displaced).or(assigned)
}

/// The members of a primitive's group that it has to run with.
pub(super) fn earlier_members(cluster: &Cluster, leaf: ResourceId) -> impl Iterator<Item = ResourceId> {
    let group = cluster[leaf].parent.filter(|&group| cluster[group].group().is_some_and(|group| group.collocated));
    group.into_iter().flat_map(|group| &cluster[group].children).copied().take_while(move |&member| member != leaf)
}

/// Whether a single primitive is disabled or banned from all nodes, so that more room would not help it.
fn is_banned_everywhere(run: &SchedulerState<'_>, leaf: ResourceId) -> bool {
    run.cluster.is_single(leaf) && run[leaf].managed && run[leaf].assigned.is_none() && !run.is_wanted(leaf)
}

/// Whether a run has displaced a primitive that the scheduler places, or a replica whose role others follow. The placer takes their nodes
/// from that run, so it would then put them and their followers in the wrong place.
pub(super) fn is_misleading(run: &SchedulerState<'_>, fleet: &Fleet<'_>) -> bool {
    let cluster = &run.cluster;
    let reserved = fleet.units.iter().filter(|unit| unit.kind == UnitKind::Reserved).map(|unit| unit.parts[0].leaf);
    let by_role = cluster.colocations.iter().map(|(_, at)| at).filter(|at| at.primary_role.is_some());
    let mut leaves = reserved.chain(by_role.flat_map(|at| cluster.leaves(at.primary)));
    cluster.counts_capacities() && leaves.any(|leaf| foreseen_node(run, leaf) != cluster[leaf].assigned)
}

fn has_displaced_launcher(run: &SchedulerState<'_>, guest: NodeId) -> bool {
    let is_displaced = |launcher| run.cluster.healthy_node(launcher).is_some_and(|host| run.own_score(launcher, host).is_some());
    !run[guest].standby
        && run.cluster.launcher_of(guest).is_some_and(|launcher| run[launcher].assigned.is_none() && is_displaced(launcher))
}

/// Whether a primitive has nothing to do with guest nodes, which come and go with the scheduler's choices.
fn is_apart_from_guests(cluster: &Cluster, leaf: ResourceId) -> bool {
    let resource = &cluster[leaf];
    resource.launcher.is_none()
        && resource.launched.is_empty()
        && !resource.is_connection
        && !resource.active_on.iter().chain(&resource.assigned).any(|&node| cluster.is_guest(node))
}

fn is_modelled_clone(run: &SchedulerState<'_>, clone: ResourceId) -> bool {
    let (cluster, leaves) = (&run.cluster, run.cluster.leaves(clone));
    let Some(config) = cluster[clone].clone_config().filter(|config| config.node_max == 1 && !cluster[clone].unique) else {
        return false;
    };
    let is_ordinary = |&leaf: &ResourceId| {
        cluster[leaf].active_on.len() <= 1 && cluster.migration_target(leaf).is_none() && is_apart_from_guests(cluster, leaf)
    };
    let is_together = |&instance: &ResourceId| cluster[instance].group().is_none_or(|group| group.collocated);
    let is_possible = leaves.iter().any(|&leaf| cluster.gets_assignment(leaf))
        && leaves.iter().any(|&leaf| cluster[leaf].managed && !cluster[leaf].removed)
        && leaves.iter().all(is_ordinary)
        && cluster[clone].children.iter().all(is_together);
    if !is_possible || cluster.replica_rules(clone).has_any() {
        return is_possible;
    }
    let mut primaries = cluster[clone].this_with.iter().map(|&id| &cluster[id]).filter(|at| at.dependent_role.is_none());
    let mut dependents = cluster[clone].with_this.iter().map(|&id| &cluster[id]).filter(|at| !at.keeps_domains_apart());
    // A clone on all nodes leaves nothing to choose, and what depends on it can be modelled only if the scheduler places it.
    let is_everywhere = config.max as usize >= cluster.nodes.len();
    primaries.all(|at| at.keeps_domains_apart() || at.keeps_together() && !competes(cluster, at.primary))
        && !(is_everywhere && dependents.any(|at| competes(cluster, at.dependent)))
}

fn competes(cluster: &Cluster, resource: ResourceId) -> bool {
    cluster.leaves(resource).into_iter().any(|leaf| cluster.competes(leaf))
}

fn is_of_singles(cluster: &Cluster, resource: ResourceId) -> bool {
    cluster.leaves(resource).into_iter().all(|leaf| cluster.is_single(leaf))
}

fn is_ordinary_single(run: &SchedulerState<'_>, leaf: ResourceId) -> bool {
    let (cluster, resource) = (&run.cluster, &run[leaf]);
    let is_in_one_place = match cluster.migration_target(leaf) {
        Some(target) => resource.assigned == Some(target),
        None => resource.active_on.len() <= 1,
    };
    resource.managed && !resource.blocked && is_in_one_place && is_apart_from_guests(cluster, leaf)
}

/// The single primitives that could have a node if there were room.
fn wanted_singles(run: &SchedulerState<'_>) -> BTreeSet<ResourceId> {
    let cluster = &run.cluster;
    let mut wanted = BTreeSet::from_iter(cluster.resources.ids().filter(|&id| cluster.is_single(id)));
    let is_hopeless = |&leaf: &ResourceId| cluster.nodes.ids().all(|node| run.own_score(leaf, node).is_none());
    let mut open = Vec::from_iter(wanted.iter().copied().filter(is_hopeless));
    while let Some(leaf) = open.pop() {
        if cluster[leaf].assigned.is_none() && wanted.remove(&leaf) {
            let colocations = cluster.ancestry(leaf).flat_map(|own| &cluster[own].with_this).map(|&id| &cluster[id]);
            open.extend(colocations.filter(|at| at.keeps_together()).flat_map(|at| cluster.leaves(at.dependent)));
        }
    }
    wanted
}

fn sets(run: &SchedulerState<'_>, clones: &BTreeSet<ResourceId>) -> Vec<Set> {
    let (cluster, wanted) = (&run.cluster, wanted_singles(run));
    let in_part = |resource| Vec::from_iter(cluster.leaves(resource).into_iter().filter(|leaf| wanted.contains(leaf)));
    let mut left_alone = BTreeSet::from_iter(wanted.iter().copied().filter(|&leaf| !is_ordinary_single(run, leaf)));
    let (mut joined, mut needed) = (UnionFind::new(cluster.resources.len()), BTreeMap::<ResourceId, Vec<ResourceId>>::new());
    for (_, colocation) in cluster.colocations.iter().filter(|(_, colocation)| !colocation.keeps_domains_apart()) {
        let (dependents, primaries) = (in_part(colocation.dependent), in_part(colocation.primary));
        if binds_singles(cluster, colocation) {
            for (&dependent, &primary) in
                dependents.iter().flat_map(|dependent| primaries.iter().map(move |primary| (dependent, primary)))
            {
                joined.union(dependent.index(), primary.index());
                needed.entry(dependent).or_default().push(primary);
            }
        } else if !follows_clone(cluster, colocation) || clones.contains(&colocation.primary) {
            left_alone.extend(dependents.into_iter().chain(primaries));
        }
    }
    let mut sets: BTreeMap<usize, Vec<ResourceId>> = BTreeMap::new();
    for &leaf in &wanted {
        sets.entry(joined.find_mut(leaf.index())).or_default().push(leaf);
    }
    let is_modelled = |leaves: &Vec<ResourceId>| {
        leaves.iter().any(|&leaf| cluster.gets_assignment(leaf)) && !leaves.iter().any(|leaf| left_alone.contains(leaf))
    };
    let mut sets = Vec::from_iter(sets.into_values().filter(is_modelled).filter_map(|leaves| in_order(cluster, leaves, &needed)));
    sets.sort_by_key(|set| set[0].0);
    sets
}

/// A dependent without influence doesn't move an active primary, which only the scheduler models.
fn binds_singles(cluster: &Cluster, colocation: &Colocation) -> bool {
    colocation.keeps_together()
        && colocation.influence
        && is_of_singles(cluster, colocation.dependent)
        && is_of_singles(cluster, colocation.primary)
}

fn follows_clone(cluster: &Cluster, colocation: &Colocation) -> bool {
    cluster[colocation.primary].is_clone() && colocation.attribute == "#uname" && colocation.dependent_role.is_none()
}

/// Sorts primitives so that each comes after those that it needs, and active ones before others. None unless all need one first primitive.
fn in_order(cluster: &Cluster, mut left: Vec<ResourceId>, needed: &BTreeMap<ResourceId, Vec<ResourceId>>) -> Option<Set> {
    left.sort_by_key(|&leaf| cluster[leaf].active_on.is_empty());
    let (mut set, mut indices) = (Set::new(), BTreeMap::new());
    while !left.is_empty() {
        let after = |leaf| {
            needed.get(leaf).into_iter().flatten().map(|first| indices.get(first).copied()).collect::<Option<Vec<usize>>>()
        };
        let (position, after) = left.iter().enumerate().find_map(|(position, leaf)| Some((position, after(leaf)?)))?;
        if after.is_empty() && !set.is_empty() {
            return None;
        }
        let leaf = left.remove(position);
        indices.insert(leaf, set.len());
        set.push((leaf, after));
    }
    Some(set)
}
