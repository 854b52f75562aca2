//! The state of a cluster as the controller knows it.

use std::collections::BTreeMap;

use pengine::careful::Triage;
use pengine::config::CALLER_DEVICE;
use pengine::report::document::{ClusterStatus, Role};
use pengine::{Load, NodeState, uncounted};
use serde::{Deserialize, Serialize};

use super::{Controller, Problem, ProblemKind};
use crate::core::{Core, base_name};

/// The state of a cluster. Until the controller has probed a resource, it takes it for stopped.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Status {
    /// Whether the online nodes have quorum.
    pub quorum: bool,
    /// All nodes.
    pub nodes: Vec<NodeStatus>,
    /// All single resources, by name. Groups and clones appear as their members.
    pub resources: Vec<ResourceStatus>,
    /// What somebody should look at, the most urgent first. A failure stays here until it expires or you clean it up.
    pub problems: Vec<Problem>,
    /// What is no problem, but good to know: maintenance, unmanaged resources, missing tickets, recent fencing.
    pub notes: Vec<Problem>,
}

/// The state of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeStatus {
    /// Its name.
    pub name: String,
    /// Whether it is online. A lost node becomes [`NodeState::Off`] when it is fenced.
    pub state: NodeState,
    /// It may run nothing.
    pub standby: bool,
    /// The controller leaves everything on it as it is.
    pub maintenance: bool,
    /// Its capacities, by their names.
    pub capacities: BTreeMap<String, Capacity>,
}

/// The state of a resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ResourceStatus {
    /// Its name.
    pub name: String,
    /// Where it is active, by the names of the nodes.
    pub instances: Vec<Instance>,
    /// How many instances it is configured to have. None if it runs on each node.
    #[serde(default)]
    pub wanted_instances: Option<u32>,
    /// How often it has failed on each online node where it has. A failed start or stop counts as 1,000,000.
    pub fail_counts: BTreeMap<String, u32>,
    /// How much each instance needs, by the names of the capacities.
    pub needs: BTreeMap<String, u64>,
    /// Its live migration, from the beginning until the source is cleaned up.
    #[serde(default)]
    pub migration: Option<Migration>,
}

/// A live migration that is under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Migration {
    /// The node that the resource leaves.
    pub source: String,
    /// The node that it goes to.
    pub target: String,
}

/// A resource on a node. On a lost node, this is its last known state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Instance {
    /// The name of the node.
    pub node: String,
    /// It is promoted.
    pub promoted: bool,
    /// It has failed, and is not recovered yet.
    pub failed: bool,
    /// Its node is lost and not fenced yet, so it may or may not run.
    pub unknown: bool,
}

/// How much of something a node has, and how much the resources need that run or start there. One that migrates counts on both nodes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Capacity {
    pub total: u64,
    pub used: u64,
}

impl Capacity {
    /// What is left. It is 0 on a node that is overcommitted.
    #[must_use]
    pub fn free(self) -> u64 {
        self.total.saturating_sub(self.used)
    }
}

impl Status {
    /// The online nodes where a resource runs and has not failed.
    #[must_use]
    pub fn running_on(&self, resource: &str) -> Vec<&str> {
        self.healthy(resource).map(|instance| instance.node.as_str()).collect()
    }

    /// Those of them where it is promoted.
    #[must_use]
    pub fn promoted_on(&self, resource: &str) -> Vec<&str> {
        self.healthy(resource).filter(|instance| instance.promoted).map(|instance| instance.node.as_str()).collect()
    }

    fn healthy(&self, resource: &str) -> impl Iterator<Item = &Instance> {
        let is_online = |name: &str| self.nodes.iter().any(|node| node.name == name && node.state == NodeState::Online);
        let instances = self.resources.iter().find(|known| known.name == resource).into_iter().flat_map(|known| &known.instances);
        instances.filter(move |instance| !instance.failed && is_online(&instance.node))
    }
}

impl Controller {
    /// The state of the cluster. This lists all of it, so don't call it for each job.
    #[must_use]
    pub fn status(&self) -> Status {
        Status::of(&self.state.core)
    }
}

impl Status {
    pub(super) fn of(core: &Core) -> Self {
        let triage = core.overview().triage(&[]);
        let status = Self::with(core, triage.as_ref());
        if cfg!(debug_assertions) && triage.is_some() {
            debug_assert_eq!(
                status.clone().without_traces_of_placing(),
                uncounted(|| Self::with(core, None)).without_traces_of_placing()
            );
        }
        status
    }

    /// Sorts the problems and the notes, and drops the causes of outages. These depend on the order in which the scheduler places
    /// resources, and that differs between an excerpt and a whole plan.
    fn without_traces_of_placing(mut self) -> Self {
        self.problems.sort_by(|one, other| one.text.cmp(&other.text));
        self.notes.sort_by(|one, other| one.text.cmp(&other.text));
        for problem in self.problems.iter_mut().filter(|problem| problem.kind == ProblemKind::Down) {
            problem.cause = None;
        }
        self
    }

    fn with(core: &Core, triage: Option<&Triage>) -> Self {
        let (verdict, mut reading) = core.overview().verdict_on(triage);
        let mut resources: BTreeMap<&str, Vec<Instance>> = BTreeMap::new();
        if let Some(triage) = triage {
            triage.complete(&mut reading.utilization);
            let instance =
                |(node, promoted): (&str, bool)| Instance { node: node.to_owned(), promoted, failed: false, unknown: false };
            resources.extend(triage.healthy().map(|found| (found.name.as_str(), triage.places(found).map(instance).collect())));
        }
        let status = core.overview().status_without_text(&reading.status);
        let node = |node: pengine_control::NodeStatus| {
            let state = match (core.is_online(&node.name), node.unclean) {
                (true, _) => NodeState::Online,
                (false, true) => NodeState::Lost,
                (false, false) => NodeState::Off,
            };
            let loads = reading.utilization.loads.get(&node.name).into_iter().flatten();
            let capacities = loads.map(|(name, &Load { total, used })| (name.clone(), Capacity { total, used })).collect();
            NodeStatus { name: node.name, state, standby: node.standby, maintenance: node.maintenance, capacities }
        };
        for resource in status.resources.iter().filter(|resource| resource.id != CALLER_DEVICE) {
            let (promoted, failed) = (resource.role == Role::Promoted.as_str(), resource.failed);
            let unknown = status.is_unknown(resource);
            let instance = resource.node.clone().map(|node| Instance { node, promoted, failed, unknown });
            resources.entry(base_name(&resource.id)).or_default().extend(instance);
        }
        let (mut fail_counts, counts) = (fail_counts(&reading.status), &reading.utilization.instances);
        let resource = |(name, mut instances): (&str, Vec<Instance>)| {
            instances.sort_by(|first, second| first.node.cmp(&second.node));
            let needs = reading.utilization.needs.get(name).cloned().unwrap_or_default();
            let migration = reading.utilization.migrations.iter().find(|migration| migration.resource == name);
            let migration = migration.map(|migration| Migration { source: migration.from.clone(), target: migration.to.clone() });
            ResourceStatus {
                name: name.to_owned(),
                instances,
                wanted_instances: counts.get(name).copied().unwrap_or(Some(1)),
                migration,
                fail_counts: fail_counts.remove(name).unwrap_or_default(),
                needs,
            }
        };
        let resources: Vec<ResourceStatus> = resources.into_iter().map(resource).collect();
        let nodes: Vec<NodeStatus> = status.nodes.into_iter().map(node).collect();
        let mut down = verdict.down();
        let mut problem = |issue| Problem::of(issue, &mut down);
        let (problems, notes) = (verdict.problems().map(&mut problem).collect(), verdict.notes().map(problem).collect());
        Self { quorum: status.have_quorum, nodes, resources, problems, notes }
    }
}

/// The fail counts by primitive and node.
fn fail_counts(read: &ClusterStatus) -> BTreeMap<&str, BTreeMap<String, u32>> {
    let mut counts: BTreeMap<_, BTreeMap<_, u32>> = BTreeMap::new();
    for node in read.fail_counts.iter().flatten() {
        for entry in &node.failures {
            let count = counts.entry(base_name(&entry.resource)).or_default().entry(node.node.clone()).or_default();
            *count = entry.fail_count.value().unsigned_abs().max(*count);
        }
    }
    counts
}
