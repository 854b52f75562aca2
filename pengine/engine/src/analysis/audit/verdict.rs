//! The verdict of an audit: what doesn't survive, and why.

use std::collections::{BTreeMap, BTreeSet};

use super::environment::{callers, cluster_nodes, count_members};
use super::outcome::ScenarioReport;
use super::services::{leaves, service_of};
use super::stability::StableState;
use super::{Assumption, Audit, AuditReport, Scenario};
use crate::analysis::explain::{Answer, MainCause, diagnose};
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::Cluster;
use crate::schedule::Snapshot;

/// So many weak points get causes that need plans. Each plan is one for the whole cluster.
const EXPLAINED: usize = 10;
/// So many resources are explained for each of them.
const DIAGNOSES: usize = 3;

/// The results of an audit with their causes, and what it has assumed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Verdict {
    /// Whether the cluster passes: services run, all are as they should be, and they survive each single failure.
    pub sound: bool,
    /// Whether any service runs that is no fence device. Otherwise the scenarios show nothing.
    pub anything_runs: bool,
    /// The results of all scenarios.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub report: AuditReport,
    /// The services that should have a primary, and have none even without a failure.
    pub unpromoted: Vec<String>,
    /// Why services are stopped or have no primary even without a failure.
    pub idle_causes: Vec<Cause>,
    /// The single failures that cost a service or its primary. A standby is among them if it costs more than the node's failure.
    pub weak_points: Vec<WeakPoint>,
    /// What the audit has assumed.
    pub assumptions: Vec<Assumption>,
}

/// A single failure that some service doesn't survive.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct WeakPoint {
    /// The failure.
    pub scenario: Scenario,
    /// The services that run nowhere afterwards.
    pub lost: Vec<String>,
    /// The services that have no primary afterwards.
    pub demoted: Vec<String>,
    /// Why. Beyond the tenth weak point this may be empty.
    pub causes: Vec<Cause>,
}

/// Why a service doesn't run or has no primary. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// The configuration has no nodes.
    NoNodes,
    /// No node is online.
    NoNodeLeft,
    /// Fencing is enabled, but there is no device.
    NoFenceDevice,
    /// Too few nodes are left.
    #[non_exhaustive]
    NoQuorum {
        /// How many are left.
        left: usize,
        /// How many are needed.
        needed: usize,
    },
    /// The other nodes can't fence a node.
    #[non_exhaustive]
    Unfenced {
        /// The node.
        node: String,
        /// The devices that are meant for it, each with the reason why it doesn't help.
        devices: Vec<(String, String)>,
    },
    /// No monitor would see the failure of a service.
    #[non_exhaustive]
    Unnoticed {
        /// The service.
        service: String,
        /// Only the promoted role lacks a monitor.
        only_promoted: bool,
    },
    /// The monitor of this service has `on-fail=ignore`.
    Ignored(String),
    /// The scheduler decides so.
    Decision(Box<Answer>),
}

impl Audit {
    /// Judges the cluster by the results of its scenarios, and finds the causes.
    #[must_use]
    pub fn verdict(&self, report: AuditReport) -> Verdict {
        let unpromoted: Vec<String> = self.services.unpromoted().cloned().collect();
        let anything_runs = self.services.running().any(|service| !self.services.is_fence_device(service));
        let idle: Vec<&String> = unpromoted.iter().chain(&report.stopped).collect();
        let idle_causes = if idle.is_empty() { Vec::new() } else { self.causes(&self.cib, &self.stable, &idle) };
        let weak = weak_scenarios(&report).into_iter().enumerate();
        let weak_points = weak.map(|(number, at)| self.weak_point(at, number < EXPLAINED)).collect();
        let sound = anything_runs && unpromoted.is_empty() && report.is_sound();
        Verdict { sound, anything_runs, report, unpromoted, idle_causes, weak_points, assumptions: self.assumptions.clone() }
    }

    fn weak_point(&self, at: &ScenarioReport, may_plan: bool) -> WeakPoint {
        let causes = match self.unnoticed.cause_for(&at.scenario) {
            Some(cause) => vec![cause],
            None if may_plan => self.simulate_and(&at.scenario, |cib, (stable, after)| match at.scenario.failed_place() {
                // The cluster takes it for healthy.
                Some((service, node)) if !stable.has_recovered(service, node) && after.nodes(service).contains(node) => {
                    vec![Cause::Ignored(service.to_owned())]
                }
                _ => self.causes(cib, &stable, &at.demoted.iter().chain(&at.lost).collect::<Vec<_>>()),
            }),
            None => Vec::new(),
        };
        WeakPoint { scenario: at.scenario.clone(), lost: at.lost.clone(), demoted: at.demoted.clone(), causes }
    }

    /// Why some services are not as they should be in a stable CIB.
    fn causes(&self, cib: &Cib, stable: &StableState, services: &[&String]) -> Vec<Cause> {
        let snapshot = Snapshot::read(cib, &self.settings);
        let cluster = &snapshot.run.cluster;
        let no_device = snapshot.misses_fence_device().then_some(Cause::NoFenceDevice);
        let (left, needed) = (count_members(cib), self.environment.quorum);
        if cluster_nodes(cluster).next().is_none() {
            std::iter::once(Cause::NoNodes).chain(no_device).collect()
        } else if !cluster_nodes(cluster).any(|node| cluster[node].online) {
            vec![Cause::NoNodeLeft]
        } else if !cluster.has_quorum && left < needed && cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore {
            vec![Cause::NoQuorum { left, needed }]
        } else if let Some(cause) = no_device {
            vec![cause]
        } else if stable.unfenced.is_empty() {
            self.decisions(cib, cluster, services)
        } else {
            stable.unfenced.iter().map(|node| self.unfenced(cluster, node)).collect()
        }
    }

    fn unfenced(&self, cluster: &Cluster, node: &str) -> Cause {
        let callers = cluster.node_named(node).map(|target| callers(cluster, target)).unwrap_or_default();
        let devices = self.environment.fencing.iter().flat_map(|setup| {
            let is_useless = |id: &String| !setup.is_watchdog(id) && !setup.can_be_called_by(id, node, &callers);
            let useless: BTreeSet<String> = setup.ways(node).into_iter().flatten().filter(is_useless).collect();
            useless.into_iter().map(|id| (id.clone(), setup.obstacle(&id, node)))
        });
        Cause::Unfenced { node: node.to_owned(), devices: devices.collect() }
    }

    /// Explains some of the services. Those in one group or clone usually have the same cause, so one stands for all.
    fn decisions(&self, cib: &Cib, cluster: &Cluster, services: &[&String]) -> Vec<Cause> {
        let tops: BTreeMap<&str, _> =
            leaves(cluster).map(|leaf| (service_of(cluster, leaf), cluster.outermost_of(leaf))).collect();
        let mut services = services.to_vec();
        // Services matter more than devices.
        services.sort_by_key(|service| self.services.is_fence_device(service));
        let mut asked = BTreeSet::new();
        let chosen = services.into_iter().filter(|service| asked.insert(tops.get(service.as_str()))).take(DIAGNOSES);
        let mut answers: Vec<Answer> = Vec::new();
        for answer in chosen.filter_map(|service| diagnose(cib, &self.settings, service, None).ok()?.answer) {
            if answers.iter().all(|known| !are_alike(&known.cause, &answer.cause)) {
                answers.push(answer);
            }
        }
        answers.into_iter().map(|answer| Cause::Decision(Box::new(answer))).collect()
    }
}

/// Whether two causes are the same, or the same obstacles for two resources.
fn are_alike(one: &MainCause, other: &MainCause) -> bool {
    match (one, other) {
        (MainCause::KeptOff { nodes, .. }, MainCause::KeptOff { nodes: others, .. }) => nodes == others,
        _ => one == other,
    }
}

/// The single failures that cost something. A standby that costs no more than the failure of its node tells nothing new.
fn weak_scenarios(report: &AuditReport) -> Vec<&ScenarioReport> {
    let mut costs: BTreeMap<&str, BTreeSet<&String>> = BTreeMap::new();
    let mut weak = Vec::new();
    for at in report.scenarios.iter().filter(|at| at.scenario.is_single() && at.has_losses()) {
        let mut losses = at.lost.iter().chain(&at.demoted);
        match &at.scenario {
            Scenario::NodeFailure { node } => drop(costs.insert(node, losses.collect())),
            Scenario::Standby { node } if costs.get(node.as_str()).is_some_and(|known| losses.all(|at| known.contains(at))) => {
                continue;
            }
            _ => {}
        }
        weak.push(at);
    }
    weak
}
