//! Decides for a cluster with capacities at the cost of what has changed.
//!
//! Components affect each other only through the room on the nodes, and the placer settles that. So the scheduler runs on a small excerpt
//! for each *open* component: one that has changed, or has something to do. Of the *settled* ones, only the placer's model is kept.
//!
//! ```text
//! index.rs ──▶ nodes.rs, excerpt.rs ──▶ model.rs ──▶ choices.rs ──▶ links.rs ──▶ part.rs ──────▶ merge.rs
//! what changed  a small CIB for each    its units    the placer     who waits    the scheduler   one decision
//! ```
//!
//! The decision depends only on the document: a planner that remembers nothing opens all components, and those that are settled add nothing.
//! Where components may affect each other in another way, the caller plans for all resources at once.

#[cfg(feature = "check")]
mod admission;
mod choices;
mod definitions;
mod excerpt;
mod hosts;
mod index;
mod links;
mod merge;
mod model;
mod nodes;
mod part;
mod probe_waits;
mod records;
mod simulation;
mod totals;
mod triage;
mod trials;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::fleet::{Amounts, Fleet, Partition};
use super::{placer, primaries, rebalance};
use crate::analysis::careful::{Decision, FenceReasons, PlanStep, Policy, kept_places};
use crate::cib::Cib;
use crate::model::{Cluster, NodeId, Settings};
use crate::schedule::is_divisible;
use choices::{Choice, Placed, Placement};
use definitions::Key;
use hosts::{Hosts, has_same_state};
use index::{Changes, Index};
use model::Model;
use nodes::{Cast, Excerpt};
use part::{Part, Prepared};
use simulation::Simulation;
use totals::Totals;
pub use triage::{Doubts, HealthyPrimitive, Triage};
pub(crate) use trials::FleetTrials;

/// What earlier decisions have found out about each component.
#[derive(Debug, Clone)]
pub(crate) struct FleetPlanner {
    index: Index,
    entries: FxHashMap<Key, Entry>,
    open: BTreeSet<Key>,
    /// The open components that have not changed since they were modelled. Most of them wait for an agent.
    unchanged: Unchanged,
    totals: Totals,
    /// The attributes that divide the nodes into domains, and the domains of all nodes for each.
    attributes: Vec<String>,
    domains: Vec<Arc<[usize]>>,
    /// When settled components have to be planned again.
    checks: BTreeSet<(i64, Key)>,
    /// The time of the last decision.
    now: i64,
    /// None if it decides for a controller.
    simulation: Option<Simulation>,
}

#[derive(Debug, Clone)]
struct Entry {
    model: Arc<Model>,
    /// The [`node_bits`] of the nodes whose changes concern it. When a node changes, these rule out most components without reading their models.
    node_bits: u64,
    settled: Option<Arc<Settled>>,
}

/// A summary of some nodes. Two sets have no node in common if their summaries have no bit in common.
fn node_bits(nodes: &[NodeId]) -> u64 {
    nodes.iter().fold(0, |bits, node| bits | 1 << (node.index() % 64))
}

#[derive(Debug)]
struct Settled {
    placed: Placed,
    next_check: Option<i64>,
    healthy: Option<Arc<[HealthyPrimitive]>>,
}

/// Each may have the decision that follows from some choices of the placer, if it is planned by itself.
type Unchanged = FxHashMap<Key, Option<Arc<(Vec<Choice>, Part)>>>;

/// Each decision with the components that it is for.
type Parts = Vec<(Vec<Key>, Part)>;

impl FleetPlanner {
    /// Catches up with a document, or begins anew. None if its resources can't be planned apart.
    pub fn following(known: Option<Self>, cib: &mut Cib, settings: &Settings) -> Option<Self> {
        // If the clock goes back, failures that have expired count again.
        if let Some(mut planner) = known.filter(|known| known.now <= settings.now)
            && planner.follow(cib, settings).is_some()
        {
            return Some(planner);
        }
        Index::of(cib, settings).map(|read| Self::new(read, settings))
    }

    /// A planner with all components open. The names are those that the state has.
    fn new((index, names): (Index, Vec<SmolStr>), settings: &Settings) -> Self {
        let open = index.definitions.keys().cloned().chain(names.iter().map(|name| index.definitions.key_of(name))).collect();
        let (entries, mut totals, unchanged, attributes, domains, checks) = <(_, Totals, _, _, _, _)>::default();
        totals.make_room(&index.hosts);
        Self { index, entries, open, unchanged, totals, attributes, domains, checks, now: settings.now, simulation: None }
    }

    fn follow(&mut self, cib: &mut Cib, settings: &Settings) -> Option<()> {
        let changes = self.index.follow(cib, settings)?;
        self.open_changed(changes, settings);
        Some(())
    }

    fn open_changed(&mut self, changes: Changes, settings: &Settings) {
        self.now = settings.now;
        let mut concerned =
            Vec::from_iter(self.checks.iter().take_while(|(at, _)| *at <= settings.now).map(|(_, key)| key.clone()));
        for name in changes.names {
            concerned.push(self.index.definitions.key_of(&name));
            // The name may have been the key of a component that is gone.
            concerned.extend(self.entries.contains_key(&name).then_some(name));
        }
        // An offline node is probed for nothing, so it makes no difference whether a resource was known to be stopped there.
        for (node, name) in changes.on_offline_nodes {
            let key = self.index.definitions.key_of(&name);
            let had_nothing = |entry: &Entry| entry.settled.is_some() && entry.model.cast.special.binary_search(&node).is_err();
            let has_record = self.index.records.of(&name).iter().any(|record| record.node == node);
            concerned.extend((has_record || !self.entries.get(&key).is_some_and(had_nothing)).then_some(key));
        }
        if let Some(old) = changes.old_hosts {
            self.totals.make_room(&self.index.hosts);
            self.domains.clear();
            self.unchanged.clear();
            concerned.extend(self.concerned_by_nodes(&old));
        }
        for key in concerned {
            self.unchanged.remove(&key);
            self.open(key);
        }
    }

    fn concerned_by_nodes(&self, old: &Hosts) -> Vec<Key> {
        let (new, mut changed, mut has_changed) = (&*self.index.hosts, Vec::new(), false);
        for (id, node) in new.cluster.nodes.iter() {
            let before = old.cluster.nodes.get(id).map(|before| (before, old.get(id)));
            let is_alike = before.is_some_and(|(before, host)| {
                has_same_state(before, node)
                    && (before.score, &old.rooms[id.index()], host.needs_probes)
                        == (node.score, &new.rooms[id.index()], new.get(id).needs_probes)
                    && self.attributes.iter().all(|name| before.attribute(name) == node.attribute(name))
            });
            if is_alike && before.is_some_and(|(before, _)| before.attributes.iter().eq(node.attributes.iter())) {
                continue;
            }
            let (was_peculiar, needed_probes) = before.map_or((false, false), |(_, host)| (host.is_peculiar, host.needs_probes));
            let is_peculiar = new.get(id).is_peculiar;
            // The placer ignores the scores on a node that is not available.
            if is_peculiar != was_peculiar || is_peculiar && node.is_available() || new.get(id).needs_probes && !needed_probes {
                return self.entries.keys().cloned().collect();
            }
            has_changed = true;
            changed.extend((!is_alike).then_some(id));
        }
        let changed_bits = node_bits(&changed);
        let has_changed_node = |entry: &Entry| {
            entry.node_bits & changed_bits != 0 && changed.iter().any(|node| entry.model.cast.special.binary_search(node).is_ok())
        };
        let is_concerned = |entry: &Entry| entry.node_bits == u64::MAX && entry.model.has_all_nodes || has_changed_node(entry);
        let is_added = new.len() > old.len();
        let entries = self.entries.iter().filter(|_| has_changed);
        let names_new_node = |key: &Key| is_added && !self.index.definitions.get(key).named_nodes.is_empty();
        entries.filter(|(key, entry)| is_concerned(entry) || names_new_node(key)).map(|(key, _)| key.clone()).collect()
    }

    fn open(&mut self, key: Key) {
        if let Some(entry) = self.entries.get_mut(&key)
            && let Some(settled) = entry.settled.take()
        {
            self.totals.count_settled(&entry.model, &settled.placed, -1);
            if let Some(at) = settled.next_check {
                self.checks.remove(&(at, key.clone()));
            }
        }
        if let Some(simulation) = &mut self.simulation {
            simulation.opened.insert(key.clone());
        }
        self.open.insert(key);
    }

    /// The decisions for the open components, and the room that they leave. None if a plan for all resources is needed.
    fn parts(&mut self, cib: &Cib, settings: &Settings) -> Option<(Parts, Vec<Amounts>)> {
        let cluster = &self.index.hosts.cluster;
        (treats_components_apart(cluster) && (self.simulation.is_some() || cluster.counts_capacities())).then_some(())?;
        // Nothing is taken for unchanged after a decision that ends early.
        let mut guesses = std::mem::take(&mut self.unchanged);
        for key in Vec::from_iter(self.open.iter().filter(|key| !guesses.contains_key(*key)).cloned()) {
            self.remodel(cib, settings, &key, &mut guesses)?;
        }
        // Each excerpt was planned on these two assumptions.
        (self.totals.managed > 0 && self.index.definitions.has_fence_device == (self.totals.fence_devices > 0)).then_some(())?;
        for attribute in &self.attributes[self.domains.len()..] {
            self.domains.push(Partition::of(&self.index.hosts.cluster, attribute).domains);
        }

        let mut placement = self.place(&BTreeSet::new());
        let mut parts = self.plan(cib, settings, &placement, &mut guesses)?;
        let blocked = BTreeSet::from_iter(parts.iter().flat_map(|(_, part)| &part.blocked).cloned());
        if placement.has_displaced && !blocked.is_empty() {
            placement = self.place(&blocked);
            parts = self.plan(cib, settings, &placement, &mut guesses)?;
        }
        for (keys, part) in &parts {
            for key in keys {
                self.open(key.clone());
            }
            if let ([key], true) = (&keys[..], part.is_settled) {
                self.settle(key, placement.components.remove(key)?, part);
            }
        }

        let reads_time = |key: &Key| self.index.definitions.get(key).reads_time;
        let is_timeless = |part: &Part| part.decision.next_check.is_none();
        let timeless = parts.iter().filter(|(_, part)| is_timeless(part)).flat_map(|(keys, _)| keys);
        let lasting = timeless.filter(|key| self.open.contains(*key) && !reads_time(key));
        self.unchanged = lasting.filter_map(|key| guesses.remove_entry(key)).collect();
        Some((parts, placement.free))
    }

    /// None if this decision needs a plan for all resources.
    pub fn decide(&mut self, cib: &Cib, settings: &Settings, fence_reasons: FenceReasons) -> Option<Decision> {
        let (parts, free) = self.parts(cib, settings)?;
        let with_steps = parts.iter().filter(|(_, part)| merge::has_steps(part)).flat_map(|(keys, _)| keys);
        let pieces = with_steps.flat_map(|key| self.index.definitions.get(key).pieces.clone());
        let scope = excerpt::copy(cib, &[], &Vec::from_iter(self.index.definitions.shared.iter().copied().chain(pieces)), &[]);
        let parts = parts.into_iter().map(|(_, part)| part).collect();
        let decision = merge::merge(self.node_actions(cib, settings, fence_reasons), parts, &free, &self.index.hosts)?;
        let checks = [decision.next_check, self.checks.first().map(|&(at, _)| at), self.index.hosts.cluster.recheck_by];
        Some(Decision {
            next_check: checks.into_iter().flatten().min(),
            has_unmanaged_resources: decision.has_unmanaged_resources || self.totals.unmanaged > 0,
            scope: Some(scope),
            ..decision
        })
    }

    /// Makes the model of an open component anew, or forgets a component that is gone.
    fn remodel(&mut self, cib: &Cib, settings: &Settings, key: &Key, guesses: &mut Unchanged) -> Option<()> {
        if let Some(old) = self.entries.remove(key) {
            self.totals.count(&old.model, -1);
        }
        let (index, definition) = (&self.index, self.index.definitions.get(key));
        if index.definitions.key_of(key) != *key || definition.pieces.is_empty() && index.records.of(key).is_empty() {
            self.open.remove(key);
            return Some(());
        }
        let mut cast = Cast::of(index, cib, &definition)?;
        loop {
            let excerpt = Excerpt::of(index, cib, settings, &[(key, &cast)], &[]);
            let schedule = excerpt.prepare(self.policy());
            is_divisible(&schedule.run.cluster, &schedule.run.diagnostics).then_some(())?;
            // This ends at once or after one more round, because the need depends only on the configuration.
            let needed = needed_spares(&schedule.run.cluster);
            if !excerpt.spares.is_empty() && needed.is_none_or(|needed| needed > excerpt.spares.len()) {
                cast.spares = needed;
                continue;
            }
            let fleet = Fleet::of(&schedule.run);
            let model = Model::of(&schedule, &fleet, &excerpt, cast, &index.hosts, &mut self.attributes)?;
            let prepared = Prepared { excerpt: &excerpt, schedule: &schedule, fleet: &fleet, planner: self };
            guesses.insert(key.clone(), guess(&prepared, &model).map(Arc::new));
            self.totals.count(&model, 1);
            let node_bits = if model.has_all_nodes { u64::MAX } else { node_bits(&model.cast.special) };
            self.entries.insert(key.clone(), Entry { model: model.into(), node_bits, settled: None });
            return Some(());
        }
    }

    /// The decisions for the components of a placement, the most important first.
    fn plan(&self, cib: &Cib, settings: &Settings, placement: &Placement, guesses: &mut Unchanged) -> Option<Parts> {
        let mut components = Vec::new();
        for (key, placed) in &placement.components {
            components.push((key, &*self.entries.get(key)?.model, placed));
        }
        components.sort_by_cached_key(|&(key, ..)| self.index.definitions.first_position(key));
        let groups = links::linked(&Vec::from_iter(components.iter().map(|&(_, model, placed)| (model, placed))), placement);
        let linked = BTreeSet::from_iter(groups.iter().flatten().copied());
        let mut parts = Vec::new();
        for group in groups {
            let members = Vec::from_iter(group.iter().map(|&at| components[at]));
            parts.push((group, self.plan_together(cib, settings, &members, Some(placement))?));
        }
        for (at, component) in components.iter().enumerate().filter(|(at, _)| !linked.contains(at)) {
            let (key, _, placed) = *component;
            let known = guesses.get_mut(key).and_then(Option::take).filter(|known| known.0 == placed.choices);
            let known = match known {
                Some(known) => known,
                None => Arc::new((placed.choices.clone(), self.plan_together(cib, settings, &[*component], None)?)),
            };
            // There may be a probe for each node, and their results change the component at once.
            if let Some(kept) = guesses.get_mut(key).filter(|_| !known.1.decision.plan.steps.iter().any(PlanStep::is_probe)) {
                *kept = Some(Arc::clone(&known));
            }
            let (_, part) = Arc::unwrap_or_clone(known);
            parts.push((vec![at], part));
        }
        parts.sort_by_key(|(group, part)| (Reverse(part.priority), group[0]));
        Some(
            parts
                .into_iter()
                .map(|(group, part)| (group.into_iter().map(|at| components[at].0.clone()).collect(), part))
                .collect(),
        )
    }

    /// With a placement, arrivals wait for the room that they need.
    fn plan_together(
        &self,
        cib: &Cib,
        settings: &Settings,
        members: &[(&Key, &Model, &Placed)],
        placement: Option<&Placement>,
    ) -> Option<Part> {
        let casts = Vec::from_iter(members.iter().map(|&(key, model, _)| (key, &model.cast)));
        let choices = BTreeMap::from_iter(members.iter().flat_map(|&(_, model, placed)| by_name(model, &placed.choices)));
        let chosen = Vec::from_iter(choices.values().flat_map(|choice| choice.nodes()));
        let excerpt = Excerpt::of(&self.index, cib, settings, &casts, &chosen);
        let schedule = excerpt.prepare(self.policy());
        let prepared = Prepared { excerpt: &excerpt, schedule: &schedule, fleet: &Fleet::of(&schedule.run), planner: self };
        prepared.plan(&choices, placement.map(|placement| &placement.free[..]))
    }

    fn settle(&mut self, key: &Key, placed: Placed, part: &Part) {
        let next_check = part.decision.next_check;
        let Some(entry) = self.entries.get_mut(key).filter(|_| placed.is_at_rest && !self.index.definitions.get(key).reads_time)
        else {
            return;
        };
        self.totals.count_settled(&entry.model, &placed, 1);
        self.checks.extend(next_check.map(|at| (at, key.clone())));
        entry.settled = Some(Settled { placed, next_check, healthy: part.healthy.clone() }.into());
        self.open.remove(key);
    }

    /// The decision without any resource, which fences nodes and shuts them down.
    fn node_actions(&self, cib: &Cib, settings: &Settings, fence_reasons: FenceReasons) -> Decision {
        let cluster = &self.index.hosts.cluster;
        let leaving = Vec::from_iter(cluster.nodes.ids().filter(|&node| cluster[node].online && cluster[node].shutting_down));
        if leaving.is_empty() && self.index.hosts.unclean.is_empty() {
            return Decision::default();
        }
        Decision::of(&Excerpt::of(&self.index, cib, settings, &[], &leaving).prepare(Policy::Careful), fence_reasons)
    }
}

/// Whether the options and the nodes let each component be planned by itself.
fn treats_components_apart(cluster: &Cluster) -> bool {
    let options = &cluster.options;
    cluster.has_quorum
        && !options.stop_all_resources
        && options.priority_fencing_delay_ms == 0
        && is_divisible(cluster, &[])
        && rebalance::requests(cluster).next().is_none()
        && !kept_places::has_any(cluster)
}

/// A clone must find more nodes than it has instances, or it would take itself for one that runs everywhere. None if it needs all nodes.
fn needed_spares(cluster: &Cluster) -> Option<usize> {
    let mut needed = 1;
    for &top in &cluster.top {
        let Some(config) = cluster[top].clone_config() else { continue };
        cluster[top].meta("clone-max").filter(|_| !cluster[top].unique)?;
        needed = needed.max(config.max as usize + 1);
    }
    Some(needed)
}

fn by_name<'m>(model: &'m Model, choices: &'m [Choice]) -> impl Iterator<Item = (&'m str, &'m Choice)> {
    model.labels.iter().map(|label| label.name.as_str()).zip(choices)
}

/// Most open components stay where they are, and this saves them a second excerpt.
fn guess(prepared: &Prepared<'_>, model: &Model) -> Option<(Vec<Choice>, Part)> {
    let mut ledger = placer::place(prepared.fleet, false);
    ledger.all().all(|instance| ledger.home(instance).is_some()).then_some(())?;
    primaries::choose(&mut ledger);
    let outer = |node: NodeId| prepared.excerpt.outer(node);
    let choices = Vec::from_iter((0..model.units.len()).map(|unit| Choice::of(&ledger, unit, outer)));
    let part = prepared.plan(&by_name(model, &choices).collect(), None)?;
    Some((choices, part))
}
