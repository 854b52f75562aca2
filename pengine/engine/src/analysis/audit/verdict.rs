//! The verdict of an audit: what doesn't survive, and why.

use std::collections::{BTreeMap, BTreeSet};

use super::environment::{cluster_nodes, count_members};
use super::loops::Loop;
use super::outcome::ScenarioReport;
use super::services::{leaves, service_of};
use super::shared_storage;
use super::stability::StableState;
use super::{Assumption, Audit, AuditRemedy, AuditReport, Caveat, End, Premises, Scenario};
use crate::analysis::blocked::Blocker;
use crate::analysis::careful::AvoidableLoss;
use crate::analysis::explain::{Chain, Effect, Fact, NodeEvent, Subject, Tool, chains};
use crate::analysis::fencing::callers;
use crate::analysis::readiness::Unready;
use crate::analysis::votes::VoteTrouble;
use crate::cib::edit::MoveKind;
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::{Cluster, NodeId};
use crate::read::history::matching::base_name;
use crate::schedule::{Snapshot, schedule_stored};

/// So many weak points get causes that need plans. Each plan is one for the whole cluster.
const EXPLAINED: usize = 10;
/// So many resources are explained for each of them.
const SUBJECTS: usize = 10;

/// The results of an audit with their causes, and what it has assumed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Verdict {
    /// Whether the cluster passes: services run, all are as they should be, they survive each single failure, and no
    /// shared storage lacks fencing.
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
    /// The plans for a standby or a lost quorum that can't be finished.
    pub stuck_plans: Vec<StuckPlan>,
    /// Gaps in the configuration that may do harm even if no scenario shows it.
    pub warnings: Vec<Caveat>,
    /// Whether the results hold only if a lost node is really off, because the cluster doesn't fence it.
    pub without_fencing: bool,
    /// The shared storage that two nodes could then write to at once. It is empty if that risk is accepted.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub unfenced_storage: Vec<String>,
    /// What the audit has assumed.
    pub assumptions: Vec<Assumption>,
    /// What helps against the first findings.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub(crate) remedies: Vec<AuditRemedy>,
    /// The first loop that the cluster gets into.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) first_loop: Option<Loop>,
    /// Its text may name the options of `pengine audit`.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) names_options: bool,
}

impl Verdict {
    /// The same verdict for a program that has no command line. Its text names no commands and no options.
    #[must_use]
    pub fn without_commands(mut self) -> Self {
        self.names_options = false;
        for remedy in &mut self.remedies {
            remedy.tool = Tool::Library;
        }
        if let Some(found) = &mut self.first_loop {
            found.tool = Tool::Library;
        }
        self
    }
}

/// A scenario in which services go on running that the cluster wants to stop.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct StuckPlan {
    /// The scenario.
    pub scenario: Scenario,
    /// What is in the way.
    pub causes: Vec<Cause>,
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

impl WeakPoint {
    /// The resources that are lost with a node because constraints without conditions allow them no other one.
    pub(crate) fn pinned(&self) -> impl Iterator<Item = &String> {
        let is_of_node = matches!(self.scenario, Scenario::NodeFailure { .. }) && !self.lost.is_empty();
        let chains = self.causes.iter().flat_map(|cause| if let Cause::Decision(chains) = cause { &chains[..] } else { &[] });
        chains.filter(move |_| is_of_node).filter_map(|chain| match &chain.fact {
            Fact::Location { resource, by, for_promotion: false, .. } => {
                let is_fixed = by.tests.iter().all(|test| test.attribute == "#uname");
                (is_fixed && MoveKind::of_id(&by.id).is_none()).then_some(resource)
            }
            Fact::NotAllowed { resource, .. } => Some(resource),
            _ => None,
        })
    }
}

/// Why a service doesn't run or has no primary. It prints as sentences.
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
        /// The devices that are meant for it, or else all, each with the reason why it doesn't help.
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
    /// The plan waits for a resource that the cluster leaves alone.
    #[non_exhaustive]
    Stuck {
        /// The resource.
        behind: String,
        /// It is blocked by a failure. Otherwise it is unmanaged, in maintenance, or frozen by a lost ticket.
        has_failed: bool,
    },
    /// The scheduler decides so, for these facts.
    Decision(Vec<Chain>),
    /// Another placement would have room.
    Avoidable(AvoidableLoss),
    /// A node that should take over lacks something.
    Unready(Unready),
    /// The votes that are left give no quorum.
    Votes(VoteTrouble),
}

impl Audit {
    /// Judges the cluster by the results of its scenarios, and finds the causes.
    #[must_use]
    pub fn verdict(&self, report: AuditReport) -> Verdict {
        let unpromoted: Vec<String> = self.services.unpromoted().cloned().collect();
        let anything_runs = self.services.running().any(|service| !self.services.is_fence_device(service));
        let idle: Vec<&String> = unpromoted.iter().chain(&report.stopped).collect();
        let idle_causes = if idle.is_empty() { Vec::new() } else { self.causes(&self.cib, &self.stable, &idle, None) };
        let weak = weak_scenarios(&report).into_iter().enumerate();
        let weak_points: Vec<WeakPoint> = weak.map(|(number, at)| self.weak_point(at, number < EXPLAINED)).collect();
        // Each search tries several changes, so only the first finding of each sort gets one.
        let first = weak_points.iter().find(|point| matches!(point.causes[..], [Cause::Decision(_), ..]));
        let of_failure = first.and_then(|WeakPoint { scenario, lost, demoted, causes }| {
            self.simulate_and(scenario, |cib, _| {
                self.remedy(cib, &Vec::from_iter(demoted.iter().chain(lost)), causes, Some(scenario))
            })
        });
        let remedies = self.remedy(&self.cib, &idle, &idle_causes, None).into_iter().chain(of_failure).collect();
        let without_fencing = self.assumptions.contains(&Assumption::LostNodesAreOff);
        let is_at_risk = without_fencing && !self.environment.accepts_split_brain;
        let unfenced_storage = if is_at_risk { shared_storage::among(&self.cib, self.services.running()) } else { Vec::new() };
        let sound = anything_runs && unpromoted.is_empty() && unfenced_storage.is_empty() && report.passes();
        Verdict {
            sound,
            anything_runs,
            stuck_plans: self.stuck_plans(&report),
            first_loop: self.first_loop(&report),
            names_options: true,
            report,
            unpromoted,
            idle_causes,
            weak_points,
            remedies,
            warnings: self.caveats.clone(),
            without_fencing,
            unfenced_storage,
            assumptions: self.assumptions.clone(),
        }
    }

    fn first_loop(&self, report: &AuditReport) -> Option<Loop> {
        let premises = Premises::default().quorum(self.environment.quorum);
        if report.start != End::Settled {
            return Loop::of(&self.cib, &self.settings, &premises);
        }
        let restless = report.scenarios.iter().find(|at| at.end != End::Settled)?;
        self.simulate_and(&restless.scenario, |cib, _| Loop::of(cib, &self.settings, &premises))
    }

    /// A plan that is stuck may lose nothing, so no row shows it. Without a failure, only an unmanaged resource can be in its way.
    fn stuck_plans(&self, report: &AuditReport) -> Vec<StuckPlan> {
        let cluster = &self.cluster;
        let unmanaged = leaves(cluster).filter(|&leaf| !cluster[leaf].managed);
        let nodes: BTreeSet<NodeId> = unmanaged.flat_map(|leaf| cluster[leaf].active_on.iter().copied()).collect();
        let may_stick = |scenario: &&Scenario| match scenario {
            Scenario::Standby { node } => cluster.node_named(node).is_some_and(|node| nodes.contains(&node)),
            other => **other == Scenario::QuorumLoss && !nodes.is_empty(),
        };
        let plans = report.scenarios.iter().map(|at| &at.scenario).filter(may_stick).map(|scenario| StuckPlan {
            scenario: scenario.clone(),
            causes: self.simulate_and(scenario, |cib, _| self.blockers(cib)),
        });
        plans.filter(|plan| !plan.causes.is_empty()).take(EXPLAINED).collect()
    }

    fn blockers(&self, cib: &Cib) -> Vec<Cause> {
        let blockers = schedule_stored(cib, &self.settings).stuck_behind().into_iter().take(SUBJECTS);
        blockers.map(|(behind, obstacle)| Cause::Stuck { behind, has_failed: obstacle == Blocker::Blocked }).collect()
    }

    fn weak_point(&self, at: &ScenarioReport, may_plan: bool) -> WeakPoint {
        let causes = match self.unnoticed.cause_for(&at.scenario) {
            Some(cause) => vec![cause],
            None if may_plan => self.simulate_and(&at.scenario, |cib, aftermath| {
                self.causes(cib, &aftermath.stable, &at.demoted.iter().chain(&at.lost).collect::<Vec<_>>(), Some(&at.scenario))
            }),
            None => Vec::new(),
        };
        WeakPoint { scenario: at.scenario.clone(), lost: at.lost.clone(), demoted: at.demoted.clone(), causes }
    }

    /// Why some services are not as they should be in a stable CIB.
    fn causes(&self, cib: &Cib, stable: &StableState, services: &[&String], after: Option<&Scenario>) -> Vec<Cause> {
        let snapshot = Snapshot::read(cib, &self.settings);
        let cluster = &snapshot.run.cluster;
        let no_device = snapshot.misses_fence_device().then_some(Cause::NoFenceDevice);
        let (left, needed) = (count_members(cib), self.environment.quorum);
        let lacks_quorum = !cluster.has_quorum && cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore;
        if cluster_nodes(cluster).next().is_none() {
            std::iter::once(Cause::NoNodes).chain(no_device).collect()
        } else if !cluster_nodes(cluster).any(|node| cluster[node].online) {
            vec![Cause::NoNodeLeft]
        } else if lacks_quorum
            && let Some(lack @ VoteTrouble::TooFew(_)) = self.environment.votes.as_ref().and_then(|votes| votes.lack_in(cib))
        {
            vec![Cause::Votes(lack)]
        } else if lacks_quorum && left < needed {
            vec![Cause::NoQuorum { left, needed }]
        } else if let Some(cause) = no_device {
            vec![cause]
        } else if stable.unfenced.is_empty() {
            let may_stick = leaves(cluster).any(|leaf| !cluster[leaf].managed);
            let blockers = if may_stick { self.blockers(cib) } else { Vec::new() };
            let decision = self.decision(cib, cluster, services, after);
            let lacks_room =
                |chain: &Chain| matches!(chain.fact, Fact::Obstacle { .. } | Fact::Colocation { .. } | Fact::NoNodeApart { .. });
            let may_be_avoidable = matches!(&decision, Some(Cause::Decision(chains)) if chains.iter().any(lacks_room));
            let avoidable = may_be_avoidable.then(|| snapshot.schedule().avoidable_loss(services)).flatten();
            self.with_unready(decision).into_iter().chain(blockers).chain(avoidable.map(Cause::Avoidable)).collect()
        } else {
            stable.unfenced.iter().map(|node| self.unfenced(cluster, node)).collect()
        }
    }

    /// Puts what a node lacks in the place of the failed start that stands for it.
    fn with_unready(&self, decision: Option<Cause>) -> Vec<Cause> {
        let Some(Cause::Decision(chains)) = decision else { return Vec::from_iter(decision) };
        let (mut causes, mut others) = (Vec::new(), Vec::new());
        for chain in chains {
            if let Fact::Failure { resource, node, .. } = &chain.fact
                && let Some(((resource, node), gap)) =
                    self.environment.agents.unready.get_key_value(&(base_name(resource).to_owned(), node.clone()))
            {
                causes.push(Cause::Unready(Unready { resource: resource.clone(), node: node.clone(), gap: gap.clone() }));
            } else {
                others.push(chain);
            }
        }
        causes.extend((!others.is_empty()).then_some(Cause::Decision(others)));
        causes
    }

    fn unfenced(&self, cluster: &Cluster, node: &str) -> Cause {
        let callers = cluster.node_named(node).map(|target| callers(cluster, target)).unwrap_or_default();
        let devices = self.environment.fencing.iter().flat_map(|setup| setup.obstacles(node, &callers));
        Cause::Unfenced { node: node.to_owned(), devices: devices.collect() }
    }

    /// Explains some of the services. Those in one group or clone usually have the same cause, so one stands for all.
    fn decision(&self, cib: &Cib, cluster: &Cluster, services: &[&String], after: Option<&Scenario>) -> Option<Cause> {
        let tops: BTreeMap<&str, _> =
            leaves(cluster).map(|leaf| (service_of(cluster, leaf), cluster.outermost_of(leaf))).collect();
        let mut services = services.to_vec();
        // Services matter more than devices.
        services.sort_by_key(|service| self.services.is_fence_device(service));
        let mut asked = BTreeSet::new();
        let chosen = services.into_iter().filter(|service| asked.insert(tops.get(service.as_str()))).take(SUBJECTS);
        let subjects: Vec<Subject<'_>> = chosen.map(|service| Subject::Resource(service)).collect();
        let mut found: Vec<Chain> = Vec::new();
        for mut chain in chains(cib, &self.settings, &subjects).ok()?.into_iter().flatten() {
            // The scenario's failure has never happened, so it has no time and no message.
            if let Fact::Failure { resource, node, failure, .. } = &mut chain.fact
                && after.and_then(Scenario::failed_place) == Some((base_name(resource), node))
            {
                (failure.at, failure.reason, failure.expires) = (None, None, None);
            }
            // A failure that the cluster ignores is no cause for the cluster, but it is one for the service.
            let is_cause = !chain.is_remark() || chain.rules.iter().any(|rule| rule.effect == Effect::Ignore);
            if is_cause && found.iter().all(|known| known.fact != chain.fact) {
                found.push(chain);
            }
        }
        let is_news = |chain: &Chain| !after.is_some_and(|scenario| repeats(&chain.fact, scenario));
        if found.iter().any(is_news) {
            found.retain(is_news);
        }
        (!found.is_empty()).then_some(Cause::Decision(found))
    }
}

/// Whether a fact only says what the scenario has done to its node.
fn repeats(fact: &Fact, scenario: &Scenario) -> bool {
    match (fact, scenario) {
        (Fact::Node { node, event: NodeEvent::Offline | NodeEvent::Lost }, Scenario::NodeFailure { node: own })
        | (Fact::Node { node, event: NodeEvent::Standby }, Scenario::Standby { node: own }) => node == own,
        _ => false,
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
