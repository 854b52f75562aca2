//! Finds the nodes where the scheduler would start a clone again although its instance there can't be stopped.
//!
//! A failed stop bans only the instance. Usually the fail count bans the whole clone, but not with `migration-threshold=0`. A spare
//! instance then takes the node. It is the same service, and its start would hide the failure.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Cluster, NodeId};

/// The names of these nodes, by primitive. The resources of the cluster have to be assigned.
pub(super) fn started_again(cluster: &Cluster) -> BTreeMap<String, BTreeSet<String>> {
    let instances = || {
        let all = cluster.resources.iter().filter(|(_, at)| at.is_primitive() && !at.unique);
        all.filter(|&(id, _)| cluster[cluster.top_of(id)].is_clone()).map(|(_, instance)| instance)
    };
    let blocked = instances().filter(|at| at.blocked && at.failed);
    let blocked: BTreeSet<(&str, NodeId)> =
        blocked.flat_map(|at| at.active_on.iter().map(move |&node| (at.xml_id.as_str(), node))).collect();
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for instance in instances() {
        let is_taken = |node: &NodeId| blocked.contains(&(instance.xml_id.as_str(), *node)) && !instance.active_on.contains(node);
        if let Some(node) = instance.assigned.filter(is_taken) {
            found.entry(instance.xml_id.clone()).or_default().insert(cluster[node].name.clone());
        }
    }
    found
}
