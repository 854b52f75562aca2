//! Builds the placer's model from a finished run of the scheduler, whose code has computed the scores.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use petgraph::algo::kosaraju_scc;
use petgraph::graphmap::DiGraphMap;
use rustc_hash::FxBuildHasher;

use super::assignments::{Assignment, Claim};
use super::fleet::{Amounts, Fleet, Home, Part, Partition, Partner, Spread, Unit, UnitKind, available_nodes};
use super::followed_primaries::{OtherPrimaries, follows_other_primaries, nodes_in_role};
use super::modelling::{Modelled, Set};
use super::rebalance;
use super::reservations::{contested_nodes, is_only_one_crowded_out, reserved_node};
use super::scores::{Row, Rows};
use crate::analysis::record::FAILED_START;
use crate::cib::Score;
use crate::model::{ActionKey, BanReason, Cluster, NodeId, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task};
use crate::place::promotion_score::agent_score;

struct Builder<'c, 'r, 'p> {
    run: &'c SchedulerState<'r>,
    fleet: Fleet<'c>,
    modelled: BTreeSet<ResourceId>,
    stored: BTreeMap<&'c str, Vec<(NodeId, Assignment<'c>)>>,
    /// The nodes where each primitive has failed soon after its start.
    failed_starts: BTreeMap<&'c str, Vec<NodeId>>,
    /// The index of each primitive's unit.
    owners: BTreeMap<ResourceId, usize>,
    rows: Rows,
    primaries: &'p OtherPrimaries,
}

impl<'c> Fleet<'c> {
    pub fn of(run: &'c SchedulerState<'_>) -> Self {
        Self::expecting(run, &OtherPrimaries::new())
    }

    /// The same, but some clones will have their primaries on other nodes than in the run.
    pub fn expecting(run: &'c SchedulerState<'_>, primaries: &OtherPrimaries) -> Self {
        let (cluster, modelled) = (&run.cluster, Modelled::of(run));
        let (fleet, stored) = (Self::without_units(run), Assignment::all(cluster));
        let mut failed_starts: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (id, node) in cluster.nodes.iter() {
            for primitive in node.attributes.names().filter_map(|name| name.strip_prefix(FAILED_START)) {
                failed_starts.entry(primitive).or_default().push(id);
            }
        }
        let (owners, rows) = Default::default();
        let mut builder =
            Builder { run, fleet, modelled: modelled.leaves(cluster), stored, failed_starts, owners, rows, primaries };
        for set in &modelled.sets {
            builder.add_set(set);
        }
        for &clone in &modelled.clones {
            builder.add_clone(clone);
        }
        let contested = contested_nodes(run, primaries);
        for leaf in cluster.resources.ids().filter(|&leaf| cluster[leaf].is_primitive()) {
            if !builder.modelled.contains(&leaf) {
                builder.add_other(leaf, &contested);
            }
        }
        builder.add_partners();
        builder.add_followed();
        builder.add_orders();
        builder.fleet
    }

    fn without_units(run: &'c SchedulerState<'_>) -> Self {
        let cluster = &run.cluster;
        let needs = cluster.resources.ids().filter(|&leaf| cluster[leaf].is_primitive()).flat_map(|leaf| cluster.needs(leaf));
        let capacities = Vec::from_iter(BTreeSet::from_iter(needs.map(|(name, _)| name)));
        let mut rooms: Vec<Amounts> =
            cluster.nodes.ids().map(|node| capacities.iter().map(|name| cluster.room(node, name)).collect()).collect();
        // The run has subtracted what it has assigned.
        for (leaf, node) in cluster.resources.iter().filter_map(|(leaf, resource)| Some((leaf, resource.assigned?))) {
            for (room, need) in rooms[node.index()].iter_mut().zip(needs_of(cluster, leaf, &capacities)) {
                *room += need;
            }
        }
        Self::empty(cluster, available_nodes(cluster), capacities, rooms)
    }
}

pub(super) fn needs_of(cluster: &Cluster, leaf: ResourceId, capacities: &[&str]) -> Amounts {
    capacities
        .iter()
        .map(|&capacity| cluster.needs(leaf).filter(|&(name, _)| name == capacity).map(|(_, need)| need).sum())
        .collect()
}

impl<'c> Builder<'c, '_, '_> {
    fn cluster(&self) -> &'c Cluster {
        &self.run.cluster
    }

    fn part(&mut self, leaf: ResourceId, row: Vec<Option<Score>>, homes: &[NodeId], after: Vec<usize>) -> Part {
        let scores = self.rows.share(row, homes);
        Part { leaf, needs: needs_of(self.cluster(), leaf, &self.fleet.capacities), scores, after }
    }

    fn unit(&self, kind: UnitKind, parts: Vec<Part>) -> Unit {
        let (cluster, leaves) = (self.cluster(), || parts.iter().map(|part| part.leaf));
        // The order of a group may turn the migrations of its members into restarts.
        let is_alone = |leaf: ResourceId| cluster[leaf].parent.is_none_or(|group| cluster[group].children.len() == 1);
        let priority = leaves().map(|leaf| cluster[cluster.outermost_of(leaf)].priority).max().unwrap_or(0);
        let first = &cluster[parts[0].leaf];
        let failed_starts = leaves().filter_map(|leaf| self.failed_starts.get(cluster[leaf].xml_id.as_str())).flatten();
        Unit {
            kind,
            count: 1,
            priority,
            // A part of a group is of no use alone.
            may_run_alone: parts.len() > 1 && first.parent.is_none() && first.priority >= priority,
            primaries: match kind {
                UnitKind::Clone(clone) => cluster[clone].clone_config().map_or(0, |config| config.promoted_max as usize),
                UnitKind::Reserved => usize::from(first.next_role == Role::Promoted),
                UnitKind::Single => 0,
            },
            failed_starts: failed_starts.copied().collect(),
            stickiness: leaves().fold(Score::ZERO, |sum, leaf| sum + cluster[leaf].stickiness.max(Score::ZERO)),
            homes: Arc::default(),
            partners: Vec::new(),
            followed: Vec::new(),
            spread: None,
            min_available: 0,
            migrates: kind == UnitKind::Single && leaves().all(|leaf| cluster[leaf].may_migrate && is_alone(leaf)),
            is_ordered_first: false,
            is_followed: false,
            may_displace: true,
            parts: parts.into(),
        }
    }

    fn push(&mut self, unit: Unit, leaves: impl IntoIterator<Item = ResourceId>) {
        self.owners.extend(leaves.into_iter().map(|leaf| (leaf, self.fleet.units.len())));
        self.fleet.units.push(unit);
    }

    fn add_set(&mut self, set: &Set) {
        let (run, cluster) = (self.run, self.cluster());
        let (mut parts, mut indices) = (Vec::new(), Vec::new());
        for (leaf, after) in set {
            let mut scores = Vec::from_iter(cluster.nodes.ids().map(|node| run.own_score(*leaf, node)));
            self.follow_others(*leaf, &mut scores);
            // A part that can run nowhere is left to the scheduler, with all that need it. The exception is one that follows a
            // primary which the scheduler has put elsewhere. Without a pin, its preferences would move that primary in vain.
            let after: Option<Vec<usize>> = after.iter().map(|&first| indices[first]).collect();
            let after =
                after.filter(|_| scores.iter().any(Option::is_some) || follows_other_primaries(run, *leaf, self.primaries));
            indices.push(after.is_some().then_some(parts.len()));
            parts.extend(after.map(|after| self.part(*leaf, scores, &cluster[*leaf].active_on, after)));
        }
        if parts.is_empty() {
            return;
        }
        let leaves = Vec::from_iter(parts.iter().map(|part| part.leaf));
        let mut unit = self.unit(UnitKind::Single, parts);
        let target = leaves.iter().find_map(|&leaf| cluster.migration_target(leaf));
        let present = leaves.iter().find_map(|&leaf| cluster[leaf].active_on.first().copied());
        let mut homes = Vec::new();
        for node in BTreeSet::from_iter(self.stored_nodes(&unit).chain(present).chain(target)) {
            let mut home = self.home(&unit, &leaves, node);
            if target == Some(node) {
                (home.is_fixed, home.is_active, home.claim) = (true, true, Claim::Assigned);
                home.has_part = leaves.iter().map(|&leaf| cluster.is_active(leaf)).collect();
            }
            homes.push(home);
        }
        // Members that don't compete have no assignments. If they are the last to stop, they must not call off the move of the others.
        if homes.iter().any(|home| !home.is_active) {
            for home in homes.iter_mut().filter(|home| home.is_active && !home.is_fixed) {
                if !leaves.iter().zip(&home.has_part).any(|(&leaf, &is_there)| is_there && cluster.gets_assignment(leaf)) {
                    home.claim = Claim::Leaving;
                }
            }
        }
        unit.homes = homes.into();
        self.push(unit, leaves);
    }

    fn add_clone(&mut self, clone: ResourceId) {
        let (run, cluster) = (self.run, self.cluster());
        let instances = Vec::from_iter(cluster[clone].children.iter().map(|&instance| cluster.leaves(instance)));
        let is_wanted =
            |leaves: &&Vec<ResourceId>| leaves.first().is_some_and(|&leaf| !cluster[leaf].removed && run.is_wanted(leaf));
        let wanted = Vec::from_iter(instances.iter().filter(is_wanted));
        let Some(&first) = wanted.first() else { return };
        let mut parts = Vec::new();
        for (index, &leaf) in first.iter().enumerate() {
            let namesakes = Vec::from_iter(instances.iter().filter_map(|leaves| leaves.get(index).copied()));
            if !namesakes.iter().any(|&leaf| !cluster[leaf].removed && run.is_wanted(leaf)) {
                break;
            }
            let mut scores = Vec::from_iter(cluster.nodes.ids().map(|node| replica_score(run, &namesakes, node)));
            self.follow_others(leaf, &mut scores);
            if index == 0 {
                for (node, score) in cluster.nodes.ids().zip(&mut scores) {
                    let promotion = agent_score(run, leaf, node).filter(|_| cluster[clone].promotable).unwrap_or_default();
                    *score = score.map(|score| score + promotion.max(Score::ZERO) + wishes_of_dependents(run, clone, node));
                }
            }
            let homes = Vec::from_iter(namesakes.iter().flat_map(|&leaf| &cluster[leaf].active_on).copied());
            parts.push(self.part(leaf, scores, &homes, Vec::from_iter(index.checked_sub(1))));
        }
        let (mut unit, rules) = (self.unit(UnitKind::Clone(clone), parts), cluster.replica_rules(clone));
        let mut present = BTreeMap::from_iter(self.stored_nodes(&unit).map(|node| (node, first)));
        for leaves in instances.iter().filter(|leaves| leaves.iter().any(|&leaf| cluster[leaf].removed) || is_wanted(leaves)) {
            present.extend(leaves.iter().find_map(|&leaf| cluster[leaf].active_on.first()).map(|&node| (node, leaves)));
        }
        unit.homes = present.into_iter().map(|(node, leaves)| self.home(&unit, leaves, node)).collect();
        let is_possible =
            |&node: &NodeId| unit.parts[0].scores.on(node).is_some() || unit.home(node).is_some_and(|home| home.is_fixed);
        unit.count = wanted.len().min(cluster.nodes.ids().filter(is_possible).count());
        unit.min_available = rules.min_available.min(wanted.len());
        if rebalance::moves_replica(cluster, first[0]) {
            unit.min_available = unit.min_available.max(unit.count);
        }
        let most = rules.spread_max.unwrap_or(usize::MAX);
        unit.spread = rules.spread_over.map(|attribute| Spread { partition: self.partition(attribute), most });
        self.push(unit, cluster.leaves(clone));
    }

    /// A primitive that the scheduler places gets a reservation if it competes.
    fn add_other(&mut self, leaf: ResourceId, contested: &BTreeSet<NodeId>) {
        let cluster = self.cluster();
        if !cluster.competes(leaf) {
            for node in &cluster[leaf].active_on {
                self.fleet.other_loads[node.index()] += 1;
            }
            return;
        }
        let stored = self.stored.get(cluster[leaf].xml_id.as_str()).into_iter().flatten();
        let assigned = stored.filter(|(_, assignment)| assignment.claim.stays()).map(|&(node, _)| node).next();
        let node = reserved_node(self.run, leaf, assigned, self.primaries, contested);
        let scores = cluster.nodes.ids().map(|other| (Some(other) == node).then_some(Score::ZERO)).collect();
        let part = self.part(leaf, scores, node.as_slice(), Vec::new());
        let mut unit = self.unit(UnitKind::Reserved, vec![part]);
        unit.count = usize::from(node.is_some());
        unit.may_displace =
            !cluster.is_single(leaf) || cluster[leaf].assigned.is_some() || is_only_one_crowded_out(self.run, leaf);
        if let Some(node) = node {
            let mut home = self.home(&unit, &[leaf], node);
            home.is_fixed |= cluster.migration_target(leaf) == Some(node) || !cluster[node].is_available();
            if home.has_part[0] || home.is_fixed {
                unit.homes = Arc::new([home]);
            }
        }
        self.push(unit, [leaf]);
    }

    fn stored_nodes(&self, unit: &Unit) -> impl Iterator<Item = NodeId> {
        let stored = unit.parts.iter().filter_map(|part| self.stored.get(self.cluster()[part.leaf].xml_id.as_str())).flatten();
        stored.filter(|(_, assignment)| assignment.claim.stays()).map(|&(node, _)| node)
    }

    /// `leaves` are those of the instance that may be active there, in the order of the parts.
    fn home(&self, unit: &Unit, leaves: &[ResourceId], node: NodeId) -> Home {
        let cluster = self.cluster();
        let mut home = Home {
            node,
            claim: Claim::Assigned,
            has_part: Vec::new(),
            is_active: false,
            is_healthy: true,
            is_starting: false,
            is_primary: false,
            is_outdated: false,
            has_grown: false,
            is_fixed: false,
        };
        for &leaf in leaves.iter().take(unit.parts.len()) {
            let resource = &cluster[leaf];
            let is_active = resource.active_on.contains(&node);
            let mut stored = self.stored.get(resource.xml_id.as_str()).into_iter().flatten();
            let stored =
                stored.find(|(at, stored)| *at == node && (is_active || stored.claim.stays())).map(|&(_, stored)| stored);
            if let Some(stored) = stored {
                home.claim = home.claim.max(stored.claim);
                home.has_grown |= stored.claim.stays() && !stored.covers(cluster, leaf);
            }
            home.has_part.push(is_active || stored.is_some());
            if is_active {
                let is_stopping = resource.pending.as_ref().is_some_and(|pending| pending.task == Task::Stop);
                let is_leftover =
                    self.run.precautions.is_banned(BanReason::LeftoverPrimary, &resource.xml_id, &cluster[node].name);
                home.is_active = true;
                home.is_healthy &= cluster.healthy_node(leaf) == Some(node) && !is_stopping && !is_leftover;
                home.is_starting |= resource.start_pending;
                home.is_primary |= resource.role == Role::Promoted && !is_leftover;
                home.is_outdated |= self.run.history.outdated.contains_key(&leaf);
                home.is_fixed |= !resource.managed || resource.blocked;
                home.is_fixed |= self.run.kept_node(leaf) == Some(node) && unit.score(node, &[]).is_some();
            }
        }
        home.is_healthy &= home.is_active;
        home
    }

    /// A colocation with a resource outside of the unit is a score on that resource's nodes.
    fn follow_others(&self, leaf: ResourceId, scores: &mut Row) {
        let (run, cluster) = (self.run, self.cluster());
        let is_single = cluster.is_single(leaf);
        for colocation in cluster.colocations_of(leaf) {
            let is_inside = if is_single {
                !cluster[colocation.primary].is_clone()
            } else {
                cluster.top_of(colocation.primary) == cluster.top_of(leaf)
            };
            if is_inside || colocation.keeps_domains_apart() || colocation.dependent_role.is_some() {
                continue;
            }
            let nodes = nodes_in_role(run, colocation.primary, colocation.primary_role, self.primaries);
            let domain = |node| cluster.domain_of(node, &colocation.attribute);
            let domains = BTreeSet::from_iter(nodes.into_iter().map(domain));
            for (node, score) in cluster.nodes.ids().zip(scores.iter_mut()) {
                *score = match (colocation.score == Score::INFINITY, domains.contains(&domain(node))) {
                    (true, false) => None,
                    (false, true) => score.map(|score| score + colocation.score).filter(|score| !score.is_negative()),
                    _ => *score,
                };
            }
        }
    }

    fn partition(&mut self, attribute: &'c str) -> usize {
        if let Some(known) = self.fleet.partitions.iter().position(|partition| partition.attribute == attribute) {
            return known;
        }
        self.fleet.partitions.push(Partition::of(self.cluster(), attribute));
        self.fleet.partitions.len() - 1
    }

    fn units_in(&self, resource: ResourceId) -> BTreeSet<usize> {
        self.cluster().leaves(resource).iter().filter_map(|leaf| self.owners.get(leaf).copied()).collect()
    }

    fn add_partners(&mut self) {
        let constraints = self.run.cib.section("constraints").into_iter().flat_map(|all| all.children_named("rsc_colocation"));
        // The resources of a set are equals. Only a constraint between two of them, about their nodes, has a direction.
        let directed = BTreeSet::from_iter(constraints.filter(|at| at.attr("with-rsc").is_some()).filter_map(|at| at.id()));
        let (mut pairs, mut precedence) = (Vec::new(), DiGraphMap::<usize, (), FxBuildHasher>::default());
        for (_, colocation) in self.cluster().colocations.iter().filter(|(_, colocation)| colocation.keeps_domains_apart()) {
            let partition = self.partition(&colocation.attribute);
            let has_direction = colocation.keeps_apart() && directed.contains(colocation.id.as_str());
            for dependent in self.units_in(colocation.dependent) {
                for primary in self.units_in(colocation.primary).into_iter().filter(|&primary| primary != dependent) {
                    let yields = has_direction && self.fleet.units[dependent].priority <= self.fleet.units[primary].priority;
                    pairs.push((primary, Partner { unit: dependent, partition, yields }));
                    if yields {
                        precedence.add_edge(primary, dependent, ());
                    }
                }
            }
        }
        // Units that yield to each other in a circle would take one node from each other for ever.
        let circles = kosaraju_scc(&precedence).into_iter().enumerate();
        let circles = BTreeMap::from_iter(circles.flat_map(|(number, units)| units.into_iter().map(move |unit| (unit, number))));
        for (primary, partner) in pairs {
            let yields = partner.yields && circles.get(&primary) != circles.get(&partner.unit);
            self.fleet.units[primary].partners.push(Partner { yields, ..partner });
            self.fleet.units[partner.unit].partners.push(Partner { unit: primary, yields: false, ..partner });
        }
    }

    fn add_followed(&mut self) {
        for (_, colocation) in self.cluster().colocations.iter().filter(|(_, colocation)| colocation.score > Score::ZERO) {
            let nodes = nodes_in_role(self.run, colocation.primary, colocation.primary_role, self.primaries);
            let primaries = self.units_in(colocation.primary);
            let dependents = self.units_in(colocation.dependent);
            if !self.cluster()[self.cluster().top_of(colocation.primary)].is_clone() {
                for &primary in primaries.difference(&dependents) {
                    self.fleet.units[primary].is_followed = true;
                }
            }
            for dependent in dependents {
                let unit = &mut self.fleet.units[dependent];
                // An optional colocation counts only for a resource that the scheduler has placed beside a primary. If it preempted
                // that primary, the scheduler would send it after the next one.
                let comes_for_primary = unit.kind == UnitKind::Reserved && colocation.primary_role == Some(Role::Promoted);
                if colocation.score == Score::INFINITY || comes_for_primary {
                    for &primary in primaries.iter().filter(|&&primary| primary != dependent) {
                        unit.followed.extend(nodes.iter().map(|&node| (primary, node)));
                    }
                }
            }
        }
    }

    fn add_orders(&mut self) {
        let run = self.run;
        for ordering in run.plan.orderings.iter().filter(|ordering| ordering.kinds.contains(OrderingKinds::FIRST_IMPLIES_THEN)) {
            let Side::Key(first, key) = ordering.first else { continue };
            let then = match ordering.then {
                Side::Key(then, _) => Some(then),
                Side::Action(action) => run[action].resource,
            };
            if key != ActionKey::once(Task::Stop) && then.is_none_or(|then| run.cluster.top_of(then) != run.cluster.top_of(first))
            {
                let later = then.map(|then| self.units_in(then)).unwrap_or_default();
                for &unit in self.units_in(first).difference(&later) {
                    self.fleet.units[unit].is_ordered_first = true;
                }
            }
        }
    }
}

/// The score on a node of a primitive in a clone. The scheduler gives no stickiness to an instance beyond `clone-max`, and its choice of
/// that instance is arbitrary.
fn replica_score(run: &SchedulerState<'_>, namesakes: &[ResourceId], node: NodeId) -> Option<Score> {
    let best = namesakes.iter().filter(|&&leaf| !run[leaf].removed).filter_map(|&leaf| run.own_score(leaf, node)).max()?;
    let surplus = namesakes.iter().find(|&&leaf| run[leaf].removed && run[leaf].active_on.contains(&node));
    Some(surplus.map_or(best, |&leaf| best + run[leaf].stickiness.max(Score::ZERO)))
}

/// How much the resources that must run with a clone prefer a node, apart from their stickiness.
pub(super) fn wishes_of_dependents(run: &SchedulerState<'_>, clone: ResourceId, node: NodeId) -> Score {
    let mut sum = Score::ZERO;
    for colocation in run[clone].with_this.iter().map(|&id| &run[id]).filter(|at| at.score == Score::INFINITY) {
        let Some(&leaf) = run.cluster.leaves(colocation.dependent).first() else { continue };
        let mut score = run.own_score(leaf, node).unwrap_or_default();
        if run[leaf].active_on == [node] && (score != Score::INFINITY || run[leaf].stickiness == Score::INFINITY) {
            score = Score::new(i64::from(score.value()) - i64::from(run[leaf].stickiness.value().max(0)));
        }
        sum += score.max(Score::ZERO);
    }
    sum
}
