//! Remembers that a new version has gone to one replica, and that the others wait for it to serve (NODE-93).
//!
//! The record is on the nodes that wait, because the node that tries the version may be lost, and with it all knowledge of a failure. Its
//! value is the digest of the new parameters, so it doesn't hold up the next version.

use std::collections::BTreeMap;

use super::AssignmentChange;
use crate::model::{ASSIGNED, AWAITS_TRIAL, NodeId, Precautions, ResourceId, SchedulerState};
use crate::schedule::Schedule;

/// Whether a primitive has a record on a node for the parameters that it is to get.
pub(super) fn awaits_trial(run: &SchedulerState<'_>, leaf: ResourceId, node: NodeId) -> bool {
    let Some(wanted) = run.history.outdated.get(&leaf) else { return false };
    run[node].attribute(&format!("{AWAITS_TRIAL}{}", run[leaf].xml_id)) == Some(wanted)
}

/// Says on which nodes the replicas of a clone wait. The run with their holds no longer compares their parameters.
pub(super) fn note_waiting(run: &SchedulerState<'_>, clone: ResourceId, nodes: &[NodeId], precautions: &mut Precautions) {
    for leaf in run.cluster.leaves(clone) {
        let records = precautions.awaited_trials.entry(run[leaf].xml_id.clone()).or_default();
        let node = run[leaf].active_on.iter().find(|node| nodes.contains(node));
        if let Some((&node, digest)) = node.zip(run.history.outdated.get(&leaf)) {
            records.insert(run[node].name.clone(), digest.clone());
        }
    }
}

impl Schedule<'_> {
    /// The records that a controller has to set or remove.
    pub(super) fn trial_changes(&self) -> Vec<AssignmentChange> {
        let (run, mut wanted) = (&self.run, BTreeMap::new());
        for (primitive, records) in &run.precautions.awaited_trials {
            for (node, digest) in records {
                wanted.extend(run.cluster.node_named(node).map(|node| ((node, primitive.as_str()), digest.clone())));
            }
        }
        // The placer says nothing about a clone in maintenance, which must not end the wait.
        for (&leaf, digest) in &run.history.outdated {
            let primitive = run[leaf].xml_id.as_str();
            for &node in run[leaf].active_on.iter().filter(|_| !run.precautions.awaited_trials.contains_key(primitive)) {
                wanted.extend(awaits_trial(run, leaf, node).then(|| ((node, primitive), digest.clone())));
            }
        }
        // Neither does a refresh, during which only its assignment shows a replica.
        for (id, node) in run.cluster.nodes.iter() {
            for (name, digest) in node.attributes.iter() {
                let Some(primitive) = name.strip_prefix(AWAITS_TRIAL) else { continue };
                let is_known = |leaf: ResourceId| run[leaf].xml_id == primitive && run[leaf].known_on.contains(id);
                if node.attribute(&format!("{ASSIGNED}{primitive}")).is_some() && !run.cluster.resources.ids().any(is_known) {
                    wanted.insert((id, primitive), digest.to_string());
                }
            }
        }
        self.attribute_changes(AWAITS_TRIAL, wanted)
    }
}
