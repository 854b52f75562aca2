//! Keeps the nodes that a plan has chosen when a fencing interrupts it (NODE-102).
//!
//! A fenced member leaves at any moment of the transition, and the connection to a fenced remote node fails to start. A resource that was
//! stopped by then has lost its stickiness, and the scheduler would place all stopped resources in another order. So their nodes would
//! depend on timing, and no prediction could name them.

use std::collections::BTreeMap;

use super::AssignmentChange;
use crate::cib::resources_share_capacity;
use crate::model::{Cluster, PLANNED_START, PlannedStart, Precautions, Task};
use crate::schedule::Schedule;

/// The values of the attribute. A restart keeps the resource's stickiness, and another start only wins a tie.
const RESTART: &str = "restart";
const START: &str = "start";

/// The starts that earlier plans have stored, by primitive.
pub(super) fn stored(cluster: &Cluster) -> BTreeMap<String, PlannedStart> {
    let mut found = BTreeMap::new();
    for (_, node) in cluster.nodes.iter().filter(|(_, node)| node.is_online_clean()) {
        for (name, value) in node.attributes.iter() {
            if let Some(primitive) = name.strip_prefix(PLANNED_START) {
                let start = PlannedStart { node: node.name.clone(), is_restart: value.as_str() == RESTART };
                found.insert(primitive.to_owned(), start);
            }
        }
    }
    found
}

impl Schedule<'_> {
    /// The decision that heeds the stored starts.
    pub(super) fn with_planned_starts(&self) -> Option<Self> {
        let planned_starts = stored(&self.run.cluster);
        (!planned_starts.is_empty()).then(|| self.again_with(Precautions { planned_starts, ..self.run.precautions.clone() }))
    }

    /// The records that a controller has to set or remove. Each lasts as long as the plans have its start.
    pub(super) fn planned_start_changes(&self) -> Vec<AssignmentChange> {
        let (run, cluster, mut wanted) = (&self.run, &self.run.cluster, BTreeMap::new());
        // With capacities, the placer's assignments do the same.
        let expects_interruption = cluster.nodes.iter().any(|(_, node)| node.unclean && (node.online || node.is_remote_kind()))
            && !resources_share_capacity(run.cib);
        for action in self.selection.chosen.iter().map(|&action| &run[action]).filter(|action| action.task == Task::Start) {
            let Some((leaf, node)) = action.resource.zip(action.node) else { continue };
            if !cluster.is_single(leaf) || cluster.gets_assignment(leaf) {
                continue;
            }
            let primitive = run[leaf].xml_id.as_str();
            let earlier = run.precautions.planned_starts.get(primitive).filter(|start| start.node == run[node].name);
            if expects_interruption || earlier.is_some() {
                let is_restart = run[leaf].active_on == [node] || earlier.is_some_and(|start| start.is_restart);
                wanted.insert((node, primitive), if is_restart { RESTART } else { START }.to_owned());
            }
        }
        self.attribute_changes(PLANNED_START, wanted)
    }
}
