//! Failed stops that have the same effect.
//!
//! If a stop fails, the cluster usually fences the node. Which services are lost then doesn't depend on the resource. So in a large cluster
//! one simulation stands for all resources on a node.

use std::sync::OnceLock;

use rustc_hash::{FxHashMap, FxHashSet};

use super::Scenario;
use super::environment::Environment;
use super::scenario::agent_places;
use super::services::{Services, service_of};
use super::stability::StableState;
use crate::actions::{can_fence, operation_settings};
use crate::model::{ActionKey, OnFail, SchedulerState, Task};

/// How a scenario ended, and where the services are then.
#[derive(Debug)]
pub(super) struct Aftermath {
    pub stable: StableState,
    /// Where they were before, if it has only some services. The others go on as they are.
    pub before: Option<Services>,
    pub after: Services,
}

impl From<(StableState, Services)> for Aftermath {
    fn from((stable, after): (StableState, Services)) -> Self {
        Self { stable, before: None, after }
    }
}

impl Aftermath {
    /// The same without the services that nothing has happened to, so that each report on it costs less. `all` is the stable state.
    pub fn narrowed(self, all: &Services) -> Self {
        if self.before.is_some() {
            return self;
        }
        let started = self.stable.started.iter().map(|(service, _)| service.as_str());
        let before = all.only(all.changed_in(&self.after).chain(started));
        Self { before: Some(before), ..self }
    }
}

/// The failed stops that lead to fencing, by node.
#[derive(Debug, Default)]
pub(super) struct FailedStops {
    by_node: FxHashMap<String, SharedAftermath>,
}

/// What follows if a stop fails on a node.
#[derive(Debug)]
struct SharedAftermath {
    /// The scenario that stands for all of them.
    example: Scenario,
    /// It costs the same services as the loss of the node, which is a scenario, too. A remote node is fenced by other means.
    is_like_loss: bool,
    resources: FxHashSet<String>,
    aftermath: OnceLock<Aftermath>,
}

impl FailedStops {
    /// Finds the resources whose failed stop leads to fencing.
    pub fn of(run: &mut SchedulerState<'_>, environment: &Environment) -> Self {
        let nodes = run.cluster.node_order.iter().copied();
        let fenceable: FxHashSet<_> =
            nodes.filter(|&node| run.cluster.is_guest(node) || environment.can_fence(&run.cluster, node)).collect();
        let mut by_node: FxHashMap<String, SharedAftermath> = FxHashMap::default();
        for (leaf, at) in agent_places(&run.cluster).collect::<Vec<_>>() {
            let settings = operation_settings(run, leaf, ActionKey::once(Task::Stop), Task::Stop);
            if run.plan.operations[settings].on_fail != OnFail::FenceNode || !can_fence(run, at) || !fenceable.contains(&at) {
                continue;
            }
            let (resource, node) = (run[leaf].id.clone(), run[at].name.clone());
            let service = service_of(&run.cluster, leaf).to_owned();
            let shared = by_node.entry(node.clone()).or_insert_with(|| SharedAftermath {
                example: Scenario::StopFailure { resource: resource.clone(), service, node },
                is_like_loss: !run[at].is_remote_kind(),
                resources: FxHashSet::default(),
                aftermath: OnceLock::new(),
            });
            shared.resources.insert(resource);
        }
        Self { by_node }
    }

    /// Returns what follows if this scenario is such a stop, or the loss of a node where one can happen. Simulates that only once.
    pub fn aftermath(&self, scenario: &Scenario, simulate_loss: impl FnOnce(&Scenario) -> Aftermath) -> Option<&Aftermath> {
        let (node, shared) = match scenario {
            Scenario::NodeFailure { node } => (node, self.by_node.get(node).filter(|shared| shared.is_like_loss)?),
            Scenario::StopFailure { resource, node, .. } => {
                (node, self.by_node.get(node).filter(|shared| shared.resources.contains(resource))?)
            }
            _ => return None,
        };
        let loss = Scenario::NodeFailure { node: node.clone() };
        Some(shared.aftermath.get_or_init(|| simulate_loss(if shared.is_like_loss { &loss } else { &shared.example })))
    }
}
