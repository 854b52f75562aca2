//! Lets a replica be promoted while another one is still starting (NODE-96).
//!
//! The start of a replica can take hours if it copies a database, and the service would have no primary until then.

use std::collections::BTreeSet;

use super::{Plan, PlanStep};
use crate::analysis::record::Entry;
use crate::model::{ActionKey, NodeId, ResourceId, Role, Task};
use crate::schedule::Schedule;

/// A start that is under way, and that the rest of its clone need not wait for.
#[derive(Debug, Clone)]
pub struct UnawaitedStart {
    primitive: String,
    node: String,
    /// The numbers of the milestones that say that the clone has started.
    milestones: BTreeSet<u32>,
}

impl Schedule<'_> {
    pub(super) fn unawaited_starts(&self) -> Vec<UnawaitedStart> {
        let (run, cluster, mut found) = (&self.run, &self.run.cluster, Vec::new());
        for (leaf, resource) in cluster.resources.iter().filter(|(_, resource)| resource.start_pending) {
            let clone = cluster.top_of(leaf);
            let Some(node) = cluster.healthy_node(leaf).filter(|&node| resource.assigned == Some(node)) else { continue };
            // Each notification has to reach all instances, and one that is starting could not answer.
            let is_suitable = cluster[clone].promotable && cluster.replica_rules(clone).has_any() && !resource.notify;
            let only_starts = resource.next_role == Role::Unpromoted && !self.is_planned(leaf, Task::Stop);
            let has_promotion = || cluster.leaves(clone).into_iter().any(|other| self.is_planned(other, Task::Promote));
            if is_suitable && only_starts && has_promotion() && self.joins_older_replica(leaf, node) {
                let milestones = run.plan.with_key(clone, ActionKey::once(Task::Running));
                let milestones = milestones.iter().filter_map(|action| u32::try_from(action.index() + 1).ok()).collect();
                found.push(UnawaitedStart { primitive: resource.xml_id.clone(), node: cluster[node].name.clone(), milestones });
            }
        }
        found
    }

    fn is_planned(&self, leaf: ResourceId, task: Task) -> bool {
        self.run.plan.with_key(leaf, ActionKey::once(task)).iter().any(|&action| self.is_in_transition(action))
    }

    /// Whether another replica was up before the start of this one began. Otherwise it may be a cold start, in which the slowest replica
    /// can have the newest data.
    fn joins_older_replica(&self, starting: ResourceId, node: NodeId) -> bool {
        let (run, cluster) = (&self.run, &self.run.cluster);
        let entries = |leaf: ResourceId, node: NodeId| run.history_on(leaf, node).into_iter().flat_map(Entry::all_in);
        let Some(began) = entries(starting, node).find(Entry::is_pending).and_then(|entry| entry.changed_at()) else {
            return false;
        };
        let was_up = |entry: Entry<'_>| {
            entry.has_succeeded()
                && entry.reported_role() > Some(Role::Stopped)
                && entry.changed_at().is_some_and(|at| at < began)
        };
        let mut others = cluster.leaves(cluster.top_of(starting));
        others.retain(|&leaf| cluster[leaf].xml_id == cluster[starting].xml_id && !cluster[leaf].start_pending);
        others.into_iter().any(|leaf| cluster[leaf].active_on.iter().any(|&home| entries(leaf, home).any(was_up)))
    }
}

impl Plan {
    /// Leaves out a start that is under way, if the rest of its clone need not wait for it, and all that needs this very instance.
    /// Returns whether it has.
    pub fn go_on_without_start(&mut self, primitive: &str, node: &str) -> bool {
        let position = self.unawaited_starts.iter().position(|start| start.primitive == primitive && start.node == node);
        let Some(UnawaitedStart { milestones, .. }) = position.map(|position| self.unawaited_starts.remove(position)) else {
            return false;
        };
        let is_of_instance = |step: &PlanStep| step.primitive() == primitive && step.node() == Some(node);
        // The search for dependents ends at the milestones, which then wait only for the other instances.
        let mut inputs = Vec::new();
        for step in self.steps.iter_mut().filter(|step| milestones.contains(&step.id)) {
            inputs.push(std::mem::take(&mut step.inputs));
        }
        let left_out = self.with_dependents(is_of_instance);
        for (step, inputs) in self.steps.iter_mut().filter(|step| milestones.contains(&step.id)).zip(inputs) {
            step.inputs = inputs.into_iter().filter(|input| !left_out.contains(input)).collect();
        }
        self.steps.retain(|step| !left_out.contains(&step.id));
        true
    }
}
