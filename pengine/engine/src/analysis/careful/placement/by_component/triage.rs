//! Sets the healthy components apart, so that a report on a large cluster has to read and plan only the others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use smol_str::SmolStr;

use super::FleetPlanner;
use super::definitions::Key;
use super::index::Index;
use super::nodes::{Cast, Excerpt};
use crate::analysis::outcome::is_disabled;
use crate::analysis::record::Entry;
use crate::analysis::redundancy::{Fitness, Redundancy};
use crate::analysis::utilization::{Utilization, amounts};
use crate::analysis::wanted::ReplicaIssue;
use crate::cib::edit::{Sets, moves};
use crate::cib::{Cib, ElementId, ElementRef, Occupant};
use crate::model::{Cluster, NodeId, ResourceId, Role, SchedulerState, Settings};
use crate::schedule::names::subject;

/// A cluster in two parts.
#[derive(Debug)]
pub struct Triage {
    /// All nodes, and the resources that there may be something to say about. The nodes offer only the room that the others leave.
    pub doubtful: Cib,
    /// The resources that the caller has named have all the room that they want, and nothing to do.
    pub named_are_settled: bool,
    healthy: Vec<Arc<[HealthyPrimitive]>>,
    /// The options and the nodes, with their real capacities.
    hosts: Arc<super::Hosts>,
}

/// A primitive that runs as it should and has never failed, or that is stopped on purpose.
#[derive(Debug)]
pub struct HealthyPrimitive {
    /// Its id.
    pub name: SmolStr,
    /// The nodes of its instances, each with whether it is promoted there.
    places: Vec<(NodeId, bool)>,
    needs: Vec<(SmolStr, u64)>,
    /// As in [`Utilization::instances`], if it is in a clone.
    instances: Option<Option<u32>>,
    spread_over: Option<SmolStr>,
}

/// What a caller knows beyond the document.
#[derive(Debug, Clone, Copy, Default)]
pub struct Doubts<'d> {
    /// The resources that it wants among the doubtful ones in any case.
    pub resources: &'d [&'d str],
    /// The names of the node attributes that the document lacks.
    pub attributes: &'d [&'d str],
}

impl Triage {
    /// The primitives that the doubtful part lacks.
    pub fn healthy(&self) -> impl Iterator<Item = &HealthyPrimitive> {
        self.healthy.iter().flat_map(|component| component.iter())
    }

    /// The nodes where one of them is active, each with whether it is promoted there.
    pub fn places<'t>(&'t self, primitive: &'t HealthyPrimitive) -> impl Iterator<Item = (&'t str, bool)> {
        primitive.places.iter().map(|&(node, is_promoted)| (self.hosts.cluster[node].name.as_str(), is_promoted))
    }

    /// Makes the amounts of the doubtful part those of the whole cluster.
    pub fn complete(&self, utilization: &mut Utilization) {
        for (_, node) in self.hosts.cluster.nodes.iter() {
            for (name, total) in amounts(&node.utilization) {
                let Some(load) = utilization.loads.get_mut(&node.name).and_then(|loads| loads.get_mut(&name)) else { continue };
                (load.total, load.used) = (total, load.used + self.used_room(&node.name, &name));
            }
        }
        for primitive in self.healthy() {
            utilization.instances.extend(primitive.instances.map(|count| (primitive.name.to_string(), count)));
            if !primitive.needs.is_empty() {
                utilization.needs.insert(
                    primitive.name.to_string(),
                    primitive.needs.iter().map(|(name, need)| (name.to_string(), *need)).collect(),
                );
            }
        }
    }

    /// What the healthy primitives need of a capacity on a node.
    fn used_room(&self, node: &str, capacity: &str) -> u64 {
        let occupants = self.doubtful.occupants.iter().filter_map(|all| all.get(node)).flatten();
        occupants.filter(|occupant| occupant.capacity == capacity).map(|occupant| occupant.amount).sum()
    }

    /// Tells the doubtful part what the healthy primitives need on each node.
    fn list_occupants(&mut self) {
        let mut occupants = vec![Vec::new(); self.hosts.len()];
        for primitive in self.healthy() {
            let occupant = |(capacity, amount): &(SmolStr, u64)| Occupant {
                primitive: primitive.name.clone(),
                capacity: capacity.clone(),
                amount: *amount,
            };
            for (node, _) in &primitive.places {
                occupants[node.index()].extend(primitive.needs.iter().map(occupant));
            }
        }
        let names = self.hosts.cluster.nodes.iter().map(|(_, node)| node.name.clone());
        self.doubtful.occupants = Some(Arc::new(names.zip(occupants).collect()));
    }

    /// Takes their room from the nodes of the doubtful part.
    fn lower_capacities(&mut self) {
        let mut rooms = Vec::new();
        for (_, node) in self.hosts.cluster.nodes.iter() {
            let left = |(name, total): (String, u64)| {
                let left = total.saturating_sub(self.used_room(&node.name, &name));
                (name, left.to_string())
            };
            rooms.push(Vec::from_iter(amounts(&node.utilization).map(left)));
        }
        let nodes = self.doubtful.section("nodes").into_iter().flat_map(ElementRef::children);
        for (node, room) in Vec::from_iter(nodes.map(ElementRef::element_id)).into_iter().zip(rooms) {
            let old: Vec<ElementId> =
                self.doubtful.element(node).children_named("utilization").map(ElementRef::element_id).collect();
            for set in old {
                self.doubtful.tree_mut().remove(set);
            }
            Sets::of(self.doubtful.tree_mut(), node, "utilization").add(&room);
        }
    }
}

impl FleetPlanner {
    /// Divides a document. A planner that has followed it so far only saves time. None if the next decision needs a plan for all resources.
    pub fn triage(known: Option<&Self>, cib: &Cib, settings: &Settings, doubts: Doubts<'_>) -> Option<Triage> {
        // The next decision on a copy shows which components are settled now, and which have to make way for others.
        let followed = known.filter(|known| known.now <= settings.now).cloned().and_then(|mut copy| {
            let changes = copy.index.look_ahead(cib, settings)?;
            copy.open_changed(changes, settings);
            Some(copy)
        });
        let mut planner = followed.or_else(|| Index::unwatched(cib, settings).map(|read| Self::new(read, settings)))?;
        planner.parts(cib, settings)?;
        Some(planner.divide(cib, settings, doubts))
    }

    fn divide(&self, cib: &Cib, settings: &Settings, doubts: Doubts<'_>) -> Triage {
        let (hosts, definitions) = (&self.index.hosts, &self.index.definitions);
        let mut named = BTreeSet::from_iter(doubts.resources.iter().map(|name| definitions.key_of(name)));
        let named_are_settled = named.is_disjoint(&self.open);
        // Agents say what ails a resource in attributes that are named after it.
        for attribute in doubts.attributes {
            named.extend(possible_subjects(attribute).map(|name| definitions.key_of(name)));
        }
        for attribute in BTreeSet::from_iter(hosts.cluster.nodes.iter().flat_map(|(_, node)| node.attributes.names())) {
            named.extend(possible_subjects(attribute).map(|name| definitions.key_of(name)));
        }

        let (mut healthy, mut doubtful, mut domains) = (Vec::new(), Vec::<&Key>::new(), BTreeMap::new());
        for (key, entry) in &self.entries {
            let primitives = entry.settled.as_ref().and_then(|settled| settled.healthy.as_ref()).filter(|_| !named.contains(key));
            match primitives.filter(|all| all.iter().all(|primitive| self.is_evenly_spread(primitive, &mut domains))) {
                Some(primitives) => healthy.push(Arc::clone(primitives)),
                None => doubtful.push(key),
            }
        }
        doubtful.sort_by_cached_key(|key| definitions.first_position(key));
        let (everywhere, nodes) = (Cast::default(), Vec::from_iter(hosts.cluster.nodes.ids()));
        let components = Vec::from_iter(doubtful.into_iter().map(|key| (key, &everywhere)));
        let mut doubtful = Excerpt::of(&self.index, cib, settings, &components, &nodes).into_cib();
        copy_fencing_levels(cib, &mut doubtful);
        let mut triage = Triage { doubtful, named_are_settled, healthy, hosts: Arc::clone(hosts) };
        triage.list_occupants();
        triage.lower_capacities();
        triage
    }

    /// Whether no domain could have two replicas fewer than another one. That depends on nodes that the component has nothing on.
    /// `domains` has the number of domains with an available node, for the attributes that were looked at so far.
    fn is_evenly_spread<'p>(&self, primitive: &'p HealthyPrimitive, domains: &mut BTreeMap<&'p str, usize>) -> bool {
        let (hosts, Some(attribute)) = (&self.index.hosts, primitive.spread_over.as_deref()) else { return true };
        let mut counts: BTreeMap<Option<String>, usize> = BTreeMap::new();
        for &(node, _) in &primitive.places {
            *counts.entry(hosts.cluster.domain_of(node, attribute)).or_default() += 1;
        }
        let count_all =
            || BTreeSet::from_iter(hosts.available.iter().map(|&node| hosts.cluster.domain_of(node, attribute))).len();
        let is_in_all = counts.len() >= *domains.entry(attribute).or_insert_with(count_all);
        let least = counts.values().copied().min().filter(|_| is_in_all).unwrap_or(0);
        counts.values().all(|&count| count <= least + 1)
    }
}

/// The scheduler doesn't read the levels, so an excerpt lacks them. A verdict needs them to tell which nodes can be fenced.
fn copy_fencing_levels(cib: &Cib, excerpt: &mut Cib) {
    let configuration = excerpt.root().child("configuration").map(ElementRef::element_id);
    if let Some((configuration, levels)) = configuration.zip(cib.section("fencing-topology")) {
        excerpt.tree_mut().add_copy(Some(configuration), levels);
    }
}

/// What comes before and after each hyphen in the name of an attribute that no component has as its own.
fn possible_subjects(attribute: &str) -> impl Iterator<Item = &str> {
    let hyphens = attribute.match_indices('-').filter(|_| subject(attribute).is_none());
    hyphens.flat_map(|(at, _)| [&attribute[..at], &attribute[at + 1..]])
}

/// The primitives of a settled component. None if a verdict may have anything to say about it.
pub(super) fn healthy_primitives(run: &SchedulerState<'_>, excerpt: &Excerpt) -> Option<Arc<[HealthyPrimitive]>> {
    let cluster = &run.cluster;
    (!has_records_of_trouble(run) && ReplicaIssue::all(run).is_empty() && Redundancy::all(run).iter().all(has_successor))
        .then_some(())?;
    let mut found: Vec<HealthyPrimitive> = Vec::new();
    for (id, resource) in cluster.resources.iter() {
        let has_failed = resource.failed || resource.blocked || resource.has_unheeded_failure;
        (resource.managed && !has_failed && !resource.removed && !resource.fencing_device && resource.tickets.is_empty())
            .then_some(())?;
        if !resource.is_primitive() {
            continue;
        }
        // The attribute `master-db-repair` of the primitive `master-db` is filed under the name `db-repair`.
        (!cluster.is_promotable(id) || subject(&format!("{}-", resource.xml_id)).is_none()).then_some(())?;
        let place = match resource.active_on[..] {
            [] if is_disabled(cluster, id) => None,
            [node] if cluster[node].is_online_clean() && resource.pending.is_none() && resource.assigned == Some(node) => {
                Some((excerpt.outer(node), resource.role == Role::Promoted))
            }
            _ => return None,
        };
        match found.iter_mut().rev().find(|known| known.name == resource.xml_id) {
            Some(known) => known.places.extend(place),
            None => {
                found.push(HealthyPrimitive { places: Vec::from_iter(place), ..HealthyPrimitive::without_places(cluster, id) })
            }
        }
    }
    // Without a primitive, the component consists of such attributes.
    (!found.is_empty()).then(|| found.into())
}

impl HealthyPrimitive {
    fn without_places(cluster: &Cluster, leaf: ResourceId) -> Self {
        let top = cluster.top_of(leaf);
        Self {
            name: cluster[leaf].xml_id.as_str().into(),
            places: Vec::new(),
            needs: amounts(&cluster[leaf].utilization).map(|(name, need)| (name.into(), need)).collect(),
            instances: cluster.wanted_instances(leaf),
            spread_over: cluster.replica_rules(top).spread_over.map(SmolStr::new),
        }
    }
}

fn has_records_of_trouble(run: &SchedulerState<'_>) -> bool {
    let is_of_failure = |name: &str| name.starts_with("fail-count-") || name.starts_with("last-failure-");
    let mut entries = run.cib.section("status").into_iter().flat_map(Entry::all_below);
    !run.history.failed.is_empty()
        || !run.precautions.bans.is_empty()
        || run.cluster.nodes.iter().any(|(_, node)| node.attributes.names().any(is_of_failure))
        || entries.any(|entry| entry.is_masked_probe() || entry.is_degraded())
        || moves(run.cib.root()).next().is_some()
}

/// Whether there is a primary, and all replicas could take over. A clone that is stopped has neither.
fn has_successor(redundancy: &Redundancy) -> bool {
    let has = |fitness: Fitness| redundancy.nodes.values().any(|&own| own == fitness);
    !has(Fitness::Unfit)
        && !has(Fitness::CatchingUp)
        && if has(Fitness::Primary) { redundancy.successors() > 0 } else { !has(Fitness::Candidate) }
}
