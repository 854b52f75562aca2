//! The results of an audit: what happens to the services in each scenario.

use std::collections::BTreeSet;

use super::services::Services;
use super::stability::{End, StableState};
use super::{FORMAT, Scenario, Survivors};

/// The whole result of an audit.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AuditReport {
    /// [`FORMAT`].
    pub format: u32,
    /// The services that run without any failure.
    pub services: Vec<String>,
    /// The services that are stopped without any failure.
    pub stopped: Vec<String>,
    /// Whether the cluster became stable before the first scenario.
    pub start: End,
    /// The results of the scenarios.
    pub scenarios: Vec<ScenarioReport>,
    /// Single failures that cost a service or its primary for good.
    pub single_points: Vec<SinglePoint>,
    /// Services that can only run on one node.
    pub single_node_services: Vec<SingleNode>,
}

/// The result of one scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ScenarioReport {
    /// The scenario.
    pub scenario: Scenario,
    /// Whether the cluster becomes stable again.
    pub end: End,
    /// The number of transitions until then.
    pub rounds: usize,
    /// Services that still run afterwards, and still have a primary if they had one.
    pub survives: Survivors,
    /// Services that run nowhere afterwards.
    pub lost: Vec<String>,
    /// Services that had a promoted instance before, but not afterwards.
    pub demoted: Vec<String>,
    /// Services that run on fewer nodes.
    pub reduced: Vec<Reduction>,
    /// Services that move because their node is affected. If no instance moves, the move of the primary counts.
    pub moved: Vec<Move>,
    /// Services that move though their node isn't affected, or that restart though they haven't failed.
    pub disturbed: Vec<Disturbance>,
    /// Services that our controller keeps in place, because they would go back and forth.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub kept: Vec<String>,
}

/// A service that runs on fewer nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Reduction {
    /// The service.
    pub service: String,
    /// The number of nodes before.
    pub from: usize,
    /// The number of nodes afterwards.
    pub to: usize,
}

/// A service that moves to other nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Move {
    /// The service.
    pub service: String,
    /// The nodes that it leaves.
    pub from: Vec<String>,
    /// The nodes that it moves to.
    pub to: Vec<String>,
}

/// A service that moves though its node isn't affected, or that restarts though it hasn't failed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Disturbance {
    /// It moves.
    Moved(Move),
    /// It restarts on its node.
    Restarted {
        /// The service.
        service: String,
        /// The node.
        node: String,
    },
}

/// A single failure that costs a service or its primary for good.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct SinglePoint {
    /// The failure.
    pub scenario: Scenario,
    /// The services that it stops, or leaves without a primary.
    pub lost: Vec<String>,
}

/// A service that can only run on one node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct SingleNode {
    /// The service.
    pub service: String,
    /// The node.
    pub node: String,
}

impl ScenarioReport {
    /// `all` has the services that run before it. Those that `before` lacks go on as they are.
    pub(super) fn of(scenario: &Scenario, stable: &StableState, [before, after]: [&Services; 2], all: &Survivors) -> Self {
        let mut report = Self {
            scenario: scenario.clone(),
            end: stable.end.clone(),
            rounds: stable.rounds,
            survives: all.clone(),
            lost: Vec::new(),
            demoted: Vec::new(),
            reduced: Vec::new(),
            moved: Vec::new(),
            disturbed: Vec::new(),
            kept: stable.kept.iter().cloned().collect(),
        };
        for service in before.running() {
            if !report.add(service, stable, before, after) {
                report.survives.remove(service);
            }
        }
        report
    }

    /// Returns whether the service survives.
    fn add(&mut self, service: &str, stable: &StableState, before: &Services, after: &Services) -> bool {
        let (before_nodes, mut after_nodes) = (before.nodes(service), after.nodes(service));
        // The connection to a remote node has the name of the node, and is no use without it.
        let is_lost_node =
            matches!(&self.scenario, Scenario::NodeFailure { node } if node == service) && before.is_connection(service);
        if is_lost_node || stable.remotes_off.contains_key(service) {
            return false;
        }
        let (before_primaries, mut after_primaries) = (before.primaries(service), after.primaries(service));
        // The cluster may take a service for healthy that has failed.
        if let Some((_, node)) =
            self.scenario.failed_place().filter(|&(failed, node)| failed == service && !stable.has_recovered(service, node))
        {
            after_nodes.remove(node);
            after_primaries.remove(node);
        }
        let cannot_start = matches!(&self.scenario, Scenario::StartFailure { service: failed } if failed == service);
        if after_nodes.is_empty() || cannot_start {
            if !after.is_needless(service) {
                self.lost.push(service.to_owned());
            }
            return false;
        }
        let is_demoted = !before_primaries.is_empty() && after_primaries.is_empty();
        self.demoted.extend(is_demoted.then(|| service.to_owned()));
        if after_nodes.len() < before_nodes.len() {
            self.reduced.push(Reduction { service: service.to_owned(), from: before_nodes.len(), to: after_nodes.len() });
        }
        if after_nodes.is_subset(&before_nodes) {
            self.add_moves(service, &before_primaries, &after_primaries);
        } else {
            self.add_moves(service, &before_nodes, &after_nodes);
        }
        self.add_restarts(service, stable, &before_nodes, &after_nodes);
        !is_demoted
    }

    fn add_moves(&mut self, service: &str, before_nodes: &BTreeSet<&str>, after_nodes: &BTreeSet<&str>) {
        let names = |nodes: &BTreeSet<&str>, others: &BTreeSet<&str>| -> Vec<String> {
            nodes.difference(others).map(|&node| node.to_owned()).collect()
        };
        let (from, to) = (names(before_nodes, after_nodes), names(after_nodes, before_nodes));
        if to.is_empty() {
            return;
        }
        let has_to = from.iter().any(|node| self.scenario.concerns(node));
        let moved = Move { service: service.to_owned(), from, to };
        if has_to { self.moved.push(moved) } else { self.disturbed.push(Disturbance::Moved(moved)) }
    }

    fn add_restarts(&mut self, service: &str, stable: &StableState, before_nodes: &BTreeSet<&str>, after_nodes: &BTreeSet<&str>) {
        for &node in before_nodes.intersection(after_nodes).filter(|&&node| self.scenario.failed_place() != Some((service, node)))
        {
            let place = (service.to_owned(), node.to_owned());
            // What ran on a guest that was lost needs no stop.
            if stable.started.contains(&place) && (stable.stopped.contains(&place) || stable.connected.contains(node)) {
                self.disturbed.push(Disturbance::Restarted { service: place.0, node: place.1 });
            }
        }
    }

    /// Whether the cluster is stable again. After a single failure, all services also have to run, and to be promoted as before.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        self.end == End::Settled && (!self.scenario.is_single() || !self.has_losses())
    }

    /// Whether it costs a service or a primary.
    pub(super) fn has_losses(&self) -> bool {
        !self.lost.is_empty() || !self.demoted.is_empty()
    }
}

impl AuditReport {
    pub(super) fn of(services: &Services, start: &StableState, scenarios: Vec<ScenarioReport>) -> Self {
        let is_failure = |at: &Scenario| at.is_single() && !matches!(at, Scenario::Standby { .. });
        let losing = scenarios.iter().filter(|at| is_failure(&at.scenario) && at.has_losses());
        let losses = |at: &ScenarioReport| at.lost.iter().chain(&at.demoted).cloned().collect();
        let single_points = losing.map(|at| SinglePoint { scenario: at.scenario.clone(), lost: losses(at) }).collect();
        let (running, stopped): (Vec<String>, Vec<String>) =
            services.names().cloned().partition(|service| !services.nodes(service).is_empty());
        let mut single_node_services = Vec::new();
        for at in &scenarios {
            let Scenario::NodeFailure { node } = &at.scenario else { continue };
            let lost = at.lost.iter().filter(|service| services.nodes(service).len() == 1);
            single_node_services.extend(lost.map(|service| SingleNode { service: service.clone(), node: node.clone() }));
        }
        Self {
            format: FORMAT,
            services: running,
            stopped,
            start: start.end.clone(),
            scenarios,
            single_points,
            single_node_services,
        }
    }

    /// Whether the cluster is stable at the start with all its services, and passes every scenario. [`Verdict::sound`](super::Verdict::sound)
    /// also asks whether the services have their primaries.
    pub(super) fn passes(&self) -> bool {
        let all_run = !self.services.is_empty() && self.stopped.is_empty();
        self.start == End::Settled && all_run && self.scenarios.iter().all(ScenarioReport::is_sound)
    }
}
