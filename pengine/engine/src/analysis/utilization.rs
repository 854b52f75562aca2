//! The capacities of nodes and the needs of resources, as the scheduler reads them.

use std::collections::{BTreeMap, BTreeSet};

use super::careful::Relocation;
use crate::cib::NameValues;
use crate::model::{Cluster, ResourceId, amount};
use crate::schedule::Snapshot;

/// The amounts of each node and primitive that has any, by their names.
#[derive(Debug, Clone, Default)]
pub struct Utilization {
    /// The capacities of each node.
    pub loads: BTreeMap<String, BTreeMap<String, Load>>,
    /// What each primitive needs of them.
    pub needs: BTreeMap<String, BTreeMap<String, u64>>,
    /// How many instances each primitive in a clone or a bundle should have. None if it runs on each node.
    pub instances: BTreeMap<String, Option<u32>>,
    /// The live migrations that are under way.
    pub migrations: Vec<Relocation>,
}

/// How much of a capacity a node has, and how much of that is in use. A resource that migrates counts on both of its nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Load {
    /// What the node has.
    pub total: u64,
    /// What its resources need.
    pub used: u64,
}

impl Snapshot<'_> {
    /// The amounts before anything is placed. A negative one counts as 0.
    #[doc(hidden)]
    #[must_use]
    pub fn utilization(&self) -> Utilization {
        let (cluster, mut found) = (&self.run.cluster, Utilization::default());
        for (_, node) in cluster.nodes.iter().filter(|(_, node)| !node.utilization.is_empty()) {
            found.loads.insert(
                node.name.clone(),
                amounts(&node.utilization).map(|(name, total)| (name, Load { total, used: 0 })).collect(),
            );
        }
        for (id, resource) in cluster.resources.iter().filter(|(_, resource)| resource.is_primitive()) {
            found.instances.extend(cluster.wanted_instances(id).map(|count| (resource.xml_id.clone(), count)));
            let target = cluster.migration_target(id);
            let nodes = BTreeSet::from_iter(resource.active_on.iter().chain(&resource.dangling_sources).copied().chain(target));
            if let Some((from, to)) = nodes.iter().copied().find(|&node| Some(node) != target).zip(target) {
                let [from, to] = [from, to].map(|node| cluster[node].name.clone());
                found.migrations.push(Relocation { resource: resource.xml_id.clone(), from, to });
            }
            for (name, need) in amounts(&resource.utilization) {
                for &node in &nodes {
                    let load = found.loads.get_mut(&cluster[node].name).and_then(|loads| loads.get_mut(&name));
                    load.into_iter().for_each(|load| load.used += need);
                }
                found.needs.entry(resource.xml_id.clone()).or_default().insert(name, need);
            }
        }
        found
    }
}

impl Cluster {
    /// The entry of a primitive in [`Utilization::instances`], if it has one.
    pub(crate) fn wanted_instances(&self, leaf: ResourceId) -> Option<Option<u32>> {
        let top = &self[self.top_of(leaf)];
        top.clone_config().map(|config| top.meta("clone-max").map(|_| config.max))
    }
}

pub(crate) fn amounts(values: &NameValues) -> impl Iterator<Item = (String, u64)> {
    values.iter().map(|(name, value)| (name.to_string(), u64::try_from(amount(value)).unwrap_or(0)))
}
