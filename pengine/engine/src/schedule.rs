//! One scheduler run: the phases in their order.
//!
//! The order is part of the behaviour (PLACE-1 in `docs/behaviour/05-placement.md` has all phases in a table): each phase changes
//! what the next ones find, and actions are numbered as they are created. A phase can't move without changing plans.

mod configuration;
mod limits;
mod partial;
mod planner;
mod trials;

use crate::cib::{Cib, NextChange, Options, RuleInput, is_instance, is_true};
use crate::model::{Cluster, Diagnostic, NodeId, OwnScores, Precautions, ResourceId, SchedulerState, Settings};
use crate::place::{self, node_criteria};
use crate::plan::ordering::{self, implicit};
use crate::plan::selection::{self, inputs::Selection};
use crate::plan::{actions_without_node, collective, configuration_changes, node_actions, precautions, probe, remote};
use crate::read::{constraints, resources, status};
use crate::transition::{self, DotOptions, Transition};
pub(crate) use configuration::Configuration;
pub(crate) use partial::pieces_apart_from;
pub(crate) use partial::{
    Baseline, ComponentId, Components, Excerpt, Missing, SECTIONS, Surroundings, TRIES, is_divisible, names, unsettled,
};
pub use planner::Planner;
pub(crate) use planner::RootContent;
pub(crate) use trials::Trials;

/// The cluster as it was read, before anything is scheduled. Reports show this state.
#[derive(Debug)]
pub struct Snapshot<'c> {
    /// The run.
    pub(crate) run: SchedulerState<'c>,
}

/// A finished run.
#[derive(Debug)]
pub struct Schedule<'c> {
    /// The run with its plan.
    pub(crate) run: SchedulerState<'c>,
    /// What is in the transition.
    pub(crate) selection: Selection,
    /// What is known about all resources, if the run has only some of them.
    baseline: Option<&'c Baseline>,
}

fn has_quorum(cib: &Cib) -> bool {
    cib.root().attr("have-quorum").is_some_and(is_true)
}

/// Begins a run with the options.
fn read_options<'c>(cib: &'c Cib, settings: &'c Settings) -> SchedulerState<'c> {
    let has_quorum = has_quorum(cib);
    let mut change = NextChange::default();
    // CIB-7: of a document newer than this engine nothing is read.
    let too_new = cib.is_too_new();
    let rules = RuleInput { now: settings.now, most_conditions: settings.limits.rule_conditions, ..RuleInput::default() };
    let options = if too_new { Options::unread() } else { Options::read(cib, &rules, has_quorum, &mut change) };
    let mut cluster = Cluster::new(options, &rules, has_quorum);
    if let Some(time) = change.0 {
        cluster.recheck_at(time);
    }
    SchedulerState::new(cib, settings, cluster)
}

/// Reads the options, nodes and resources.
fn read_configuration<'c>(cib: &'c Cib, settings: &'c Settings, precautions: Precautions) -> SchedulerState<'c> {
    let mut run = SchedulerState { precautions, ..read_options(cib, settings) };
    if !cib.is_too_new() {
        resources::read(&mut run);
    }
    run.cluster.fencing_device_exists |= run.precautions.beyond.is_some_and(|beyond| beyond.has_fence_device);
    run
}

impl<'c> Snapshot<'c> {
    /// Reads the configuration and the status section. Unlike [`schedule`], this doesn't refuse a document that is past a limit, but
    /// reads as much as the limits allow. So call [`Cib::check_limits`] first.
    #[must_use]
    pub fn read(cib: &'c Cib, settings: &'c Settings) -> Self {
        Self::read_with(cib, settings, Precautions::default())
    }

    /// The same for a run with the bans and holds of a careful decision.
    pub(crate) fn read_with(cib: &'c Cib, settings: &'c Settings, precautions: Precautions) -> Self {
        Self::read_status(read_configuration(cib, settings, precautions))
    }

    /// Reads only the status section. The configuration must be that of this CIB.
    pub(crate) fn read_state(cib: &'c Cib, settings: &'c Settings, configuration: &'c Configuration) -> Self {
        let Configuration { cluster, used_limits, diagnostics, histories, operations } = configuration;
        if cluster.has_quorum != has_quorum(cib) {
            // The options depend on it.
            return Self::read(cib, settings);
        }
        let mut run = SchedulerState::new(cib, settings, Cluster { now: settings.now, ..cluster.clone() });
        run.plan.operations = operations.clone();
        let known_histories = histories.as_ref();
        Self::read_status(SchedulerState { used_limits: *used_limits, diagnostics: diagnostics.clone(), known_histories, ..run })
    }

    fn read_status(mut run: SchedulerState<'c>) -> Self {
        run.plan.make_room(run.cluster.resources.len());
        if !run.cib.is_too_new() {
            status::read(&mut run);
        }
        Self { run }
    }

    /// Decides what has to be done.
    #[must_use]
    pub fn schedule(self) -> Schedule<'c> {
        self.place().plan().select()
    }

    /// Decides where everything has to be.
    #[must_use]
    pub fn place(self) -> Placement<'c> {
        let mut run = self.run;
        // Health makes location constraints. The latest location applies first, so these apply after the configured ones.
        node_criteria::apply_health(&mut run);
        constraints::read(&mut run);
        constraints::location::add_precautions(&mut run);
        // Scores need every location constraint.
        node_criteria::apply_node_criteria(&mut run);
        // What groups, clones and bundles imply comes after what the administrator configured.
        implicit::create_all(&mut run);
        // A changed resource gets its stop or restart here, because the assignment changes actions that exist.
        configuration_changes::check_all(&mut run);
        run.own_scores = OwnScores::of(&run.cluster);
        // The placer's choices come after that, so that it finds the same scores in each run.
        for pin in constraints::location::add_pins(&mut run) {
            let resource = run[pin].resource;
            place::location::apply(&mut run, pin, resource);
        }
        Placement { run: place::assign_all(run) }
    }
}

/// A cluster whose resources have their nodes and roles.
#[derive(Debug)]
pub struct Placement<'c> {
    run: SchedulerState<'c>,
}

impl<'c> Placement<'c> {
    /// Creates the actions that lead there, and settles what each of them means for the others.
    #[must_use]
    pub fn plan(self) -> Planned<'c> {
        let mut run = self.run;
        // The parameters of a bundle's connection contain the host's address, which the assignment has decided.
        configuration_changes::check_deferred(&mut run);
        // Probes come before starts, so that a start can wait for them.
        probe::create_all(&mut run);
        collective::clear_removed_fail_counts(&mut run);
        collective::create_all(&mut run);
        precautions::create_stray_stops(&mut run);
        // Actions on remote nodes wait for the node's connection, so both must exist.
        remote::order_all(&mut run);
        // The phases above may have requested fencing. It is ordered with all that happens on the node.
        node_actions::create_all(&mut run);
        precautions::order_starts_after_strays(&mut run);
        precautions::block_held_stops(&mut run);
        // Now every action and every ordering exists: each action learns what the others mean for it.
        ordering::settle(&mut run);
        // This follows the relations between the other stops, which exist only now.
        precautions::order_stray_stops(&mut run);
        Planned { run }
    }
}

/// A cluster with every possible action. Its flags say whether an action is needed and whether it can run.
#[derive(Debug)]
pub struct Planned<'c> {
    run: SchedulerState<'c>,
}

impl<'c> Planned<'c> {
    /// Selects what is in the transition.
    #[must_use]
    pub fn select(self) -> Schedule<'c> {
        let mut run = self.run;
        // The selection needs the node of each action.
        actions_without_node::assign_nodes(&mut run);
        let selection = selection::select(&mut run);
        Schedule { run, selection, baseline: None }
    }
}

impl Snapshot<'_> {
    /// The same state for people: an instance that has failed on a node that waits to be fenced is marked as failed. Don't schedule it.
    #[doc(hidden)]
    #[must_use]
    pub fn with_all_failures(mut self) -> Self {
        for id in self.run.cluster.all_resources() {
            let resource = &mut self.run[id];
            resource.failed |= resource.has_unheeded_failure;
        }
        self
    }

    /// The remote nodes that the cluster doesn't connect to before its maintenance ends.
    #[doc(hidden)]
    #[must_use]
    pub fn unconnected_remotes(&self) -> Vec<String> {
        self.run.cluster.unconnected_remotes().map(|node| self.run[node].name.clone()).collect()
    }

    /// Whether the cluster fences nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn is_fencing_enabled(&self) -> bool {
        self.run.cluster.options.fencing_enabled
    }

    /// Whether the option `stop-all-resources` is on.
    #[doc(hidden)]
    #[must_use]
    pub fn stops_all_resources(&self) -> bool {
        self.run.cluster.options.stop_all_resources
    }

    /// Returns whether the cluster waits for fencing, but has no device to fence with.
    #[must_use]
    pub fn misses_fence_device(&self) -> bool {
        self.run.cluster.options.fencing_enabled && !self.run.cluster.has_fencing_device()
    }
}

impl Schedule<'_> {
    /// Whether a planner has left out the resources that haven't changed.
    pub(crate) fn is_excerpt(&self) -> bool {
        self.baseline.is_some()
    }

    /// Returns the transition graph as a value.
    #[must_use]
    pub fn transition(&self) -> Transition {
        Transition::of(&self.run, &self.selection)
    }

    /// Returns the transition graph as XML, indented by two blanks a level.
    #[must_use]
    pub fn graph(&self) -> String {
        transition::graph(&self.run, &self.selection)
    }

    /// Returns the transition graph in Graphviz's language.
    #[must_use]
    pub fn dot(&self, options: DotOptions) -> String {
        transition::dot(&self.run, &self.selection, options)
    }

    /// Returns the names of the nodes where a resource, or any part of it, is placed. The list is empty if it is placed nowhere.
    #[must_use]
    pub fn nodes_of(&self, resource: &str) -> Vec<&str> {
        let cluster = &self.run.cluster;
        let own = || {
            self.places().filter(|&(id, _)| is_instance(&cluster[id].id, resource)).map(|(_, node)| cluster[node].name.as_str())
        };
        let mut nodes: Vec<&str> = self.baseline.map_or_else(|| own().collect(), |baseline| baseline.nodes_of(resource));
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// Returns each resource with each node that it, or a part of it, is assigned to.
    fn places(&self) -> impl Iterator<Item = (ResourceId, NodeId)> {
        let cluster = &self.run.cluster;
        let primitives = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive());
        let assigned = primitives.filter_map(|(id, resource)| Some((id, resource.assigned?)));
        assigned.flat_map(|(id, node)| cluster.ancestry(id).map(move |at| (at, node)))
    }

    /// Returns the time, in seconds since the epoch, at which the decisions may change though nothing happens.
    #[must_use]
    pub fn next_check(&self) -> Option<i64> {
        self.run.cluster.recheck_by
    }

    /// Whether a history names a resource that is no longer configured.
    #[doc(hidden)]
    #[must_use]
    pub fn has_removed_resources(&self) -> bool {
        self.run.cluster.resources.iter().any(|(_, resource)| resource.removed)
    }

    /// Whether any resource is unmanaged, in maintenance, or blocked by a failure, so that a stop may have to wait for it.
    #[doc(hidden)]
    #[must_use]
    pub fn has_unmanaged_resources(&self) -> bool {
        let own = || self.run.cluster.resources.iter().any(|(_, resource)| resource.may_hold_up_stops());
        self.baseline.map_or_else(own, Baseline::has_unmanaged)
    }

    /// Returns what is wrong with the configuration.
    #[must_use]
    pub fn diagnostics(&self) -> &[Diagnostic] {
        &self.run.diagnostics
    }
}

/// Schedules a document: reads it, places resources, plans actions, and selects those of the transition.
///
/// For a document that is past a [limit](Settings::limits), nothing is planned, and the only [diagnostic](Schedule::diagnostics) is
/// `Problem::PastLimit`.
#[must_use]
pub fn schedule<'c>(cib: &'c Cib, settings: &'c Settings) -> Schedule<'c> {
    match cib.check_limits(settings) {
        Ok(()) => schedule_stored(cib, settings),
        Err(excess) => limits::refusal(cib, settings, excess),
    }
}

/// Schedules the configuration that a cluster already has. If that is past a limit, the cluster goes on with what the limits allow: an
/// empty plan would end the recovery of all its services. No change can take it there, and its status has a problem.
pub(crate) fn schedule_stored<'c>(cib: &'c Cib, settings: &'c Settings) -> Schedule<'c> {
    Snapshot::read(cib, settings).schedule()
}

#[cfg(test)]
mod tests;
