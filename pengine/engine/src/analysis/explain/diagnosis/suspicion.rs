//! What a failure is suspected of. Each piece of stock advice belongs to one suspicion, and is given only if the signs allow it.

use super::super::context::ExplainContext;
use super::FailureNote;
use crate::agent::Reading;
use crate::model::{FailedOperation, NodeId, ResourceId};
use crate::read::history::entry::exit;

/// The exit statuses for "invalid parameter" and "not configured".
const BAD_PARAMETERS: [i64; 2] = [2, 6];

/// What the state of the cluster and the evidence say about a failure.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Signs {
    /// The nodes on which the same primitive runs without a failure.
    pub works_on: Vec<String>,
    /// A resource that has to start first, and that doesn't run on the node of a failed probe.
    pub lacks: Option<String>,
    /// The service was gone while the operation was still running.
    pub has_exited: bool,
    /// A line of the evidence names an error.
    pub has_error: bool,
    /// What that error usually means.
    pub reading: Option<&'static Reading>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Suspicion<'s> {
    /// The probe came before the start of this resource, which the agent needs.
    EarlyProbe {
        lacks: &'s str,
    },
    /// The evidence has a well-known error.
    Known(&'static Reading),
    /// The operation has waited for a service that had exited.
    Exited,
    /// The operation has timed out after an error.
    StuckAfterError,
    /// The operation has timed out, and nothing tells whether it would have ended.
    SlowOrStuck,
    /// The agent rejects parameters that work on these nodes.
    NodeDiffers {
        works_on: &'s [String],
    },
    BadParameters,
    /// The agent doesn't know the action.
    Unimplemented,
    NoPermission,
    FailedStop,
}

impl FailureNote {
    pub(crate) fn suspicion(&self) -> Option<Suspicion<'_>> {
        let Signs { works_on, lacks, has_exited, has_error, reading } = &*self.signs;
        let has_timed_out = self.timeout_ms.is_some();
        let is_rejected = self.has_exit_status() && BAD_PARAMETERS.contains(&self.status);
        Some(match (lacks, reading) {
            (Some(lacks), _) if is_rejected && !works_on.is_empty() => Suspicion::EarlyProbe { lacks },
            (_, Some(reading)) => Suspicion::Known(reading),
            _ if has_timed_out && *has_exited => Suspicion::Exited,
            _ if has_timed_out && *has_error => Suspicion::StuckAfterError,
            _ if has_timed_out => Suspicion::SlowOrStuck,
            _ if is_rejected && !works_on.is_empty() => Suspicion::NodeDiffers { works_on },
            _ if is_rejected => Suspicion::BadParameters,
            _ if self.has_exit_status() && self.status == exit::UNIMPLEMENTED => Suspicion::Unimplemented,
            _ if self.has_exit_status() && self.status == exit::NO_PRIVILEGE => Suspicion::NoPermission,
            _ if self.operation == "stop" => Suspicion::FailedStop,
            _ => return None,
        })
    }
}

impl ExplainContext<'_, '_> {
    /// The signs that the CIB has. A caller with evidence adds the others.
    pub(super) fn signs(&self, &FailedOperation { resource, node, .. }: &FailedOperation, is_probe: bool) -> Signs {
        let mut healthy = self.nodes_of_all_instances(resource);
        healthy.retain(|&other| self.run[other].online && self.failed_operations(resource).all(|failed| failed.node != other));
        let lacks = is_probe.then(|| self.missing_predecessor(resource, node)).flatten();
        Signs { works_on: healthy.into_iter().map(|other| self.node_name(other)).collect(), lacks, ..Signs::default() }
    }

    fn nodes_of_all_instances(&self, resource: ResourceId) -> Vec<NodeId> {
        let cluster = &self.run.cluster;
        let instances = cluster.by_name.get(cluster[resource].xml_id.as_str()).into_iter().flatten().chain([&resource]);
        let leaves = instances.flat_map(|&instance| cluster.leaves(instance));
        let mut nodes = Vec::from_iter(leaves.flat_map(|leaf| cluster[leaf].active_on.iter().copied()));
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    fn missing_predecessor(&self, leaf: ResourceId, node: NodeId) -> Option<String> {
        let cluster = &self.run.cluster;
        let group = cluster[leaf].parent.filter(|&parent| cluster[parent].group().is_some());
        let member = group.and_then(|group| cluster[group].children.iter().copied().take_while(|&member| member != leaf).last());
        let names = cluster.ancestry(leaf).map(|part| cluster[part].xml_id.as_str());
        let orders = names.flat_map(|name| self.orders_of(name).iter().filter(move |order| order.attr("then") == Some(name)));
        let mut earlier = member.into_iter().chain(orders.filter_map(|order| cluster.find_for_constraint(order.attr("first")?)));
        earlier.find(|&first| !self.nodes_of_all_instances(first).contains(&node)).map(|first| cluster[first].xml_id.clone())
    }
}
