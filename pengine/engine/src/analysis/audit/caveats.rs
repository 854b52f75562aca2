//! What the scenarios take for granted, although the configuration speaks against it.

use std::collections::BTreeSet;

use super::scenario::{agent_places, monitors};
use super::services::service_of;
use crate::analysis::fencing::FenceSetup;
use crate::model::{Cluster, ResourceId};

/// A reason why the real cluster does worse than the audit says.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Caveat {
    /// No device can fence these nodes. In a scenario, fencing always succeeds.
    Unfenceable(Vec<String>),
    /// These services have no monitor. In a scenario, the cluster notices each failure.
    Unmonitored(Vec<String>),
}

pub(super) fn all(cluster: &Cluster, setup: &FenceSetup) -> Vec<Caveat> {
    let nodes: Vec<String> = setup.unfenceable_nodes().map(str::to_owned).collect();
    let is_unmonitored = |&leaf: &ResourceId| !cluster[leaf].fencing_device && !monitors(cluster, leaf).any(|op| op.enabled);
    let leaves = agent_places(cluster).map(|(leaf, _)| leaf).filter(is_unmonitored);
    let services: BTreeSet<String> = leaves.map(|leaf| service_of(cluster, leaf).to_owned()).collect();
    let unfenceable = (!nodes.is_empty()).then_some(Caveat::Unfenceable(nodes));
    let unmonitored = (!services.is_empty()).then(|| Caveat::Unmonitored(services.into_iter().collect()));
    unfenceable.into_iter().chain(unmonitored).collect()
}
