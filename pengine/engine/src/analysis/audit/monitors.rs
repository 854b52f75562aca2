//! Which failures of services a monitor would see.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use super::scenario::{Scenario, managed_places};
use super::services::service_of;
use super::verdict::Cause;
use crate::agent::{Need, has_need};
use crate::model::{Cluster, Op, Resource, ResourceId, Role, Task};
use crate::plan::recurring::{is_for_role, recurs};

/// The running primitives whose failure nobody would notice, by their ids.
#[derive(Debug)]
pub(super) struct Unnoticed(FxHashMap<String, Unmonitored>);

#[derive(Debug)]
struct Unmonitored {
    service: String,
    /// It has a monitor, but not for the promoted role.
    only_promoted: bool,
}

impl Unnoticed {
    pub fn of(cluster: &Cluster) -> Self {
        let leaves = managed_places(cluster).map(|(leaf, _)| leaf);
        let unmonitored = leaves
            .filter(|&leaf| !cluster[leaf].fencing_device && !must_have_none(&cluster[leaf]) && !is_noticed(cluster, leaf))
            .map(|leaf| {
                let only_promoted =
                    cluster[leaf].role == Role::Promoted && monitor_for(cluster, leaf, Role::Unpromoted).is_some();
                (cluster[leaf].id.clone(), Unmonitored { service: service_of(cluster, leaf).to_owned(), only_promoted })
            });
        Self(unmonitored.collect())
    }

    /// The services that they belong to.
    pub fn services(&self) -> BTreeSet<&String> {
        self.0.values().map(|unmonitored| &unmonitored.service).collect()
    }

    /// Why the cluster doesn't react to a scenario. Nothing if it does.
    pub fn cause_for(&self, scenario: &Scenario) -> Option<Cause> {
        let Scenario::ResourceFailure { resource, .. } = scenario else { return None };
        let Unmonitored { service, only_promoted } = self.0.get(resource)?;
        Some(Cause::Unnoticed { service: service.clone(), only_promoted: *only_promoted })
    }
}

/// Whether the agent of a primitive forbids a monitor. Another resource then watches over it.
pub(super) fn must_have_none(primitive: &Resource) -> bool {
    primitive.meta("type").is_some_and(|agent| has_need(agent, Need::NoMonitor))
}

/// Whether the cluster notices the failure of a running primitive. A connection that breaks needs no monitor for that.
pub(super) fn is_noticed(cluster: &Cluster, leaf: ResourceId) -> bool {
    cluster[leaf].is_connection || monitor(cluster, leaf).is_some()
}

/// The monitor whose failure decides what happens to a running primitive.
pub(super) fn monitor(cluster: &Cluster, leaf: ResourceId) -> Option<&Op> {
    let role = match cluster[leaf].role {
        Role::Started if cluster.is_promotable(leaf) => Role::Unpromoted,
        role => role,
    };
    monitor_for(cluster, leaf, role)
}

fn monitor_for(cluster: &Cluster, leaf: ResourceId, role: Role) -> Option<&Op> {
    let monitors = cluster[leaf].ops.iter().filter(|op| op.task == Task::Monitor && recurs(op) && is_for_role(op, role));
    // The cluster reacts only when one fails that it doesn't ignore.
    monitors.min_by_key(|op| (op.is_ignored, op.interval_ms))
}
