//! The capacities of nodes and the needs of resources, as the scheduler reads them.

use std::collections::BTreeMap;

use crate::cib::NameValues;
use crate::model::amount;
use crate::schedule::Snapshot;

/// The amounts of each node and primitive that has any, by their names.
#[derive(Debug, Clone, Default)]
#[doc(hidden)]
pub struct Utilization {
    pub capacities: BTreeMap<String, BTreeMap<String, u64>>,
    pub needs: BTreeMap<String, BTreeMap<String, u64>>,
}

impl Snapshot<'_> {
    /// The amounts before anything is placed. A negative one counts as 0.
    #[doc(hidden)]
    #[must_use]
    pub fn utilization(&self) -> Utilization {
        let amounts = |name: &str, values: &NameValues| {
            let read = values.iter().map(|(name, value)| (name.to_string(), u64::try_from(amount(value)).unwrap_or(0)));
            values.iter().next().map(|_| (name.to_owned(), read.collect()))
        };
        let cluster = &self.run.cluster;
        let primitives = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive());
        Utilization {
            capacities: cluster.nodes.iter().filter_map(|(_, node)| amounts(&node.name, &node.utilization)).collect(),
            needs: primitives.filter_map(|(_, resource)| amounts(&resource.xml_id, &resource.utilization)).collect(),
        }
    }
}
