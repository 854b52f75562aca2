//! Giving nodes to actions that were planned without one.

use crate::actions::claim_first_on;
use crate::model::{ActionId, ActionKey, Cluster, NodeId, ResourceId, Role, SchedulerState, Task};

/// Gives each action without node the node that its resource leaves or gets. A resource that is active somewhere counts as
/// started from here on (ACT-94 to ACT-96).
pub fn assign_nodes(run: &mut SchedulerState<'_>) {
    let mut leaves = Vec::new();
    run.cluster.top.iter().for_each(|&top| add_summary_leaves(&run.cluster, top, &mut leaves));
    for resource in leaves {
        assign_nodes_of(run, resource);
    }
}

/// Returns the primitives below a resource in the order of the transition summary: the inner resource of a bundle's replica
/// comes last (ACT-95).
#[must_use]
pub fn summary_leaves(cluster: &Cluster, id: ResourceId) -> Vec<ResourceId> {
    let mut leaves = Vec::new();
    add_summary_leaves(cluster, id, &mut leaves);
    leaves
}

fn add_summary_leaves(cluster: &Cluster, id: ResourceId, leaves: &mut Vec<ResourceId>) {
    if cluster[id].is_primitive() {
        return leaves.push(id);
    }
    let Some(bundle) = cluster[id].bundle() else {
        return cluster[id].children.iter().for_each(|&child| add_summary_leaves(cluster, child, leaves));
    };
    let parts = bundle.replicas.iter().flat_map(|at| [at.ip, at.container, at.connection, at.child]);
    parts.flatten().for_each(|part| add_summary_leaves(cluster, part, leaves));
}

fn assign_nodes_of(run: &mut SchedulerState<'_>, resource: ResourceId) {
    let next = run[resource].assigned;
    let current = run.cluster.current_node(resource).filter(|_| !run[resource].active_on.is_empty());
    if current.is_some() && run[resource].role == Role::Stopped {
        run[resource].role = Role::Started;
    }
    if current.is_none() && (run[resource].removed || next.is_none()) || !run[resource].managed {
        return;
    }
    let start = claim(run, resource, Task::Start, next);
    let is_startable = start.is_some_and(|start| run[start].runnable);
    let stop = claim(run, resource, Task::Stop, current.filter(|_| is_startable));
    for task in [Task::Promote, Task::Demote, Task::MigrateFrom] {
        claim(run, resource, task, next);
    }
    let stays = run[resource].role == run[resource].next_role && next.is_some();
    let stops = run[resource].next_role == Role::Stopped || start.is_some() && !is_startable;
    if !stays && stop.is_some() && stops {
        for node in run[resource].active_on.clone() {
            claim(run, resource, Task::Stop, Some(node));
        }
    }
}

fn claim(run: &mut SchedulerState<'_>, resource: ResourceId, task: Task, node: Option<NodeId>) -> Option<ActionId> {
    claim_first_on(run, resource, ActionKey::once(task), node)
}
