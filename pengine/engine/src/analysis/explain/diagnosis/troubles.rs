//! Primitives that have failed, or are blocked.

use std::collections::BTreeSet;

use crate::analysis::record::{AWAITED_DAEMON, FAILED_FENCING, nodes_with_attribute};
use crate::model::ResourceId;

use super::super::context::ExplainContext;

/// The names of primitives and nodes that are not well.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(crate) struct Troubles {
    pub failed: BTreeSet<String>,
    pub blocked: BTreeSet<String>,
    /// The nodes whose last fencing has failed.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unfenced: BTreeSet<String>,
    /// The nodes whose crashed daemons the cluster waits for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub awaited: BTreeSet<String>,
    /// The remote nodes that the cluster doesn't connect to before its maintenance ends.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unconnected: BTreeSet<String>,
    /// The online nodes whose fencing normally costs the quorum.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub last_voters: Vec<String>,
}

impl ExplainContext<'_, '_> {
    pub(super) fn troubles(&self, leaves: &[ResourceId]) -> Troubles {
        let names = |is_meant: &dyn Fn(ResourceId) -> bool| {
            leaves.iter().copied().filter(|&leaf| is_meant(leaf)).map(|leaf| self.resource_name(leaf)).collect()
        };
        Troubles {
            failed: names(&|leaf| self.run[leaf].failed),
            blocked: names(&|leaf| self.run[leaf].blocked),
            unfenced: nodes_with_attribute(self.run.cib, FAILED_FENCING),
            awaited: nodes_with_attribute(self.run.cib, AWAITED_DAEMON),
            last_voters: self.run.cluster.fenced_out_of_quorum().into_iter().map(|node| self.node_name(node)).collect(),
            unconnected: self.run.cluster.unconnected_remotes().map(|node| self.node_name(node)).collect(),
        }
    }
}
