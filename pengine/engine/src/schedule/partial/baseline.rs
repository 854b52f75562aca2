//! What the last plan has found out about each component.

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::capacities::Capacities;
use super::components::{ComponentId, ComponentSet, Components};
use super::excerpt::{Excerpt, Surroundings, copy_with};
use super::known::is_divisible;
use super::nodes::NodeStates;
use super::pieces::Pieces;
use super::regrouping::Regrouping;
use super::turns::Turns;
use crate::cib::{Change, Cib, PlacementStrategy, is_instance, is_true};
use crate::model::{ActionId, CapacityTrace, Cluster, LoadTrace, NodeId, ResourceId, Role, SchedulerState, Task, Turn};
use crate::plan::ordering::implicit::primitive::is_load_stopped;
use crate::schedule::{Configuration, Placement, Schedule, Snapshot};

/// How many excerpts are tried for one change. Each has the components that the one before it lacked.
pub(crate) const TRIES: usize = 4;
/// An excerpt has at most one in so many pieces of the CIB. A plan for all resources costs less than a larger one.
const LARGEST_SHARE: usize = 4;
/// So many pieces cost little in any case.
const FEW_PIECES: usize = 64;

/// What is known about each component of a cluster.
#[derive(Debug, Clone)]
pub(crate) struct Baseline {
    components: Components,
    pieces: Pieces,
    nodes: NodeStates,
    turns: Turns,
    /// Nothing if the placement strategy doesn't count them.
    capacities: Option<Capacities>,
    /// The resource of each turn.
    turn_names: Vec<SmolStr>,
    turns_by_component: FxHashMap<ComponentId, Vec<usize>>,
    /// The components that have something to do, or a failure that will expire.
    unsettled: ComponentSet,
    /// The components that pair instances. They can depend on the load of any node, without a tie (INST-62).
    pairing: ComponentSet,
    /// The components with a resource that is not managed.
    unmanaged: ComponentSet,
    /// The ids of each component's resources, with the nodes that they or their parts are assigned to.
    places: FxHashMap<ComponentId, Vec<(SmolStr, NodeId)>>,
}

/// What an excerpt lacks for its plan to be that of the whole cluster.
#[derive(Debug)]
pub(crate) enum Missing {
    Components(ComponentSet),
    All,
}

impl Baseline {
    /// Places all resources, and records what [`Baseline::of`] needs.
    pub fn place<'c>(mut snapshot: Snapshot<'c>, configuration: &Configuration) -> Placement<'c> {
        if is_divisible(&configuration.cluster, &configuration.diagnostics) && NodeStates::of(&snapshot.run.cluster).is_some() {
            snapshot.run.load_trace = Some(LoadTrace::default());
            let counts_capacities = snapshot.run.cluster.options.placement_strategy != PlacementStrategy::Default;
            snapshot.run.capacity_trace = counts_capacities.then(CapacityTrace::default);
        }
        snapshot.place()
    }

    /// Remembers a plan for all resources. Returns nothing if the cluster can't be divided.
    pub fn of(schedule: &mut Schedule<'_>, configuration: &Configuration) -> Option<Self> {
        let configured = &configuration.cluster;
        let capacities = Capacities::of(&mut schedule.run);
        let SchedulerState { cib, cluster, load_trace, .. } = &mut schedule.run;
        // Removed resources come last, unless capacities count. Then they are sorted in among the others.
        let count = if capacities.is_some() { cluster.top.len() } else { configured.top.len() };
        let turns = load_trace.take()?.finish(cluster, count)?;
        let nodes = NodeStates::of(cluster).filter(|nodes| nodes.fencing_device_exists == configured.fencing_device_exists)?;
        let components = Components::of(cib)?;
        let turn_names: Vec<SmolStr> = cluster.top.iter().take(count).map(|&top| cluster[top].id.as_str().into()).collect();
        let mut baseline = Self {
            pieces: Pieces::of(cib, &components)?,
            turns_by_component: turns_by_component(&turn_names, &components),
            components,
            nodes,
            turns: Turns::new(turns.len(), cluster.nodes.iter().map(|(_, node)| node.name.clone()).collect()),
            capacities,
            turn_names,
            unsettled: ComponentSet::new(),
            pairing: ComponentSet::new(),
            unmanaged: ComponentSet::new(),
            places: FxHashMap::default(),
        };
        baseline.remember(schedule, turns.into_iter().enumerate());
        Some(baseline)
    }

    /// Follows changes of the status section, and returns the components that they concern. Returns nothing if they may concern all.
    /// Then the baseline is out of date.
    pub fn follow(&mut self, cib: &Cib, changes: &[Change]) -> Option<ComponentSet> {
        self.pieces.follow(cib, changes, &self.components)
    }

    /// The same for changes of the configuration, which has been read again.
    pub fn reconfigure(&mut self, cib: &Cib, changes: &[Change], configuration: &Configuration) -> Option<ComponentSet> {
        let cluster = &configuration.cluster;
        // With capacities, the order of turns depends on the scores of all resources.
        let is_alike = self.capacities.is_none() && cluster.fencing_device_exists == self.nodes.fencing_device_exists;
        if !is_alike || !is_divisible(cluster, &configuration.diagnostics) {
            return None;
        }
        let regrouping = Regrouping::of(&self.components, cib, changes)?;
        self.pieces.regroup(cib, &self.components, &regrouping)?;
        let Regrouping { components, dissolved, formed } = regrouping;
        let numbers: FxHashMap<&str, usize> = self.turn_names.iter().map(SmolStr::as_str).zip(0..).collect();
        let names: Vec<SmolStr> = cluster.top.iter().map(|&top| cluster[top].id.as_str().into()).collect();
        self.turns.rearrange(&names.iter().map(|name| numbers.get(name.as_str()).copied()).collect::<Vec<_>>())?;
        self.turns_by_component = turns_by_component(&names, &components);
        (self.turn_names, self.components) = (names, components);
        self.forget(&dissolved);
        Some(formed)
    }

    /// Forgets what the next plan has to find out again.
    fn forget(&mut self, components: &ComponentSet) {
        for component in components {
            self.places.remove(component);
            self.pairing.remove(component);
            self.unmanaged.remove(component);
        }
    }

    /// Whether any resource is not managed.
    pub fn has_unmanaged(&self) -> bool {
        !self.unmanaged.is_empty()
    }

    /// Returns the component that a failure of this resource concerns. Returns nothing if it may concern others, too.
    pub fn concerned_by(&self, resource: &str) -> Option<ComponentSet> {
        let component = self.components.of_name(resource);
        let is_ambiguous = |name: &str| self.components.by_name.is_ambiguous(&format!("{name}#"));
        (component != ComponentId::COMMON && !is_ambiguous(resource)).then(|| [component].into())
    }

    /// Returns an excerpt with these components, and all that need a new plan anyway. Returns nothing if it would be too large.
    pub fn excerpt(&self, cib: &Cib, changed: &ComponentSet) -> Option<Excerpt> {
        let always = self.unsettled.iter().chain(&self.components.time_readers).chain([&ComponentId::COMMON]);
        let components: ComponentSet = changed.iter().chain(always).copied().collect();
        if self.pieces.count_of(&components) > FEW_PIECES.max(self.pieces.count() / LARGEST_SHARE) {
            return None;
        }
        let mut turns: Vec<usize> =
            components.iter().filter_map(|at| self.turns_by_component.get(at)).flatten().copied().collect();
        turns.sort_unstable();
        let (other_loads, fencing_device_exists) = (self.turns.loads_between(&turns), self.nodes.fencing_device_exists);
        let other_users = self.capacities.as_ref().map(|capacities| capacities.around(&turns));
        Some(Excerpt {
            cib: copy_with(cib, self.pieces.of_components(&components), |_| true),
            surroundings: Surroundings { components, turns, other_loads, other_users, fencing_device_exists },
        })
    }

    /// Checks that the plan of an excerpt changes nothing for the other components. Returns its turns.
    pub fn check(&self, surroundings: &Surroundings, schedule: &mut Schedule<'_>) -> Result<Vec<Turn>, Missing> {
        let (run, numbers) = (&mut schedule.run, &surroundings.turns);
        if NodeStates::of(&run.cluster).as_ref() != Some(&self.nodes) {
            return Err(Missing::All);
        }
        let turns = run.load_trace.take().and_then(|trace| trace.finish(&run.cluster, numbers.len())).ok_or(Missing::All)?;
        let adds_the_same = self.turns.add_the_same(numbers, &turns);
        if let Some(capacities) = &self.capacities {
            return if adds_the_same && capacities.are_used_alike(numbers, run) { Ok(turns) } else { Err(Missing::All) };
        }
        if adds_the_same {
            return Ok(turns);
        }
        let moving = self.turns.with_other_winners(numbers, &turns).into_iter();
        let moving = moving.map(|number| self.components.of_name(&self.turn_names[number]));
        let missing: ComponentSet = moving.chain(self.pairing.difference(&surroundings.components).copied()).collect();
        if missing.is_empty() { Ok(turns) } else { Err(Missing::Components(missing)) }
    }

    /// Takes over the plan of an excerpt, if it passes [`Baseline::check`].
    pub fn adopt(&mut self, surroundings: &Surroundings, schedule: &mut Schedule<'_>) -> Result<(), Missing> {
        let turns = self.check(surroundings, schedule)?;
        self.forget(&surroundings.components);
        self.remember(schedule, surroundings.turns.iter().copied().zip(turns));
        Ok(())
    }

    fn remember(&mut self, schedule: &Schedule<'_>, turns: impl Iterator<Item = (usize, Turn)>) {
        let cluster = &schedule.run.cluster;
        let component = |id: ResourceId| self.components.of_name(&cluster[id].id);
        turns.for_each(|(number, turn)| self.turns.replace(number, turn));
        self.unsettled = unsettled(schedule).map(component).collect();
        self.pairing.extend(pairing(cluster).map(component));
        self.unmanaged.extend(cluster.resources.ids().filter(|&id| cluster[id].may_hold_up_stops()).map(component));
        for (id, node) in schedule.places() {
            self.places.entry(component(id)).or_default().push((cluster[id].id.as_str().into(), node));
        }
    }

    /// Returns the names of the nodes where a resource, or any part of it, is placed.
    pub fn nodes_of(&self, resource: &str) -> Vec<&str> {
        let places = self.places.get(&self.components.of_name(resource)).into_iter().flatten();
        places.filter(|(id, _)| is_instance(id, resource)).map(|&(_, node)| self.turns.node_name(node)).collect()
    }
}

fn turns_by_component(names: &[SmolStr], components: &Components) -> FxHashMap<ComponentId, Vec<usize>> {
    let mut turns: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for (number, name) in names.iter().enumerate() {
        turns.entry(components.of_name(name)).or_default().push(number);
    }
    turns
}

/// Returns the resources that the next plan needs even if they don't change. An action counts even if it can't run.
pub(crate) fn unsettled<'s>(schedule: &'s Schedule<'_>) -> impl Iterator<Item = ResourceId> + 's {
    let Schedule { run, selection, .. } = schedule;
    // Even a migration that isn't needed is searched for loops through the stops of other components (GRAPH-31).
    let counts = |&action: &ActionId| !run[action].optional || run[action].reschedule || run[action].task == Task::MigrateTo;
    let is_unsettled = move |&id: &ResourceId| {
        let resource = &run[id];
        resource.removed
            || run.is_crowded_out(id)
            || run.cluster.migration_target(id).is_some()
            || resource.is_primitive() && resource.next_role != Role::Unknown && resource.next_role != resource.role
            || resource.actions.iter().any(counts)
    };
    // An action without resource belongs to the component of its neighbours.
    let owner = |&action: &ActionId| {
        run[action].resource.or_else(|| run.plan.graph.neighbors_undirected(action).find_map(|at| run[at].resource))
    };
    let in_transition = selection.chosen.iter().filter(|&&action| !is_load_stopped(&run[action])).filter_map(owner);
    run.cluster.resources.ids().filter(is_unsettled).chain(in_transition).chain(run.history.expiring.iter().copied())
}

/// Returns the resources whose instances are paired with those of another clone.
fn pairing(cluster: &Cluster) -> impl Iterator<Item = ResourceId> {
    let interleaved = cluster.resources.ids().filter(|&id| cluster[id].meta("interleave").is_some_and(is_true));
    let colocations = cluster.colocations.iter().map(|(_, colocation)| colocation);
    interleaved.chain(colocations.filter(|at| at.dependent_role == Some(Role::Promoted)).map(|at| at.dependent))
}
