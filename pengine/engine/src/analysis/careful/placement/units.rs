//! The model of the search: units that must share a node, with their needs, scores and partners.
//!
//! All that this doesn't model keeps the node that the scheduler has given it.

use std::collections::{BTreeMap, BTreeSet};

use petgraph::unionfind::UnionFind;

use super::fates::priority;
use crate::cib::Score;
use crate::model::{ActionKey, Cluster, Colocation, NodeId, OrderingKinds, ResourceId, SchedulerState, Side, Task};

/// Primitives that must share a node.
#[derive(Debug, Clone)]
pub(super) struct Unit {
    pub leaves: Vec<ResourceId>,
    /// In the order of [`Fleet::capacities`].
    pub needs: Vec<i64>,
    /// By the indices of the nodes; none where it can't run. Its present node has the stickiness.
    pub scores: Vec<Option<Score>>,
    pub stickiness: Score,
    pub priority: i32,
    /// Where it is healthy, and may stay.
    pub home: Option<NodeId>,
    /// Where the scheduler puts it, or a part of it.
    pub planned: Option<NodeId>,
    pub migrates: bool,
    pub is_starting: bool,
    /// Another resource would restart with it.
    pub is_ordered_first: bool,
    /// The indices of the units that it must stay apart from.
    pub partners: Vec<usize>,
}

/// The units of a cluster, and the room for them.
#[derive(Debug, Clone)]
pub(super) struct Fleet<'c> {
    pub cluster: &'c Cluster,
    /// The names of the capacities that something needs.
    pub capacities: Vec<&'c str>,
    /// What the other resources leave of these on each node.
    pub rooms: Vec<Vec<i64>>,
    pub units: Vec<Unit>,
    /// No primitive was given up.
    pub is_whole: bool,
}

impl<'c> Fleet<'c> {
    /// The model of a finished run. The primitives in `given_up` stay down.
    pub fn of(run: &'c SchedulerState<'_>, given_up: &BTreeSet<ResourceId>) -> Self {
        let cluster = &run.cluster;
        let wanted = wanted_leaves(run, given_up);
        let capacities =
            Vec::from_iter(BTreeSet::from_iter(wanted.iter().flat_map(|&leaf| cluster.needs(leaf)).map(|(name, _)| name)));
        let units = modelled_sets(cluster, &wanted).into_iter().filter_map(|leaves| Unit::of(run, leaves, &capacities)).collect();
        let rooms = cluster.nodes.ids().map(|node| capacities.iter().map(|name| cluster.room(node, name)).collect()).collect();
        let mut fleet = Self { cluster, capacities, rooms, units, is_whole: given_up.is_empty() };
        let owners = fleet.owners();
        for (leaf, node) in owners.keys().filter_map(|&leaf| Some((leaf, cluster[leaf].assigned?))) {
            let needs = needs_of(cluster, &[leaf], &fleet.capacities);
            fleet.rooms[node.index()].iter_mut().zip(needs).for_each(|(room, need)| *room += need);
        }
        cluster.colocations.iter().for_each(|(_, colocation)| fleet.add_colocation(colocation, &owners));
        fleet.add_orders(run, &owners);
        fleet.units.iter_mut().for_each(|unit| unit.home = unit.home.filter(|&home| unit.score(home).is_some()));
        fleet
    }

    /// The same on the assumption that a group migrates if all of its members can. None if that makes no difference.
    pub fn with_migrating_groups(&self) -> Option<Self> {
        let may_migrate = |unit: &Unit| unit.leaves.iter().all(|&leaf| self.cluster[leaf].may_migrate);
        let mut fleet = self.units.iter().any(|unit| !unit.migrates && may_migrate(unit)).then(|| self.clone())?;
        fleet.units.iter_mut().for_each(|unit| unit.migrates = may_migrate(unit));
        Some(fleet)
    }

    /// The index of each primitive's unit.
    pub fn owners(&self) -> BTreeMap<ResourceId, usize> {
        self.units.iter().enumerate().flat_map(|(at, unit)| unit.leaves.iter().map(move |&leaf| (leaf, at))).collect()
    }

    fn units_in(&self, resource: ResourceId, owners: &BTreeMap<ResourceId, usize>) -> BTreeSet<usize> {
        self.cluster.leaves(resource).iter().filter_map(|leaf| owners.get(leaf).copied()).collect()
    }

    /// A colocation with a resource outside of the model is a score on that resource's nodes.
    fn add_colocation(&mut self, colocation: &Colocation, owners: &BTreeMap<ResourceId, usize>) {
        let (cluster, &Colocation { dependent, primary, primary_role, score, .. }) = (self.cluster, colocation);
        if !colocation.keeps_apart() && is_of_singles(cluster, primary) {
            return;
        }
        let both_ways = colocation.keeps_apart().then_some((primary, dependent));
        for (own, other) in [(dependent, primary)].into_iter().chain(both_ways) {
            let mut outside = cluster.leaves(other);
            outside
                .retain(|&leaf| !owners.contains_key(&leaf) && primary_role.is_none_or(|role| cluster[leaf].next_role == role));
            let nodes = BTreeSet::from_iter(outside.into_iter().filter_map(|leaf| cluster[leaf].assigned));
            let partners = self.units_in(other, owners);
            for at in self.units_in(own, owners) {
                let unit = &mut self.units[at];
                unit.partners.extend(&partners);
                for (node, sum) in cluster.nodes.ids().zip(&mut unit.scores) {
                    *sum = match (score == Score::INFINITY, nodes.contains(&node)) {
                        (true, false) => None,
                        (false, true) => sum.map(|sum| sum + score).filter(|sum| !sum.is_negative()),
                        _ => *sum,
                    };
                }
            }
        }
    }

    fn add_orders(&mut self, run: &SchedulerState<'_>, owners: &BTreeMap<ResourceId, usize>) {
        for ordering in run.plan.orderings.iter().filter(|ordering| ordering.kinds.contains(OrderingKinds::FIRST_IMPLIES_THEN)) {
            let Side::Key(first, key) = ordering.first else { continue };
            let then = match ordering.then {
                Side::Key(then, _) => Some(then),
                Side::Action(action) => run[action].resource,
            };
            let later = then.map(|then| self.units_in(then, owners)).unwrap_or_default();
            if key != ActionKey::once(Task::Stop) {
                self.units_in(first, owners).difference(&later).for_each(|&at| self.units[at].is_ordered_first = true);
            }
        }
    }
}

impl Unit {
    /// None if its parts are not together, or if the scheduler has a reason for their node that the scores don't show.
    fn of(run: &SchedulerState<'_>, leaves: Vec<ResourceId>, capacities: &[&str]) -> Option<Self> {
        let cluster = &run.cluster;
        let is_stopping = |&leaf: &ResourceId| cluster[leaf].pending.as_ref().is_some_and(|pending| pending.task == Task::Stop);
        let homes = BTreeSet::from_iter(leaves.iter().filter_map(|&leaf| cluster.healthy_node(leaf)));
        let planned = BTreeSet::from_iter(leaves.iter().filter_map(|&leaf| cluster[leaf].assigned));
        let score = |node| leaves.iter().try_fold(Score::ZERO, |sum, &leaf| Some(sum + run.own_score(leaf, node)?));
        let is_understood = |&leaf: &ResourceId| cluster[leaf].assigned.is_none_or(|node| run.own_score(leaf, node).is_some());
        let active = leaves.iter().filter(|&&leaf| cluster.is_active(leaf));
        let is_alone = |leaf: ResourceId| cluster[leaf].parent.is_none_or(|group| cluster[group].children.len() == 1);
        (homes.len() <= 1 && planned.len() <= 1 && leaves.iter().all(is_understood)).then(|| Self {
            needs: needs_of(cluster, &leaves, capacities),
            scores: cluster.nodes.ids().map(score).collect(),
            stickiness: active.fold(Score::ZERO, |sum, &leaf| sum + cluster[leaf].stickiness.max(Score::ZERO)),
            priority: leaves.iter().map(|&leaf| priority(cluster, leaf)).max().unwrap_or(0),
            home: homes.first().copied().filter(|_| !leaves.iter().any(is_stopping)),
            planned: planned.first().copied(),
            // The order of a group may turn the migrations of its members into restarts.
            migrates: leaves.iter().all(|&leaf| cluster[leaf].may_migrate && is_alone(leaf)),
            is_starting: leaves.iter().any(|&leaf| cluster[leaf].start_pending),
            is_ordered_first: false,
            partners: Vec::new(),
            leaves: leaves.clone(),
        })
    }

    pub fn is_free_to_move(&self) -> bool {
        !self.is_starting && !self.is_ordered_first
    }

    pub fn score(&self, node: NodeId) -> Option<Score> {
        self.scores[node.index()]
    }

    /// Whether the scheduler moves it because it prefers the other node.
    pub fn wants_to_move(&self) -> bool {
        self.home.zip(self.planned).is_some_and(|(home, planned)| self.score(planned) > self.score(home))
    }

    /// A node with a lower score would go against one of its preferences.
    pub fn least_score(&self) -> Score {
        match self.home.filter(|_| !self.wants_to_move()).and_then(|home| self.score(home)) {
            Some(score) if score == Score::INFINITY => score,
            Some(score) => Score::new(i64::from(score.value()) - i64::from(self.stickiness.value())),
            None => self.planned.and_then(|node| self.score(node)).unwrap_or_default(),
        }
    }
}

fn needs_of(cluster: &Cluster, leaves: &[ResourceId], capacities: &[&str]) -> Vec<i64> {
    let all = || leaves.iter().flat_map(|&leaf| cluster.needs(leaf));
    capacities.iter().map(|&capacity| all().filter(|&(name, _)| name == capacity).map(|(_, need)| need).sum()).collect()
}

fn is_of_singles(cluster: &Cluster, resource: ResourceId) -> bool {
    cluster.leaves(resource).into_iter().all(|leaf| cluster.is_single(leaf))
}

/// The single primitives that have a node, or could have one if there were room.
fn wanted_leaves(run: &SchedulerState<'_>, given_up: &BTreeSet<ResourceId>) -> BTreeSet<ResourceId> {
    let cluster = &run.cluster;
    let mut wanted = BTreeSet::from_iter(cluster.resources.ids().filter(|&id| cluster.is_single(id)));
    let is_hopeless =
        |leaf: &ResourceId| given_up.contains(leaf) || cluster.nodes.ids().all(|node| run.own_score(*leaf, node).is_none());
    let mut open = Vec::from_iter(wanted.iter().copied().filter(is_hopeless));
    while let Some(leaf) = open.pop() {
        if cluster[leaf].assigned.is_none() && wanted.remove(&leaf) {
            let colocations = cluster.ancestry(leaf).flat_map(|own| &cluster[own].with_this).map(|&id| &cluster[id]);
            open.extend(colocations.filter(|at| at.keeps_together()).flat_map(|at| cluster.leaves(at.dependent)));
        }
    }
    wanted
}

/// The sets of primitives that must share a node, without those that have anything which the model lacks.
fn modelled_sets(cluster: &Cluster, wanted: &BTreeSet<ResourceId>) -> Vec<Vec<ResourceId>> {
    let is_ordinary = |leaf: ResourceId| {
        let resource = &cluster[leaf];
        resource.managed
            && !resource.blocked
            && resource.active_on.len() <= 1
            && resource.launcher.is_none()
            && resource.launched.is_empty()
            && cluster.migration_target(leaf).is_none()
    };
    let mut left_alone = BTreeSet::from_iter(wanted.iter().copied().filter(|&leaf| !is_ordinary(leaf)));
    let mut joined = UnionFind::new(cluster.resources.len());
    for (_, colocation) in cluster.colocations.iter().filter(|(_, colocation)| !colocation.keeps_apart()) {
        let ends = [colocation.dependent, colocation.primary];
        let leaves = Vec::from_iter(ends.into_iter().flat_map(|end| cluster.leaves(end)).filter(|leaf| wanted.contains(leaf)));
        let follows_clone =
            cluster[colocation.primary].is_clone() && colocation.attribute == "#uname" && colocation.dependent_role.is_none();
        if colocation.keeps_together() && ends.into_iter().all(|end| is_of_singles(cluster, end)) {
            leaves.windows(2).for_each(|pair| _ = joined.union(pair[0].index(), pair[1].index()));
        } else if !follows_clone {
            left_alone.extend(leaves);
        }
    }
    let mut sets: BTreeMap<usize, Vec<ResourceId>> = BTreeMap::new();
    wanted.iter().for_each(|&leaf| sets.entry(joined.find_mut(leaf.index())).or_default().push(leaf));
    sets.into_values().filter(|leaves| !leaves.iter().any(|leaf| left_alone.contains(leaf))).collect()
}
