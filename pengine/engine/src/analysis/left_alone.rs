//! Finds the primitives that run while the cluster leaves them alone, and what it would do with them otherwise.

use super::blocked::{Blocker, ticket_uses};
use crate::model::{LossPolicy, NodeId, ResourceId, Role, TicketUse};
use crate::schedule::Schedule;

/// An active primitive that the cluster leaves alone.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LeftAlone {
    /// The primitive.
    pub resource: String,
    /// Where it is.
    pub node: String,
    /// Why the cluster leaves it alone.
    pub obstacle: Blocker,
    /// Why it should not stay as it is, the weightiest reason first.
    pub objections: Vec<Objection>,
}

/// Why a primitive should not stay as it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Objection {
    /// Its target role is `Stopped`.
    TargetRole,
    /// Its node is in standby.
    Standby,
    /// A location constraint keeps it off its node, or its promoted role.
    Ban,
    /// A ticket is missing or in standby.
    Ticket,
    /// It runs with other parameters than it has.
    Parameters,
}

impl Schedule<'_> {
    /// The active primitives that the cluster leaves alone, once for each of their nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn left_alone(&self) -> Vec<LeftAlone> {
        let cluster = &self.run.cluster;
        let unmanaged = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.managed);
        let places = unmanaged.flat_map(|(id, resource)| resource.active_on.iter().map(move |&node| (id, node)));
        let describe = |(id, node): (ResourceId, NodeId)| LeftAlone {
            resource: cluster[id].xml_id.clone(),
            node: cluster[node].name.clone(),
            obstacle: Blocker::of(cluster, id),
            objections: self.objections(id, node),
        };
        places.map(describe).collect()
    }

    fn objections(&self, id: ResourceId, node: NodeId) -> Vec<Objection> {
        let (run, cluster) = (&self.run, &self.run.cluster);
        let has_role = |role: Option<Role>| role != Some(Role::Promoted) || run[id].role == Role::Promoted;
        let locations = cluster.ancestry(id).flat_map(|at| &run[at].locations).map(|&location| &run[location]);
        let mut scores = locations.filter(|location| !location.is_health && has_role(location.role)).flat_map(|at| &at.nodes);
        let misses = |usage: &TicketUse| {
            // With this policy, a resource is meant to go on after the loss.
            let is_lost = |granted: bool| !granted && usage.loss_policy != LossPolicy::Freeze;
            has_role(usage.role) && cluster.tickets.get(usage.ticket).is_some_and(|at| at.standby || is_lost(at.granted))
        };
        let changed = run.history.changed_parameters.get(&id);
        [
            (run[id].meta("target-role").and_then(Role::parse) == Some(Role::Stopped), Objection::TargetRole),
            (run[node].standby && run[node].online, Objection::Standby),
            (ticket_uses(cluster, id).any(misses), Objection::Ticket),
            (scores.any(|&(at, score)| at == node && score.is_minus_infinite()), Objection::Ban),
            (changed.is_some_and(|&entry| run.cib.element(entry).attr("op-digest").is_some()), Objection::Parameters),
        ]
        .into_iter()
        .filter_map(|(holds, objection)| holds.then_some(objection))
        .collect()
    }
}
