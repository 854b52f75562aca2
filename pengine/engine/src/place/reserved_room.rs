//! The room that the placer keeps for primitives that the scheduler has yet to assign (NODE-70).

use std::collections::BTreeMap;

use crate::model::{NodeId, ResourceId, SchedulerState};
use crate::place::utilization::Demand;

/// Each primitive with its node and its needs.
#[derive(Debug, Default)]
pub struct ReservedRoom(Vec<(ResourceId, NodeId, Demand)>);

impl ReservedRoom {
    pub fn of(run: &SchedulerState<'_>) -> Self {
        let reservation = |(id, node): (&String, &String)| {
            let (leaf, mut needs) = (run.cluster.find(id)?, Demand::default());
            needs.add(&run[leaf].utilization);
            Some((leaf, run.cluster.node_named(node)?, needs))
        };
        Self(run.precautions.reservations.iter().filter_map(reservation).collect())
    }

    /// What a primitive has to leave free for others on each node. That is nothing on its own nodes: the placer has counted it there,
    /// together with all that must run beside it.
    pub fn for_others(&self, run: &SchedulerState<'_>, resource: ResourceId) -> BTreeMap<NodeId, Demand> {
        let own = self.0.iter().find(|&&(leaf, ..)| leaf == resource).map(|&(_, node, _)| node);
        let mut found: BTreeMap<NodeId, Demand> = BTreeMap::new();
        for (leaf, node, needs) in &self.0 {
            if run[*leaf].unassigned && own != Some(*node) && !run[resource].active_on.contains(node) {
                found.entry(*node).or_default().add_all(needs);
            }
        }
        found
    }
}
