//! Primitives that have failed, or are blocked.

use std::collections::BTreeSet;

use crate::analysis::record::{AWAITED_DAEMON, FAILED_FENCING, nodes_with_attribute};
use crate::model::{ActionKey, ResourceId, Role, Task};

use super::super::Verdict;
use super::super::context::ExplainContext;

/// The names of primitives and nodes that are not well.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(crate) struct Troubles {
    pub failed: BTreeSet<String>,
    pub blocked: BTreeSet<String>,
    /// The primitives that should stop on an online node, and whose stop waits for something that can't happen.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unstoppable: BTreeSet<String>,
    /// The nodes whose last fencing has failed.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unfenced: BTreeSet<String>,
    /// Whether the reader already sees why these fencings fail.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub is_fencing_error_shown: bool,
    /// The nodes whose crashed daemons the cluster waits for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub awaited: BTreeSet<String>,
    /// The remote nodes that the cluster doesn't connect to before its maintenance ends.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unconnected: BTreeSet<String>,
    /// The online nodes whose fencing normally costs the quorum.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub last_voters: Vec<String>,
    /// The connections to remote nodes that have machines of their own.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub connections: BTreeSet<String>,
    /// Those of them that the plan starts.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub connecting: BTreeSet<String>,
    /// Whether instances of a promotable clone run, and none is promoted, now or after the plan.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub lacks_primary: bool,
}

impl ExplainContext<'_, '_> {
    fn is_unstoppable(&self, leaf: ResourceId) -> bool {
        let (run, resource) = (self.run, &self.run[leaf]);
        let online = resource.active_on.iter().filter(|&&node| run[node].online && !run[node].unclean);
        let mut stops = online.flat_map(|&node| run.plan.on_node(leaf, ActionKey::once(Task::Stop), node));
        let starts = run.plan.with_key(leaf, ActionKey::once(Task::Start));
        resource.managed
            && (resource.next_role == Role::Stopped || starts.iter().any(|&start| !run[start].runnable))
            && stops.any(|stop| !run[stop].optional && self.verdict_of(stop) != Verdict::Planned)
    }

    pub(super) fn troubles(&self, leaves: &[ResourceId]) -> Troubles {
        let names = |is_meant: &dyn Fn(ResourceId) -> bool| {
            leaves.iter().copied().filter(|&leaf| is_meant(leaf)).map(|leaf| self.resource_name(leaf)).collect()
        };
        let cluster = &self.run.cluster;
        let remotes = cluster.node_order.iter().filter(|&&node| cluster.is_remote(node));
        let connections = remotes.filter_map(|&node| cluster[node].connection);
        let is_starting = |&leaf: &ResourceId| !cluster.is_active(leaf) && cluster[leaf].assigned.is_some() && self.can_run(leaf);
        let clone = leaves.iter().find(|&&leaf| cluster[leaf].role == Role::Unpromoted).map(|&leaf| cluster.top_of(leaf));
        let has_primary = |clone| cluster.leaves(clone).into_iter().any(|leaf| cluster[leaf].role == Role::Promoted);
        Troubles {
            is_fencing_error_shown: false,
            connecting: connections.clone().filter(is_starting).map(|leaf| self.resource_name(leaf)).collect(),
            connections: connections.map(|leaf| self.resource_name(leaf)).collect(),
            lacks_primary: clone.is_some_and(|clone| self.lacks_promotion(clone) && !has_primary(clone)),
            failed: names(&|leaf| self.run[leaf].failed),
            blocked: names(&|leaf| self.run[leaf].blocked),
            unstoppable: names(&|leaf| self.is_unstoppable(leaf)),
            unfenced: nodes_with_attribute(self.run.cib, FAILED_FENCING),
            awaited: nodes_with_attribute(self.run.cib, AWAITED_DAEMON),
            last_voters: self.run.cluster.fenced_out_of_quorum().into_iter().map(|node| self.node_name(node)).collect(),
            unconnected: self.run.cluster.unconnected_remotes().map(|node| self.node_name(node)).collect(),
        }
    }
}
