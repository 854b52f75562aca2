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
                resources: FxHashSet::default(),
                aftermath: OnceLock::new(),
            });
            shared.resources.insert(resource);
        }
        Self { by_node }
    }

    /// Returns what follows if this scenario is such a stop. Simulates it only once for each node.
    pub fn aftermath(&self, scenario: &Scenario, simulate: impl FnOnce(&Scenario) -> Aftermath) -> Option<&Aftermath> {
        let Scenario::StopFailure { resource, node, .. } = scenario else { return None };
        let shared = self.by_node.get(node).filter(|shared| shared.resources.contains(resource))?;
        Some(shared.aftermath.get_or_init(|| simulate(&shared.example)))
    }
}
