//! Counts of the actions in a group, clone or bundle. They are kept up to date, because they are needed for every relation with
//! one of its parts: counting all parts each time would take quadratic time.

use crate::actions::actions_with_task;
use crate::model::{
    ActionCount, ActionFlags, InstancesByNode, NodeId, PairingPhase, PartFlags, ResourceId, SchedulerState, Task, TaskCounts,
};
use crate::plan::ordering::flags::parts;
use std::sync::Arc;

/// Returns the node that all parts are assigned to.
pub(super) fn single_node(run: &mut SchedulerState<'_>, collective: ResourceId) -> Option<NodeId> {
    let cluster = &run.cluster;
    *run.collective_counts.nodes.entry(collective).or_insert_with(|| cluster.single_assigned_node(collective))
}

/// Returns the instance of a clone or bundle that a resource is paired with (INST-62).
pub(super) fn partner(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    collective: ResourceId,
    phase: PairingPhase,
) -> Option<ResourceId> {
    let known = run.collective_counts.partners.get(&(collective, phase)).cloned();
    let partners = known.unwrap_or_else(|| {
        let partners = Arc::new(InstancesByNode::new(run, collective, phase));
        run.collective_counts.partners.insert((collective, phase), Arc::clone(&partners));
        partners
    });
    partners.of(run, resource)
}

/// Counts the parts' actions with a task, on a node if one is given. Returns nothing if a part is not a primitive.
pub(super) fn count(
    run: &mut SchedulerState<'_>,
    collective: ResourceId,
    task: Task,
    node: Option<NodeId>,
) -> Option<ActionCount> {
    if let Some(known) = run.collective_counts.by_collective.get(&collective)
        && known.stale.is_empty()
        && let Some((_, counts)) = known.by_task.iter().find(|&&(known, _)| known == task)
    {
        return Some(counts.counts.get(&node).copied().unwrap_or_default());
    }
    let mut counts = run.collective_counts.by_collective.remove(&collective).unwrap_or_default();
    let stale = std::mem::take(&mut counts.stale);
    for (task, task_counts) in &mut counts.by_task {
        for &part in &stale {
            if task_counts.flags_by_part.contains_key(&part) {
                task_counts.replace(part, flags_of_part(run, part, *task));
            }
        }
    }
    let known = counts.by_task.iter().position(|&(known, _)| known == task);
    let index = known.or_else(|| {
        counts.by_task.push((task, count_parts(run, collective, task)?));
        Some(counts.by_task.len() - 1)
    });
    let count = index.map(|index| counts.by_task[index].1.counts.get(&node).copied().unwrap_or_default());
    run.collective_counts.by_collective.insert(collective, counts);
    count
}

fn count_parts(run: &SchedulerState<'_>, collective: ResourceId, task: Task) -> Option<TaskCounts> {
    let parts = parts(run, collective, task);
    let mut task_counts = TaskCounts::default();
    task_counts.flags_by_part.reserve(parts.len());
    task_counts.counts.reserve(parts.len().min(run.cluster.nodes.len()) + 1);
    for part in parts {
        if !run[part].is_primitive() {
            return None;
        }
        task_counts.replace(part, flags_of_part(run, part, task));
    }
    Some(task_counts)
}

fn flags_of_part(run: &SchedulerState<'_>, part: ResourceId, task: Task) -> PartFlags {
    let mut flags_by_node = PartFlags::new();
    for id in actions_with_task(run, part, task).iter().rev().copied().filter(|&id| run[id].task == task) {
        let flags = ActionFlags::own(run, id);
        for place in [None, run[id].node] {
            if flags_by_node.iter().all(|&(known, _)| known != place) {
                flags_by_node.push((place, flags));
            }
        }
    }
    flags_by_node
}
