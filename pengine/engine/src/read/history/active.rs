//! Records where resources are active (HIST-62).

use crate::cib::Score;
use crate::model::{Cause, MultipleActive, NodeId, ResourceId, Role, SchedulerState, add_score};
use crate::read::history::matching::record_instance_on_node;
use crate::read::history::reader::ban_everywhere;

/// A meta-attribute with nodes on which an instance is unmanaged. Only old inputs of our controller have it.
const HELD_ON: &str = "pengine-held-on";

/// Records that a resource is active on a node, for the resource and everything that contains it. `failed` means that an
/// operation failed there.
pub(super) fn add_active(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, failed: bool) {
    if run[id].active_on.contains(&node) {
        return;
    }
    run[id].active_on.push(node);
    if run[id].is_primitive() {
        run[node].running.push(id);
        record_instance_on_node(run, id, node);
        if !failed {
            add_priority(run, id, node);
        }
        if run[node].maintenance {
            run[id].managed = false;
            run[id].maintenance = true;
        } else if run.precautions.unmanage_on(&run[id].xml_id, &run[node].name)
            || run[id].meta(HELD_ON).is_some_and(|nodes| nodes.split(' ').any(|name| name == run[node].name))
        {
            run[id].managed = false;
        }
    }
    if !run[id].managed {
        add_score(run, id, Some(node), Score::INFINITY, Cause::Unmanaged);
        let mut next = run[id].parent;
        while let Some(ancestor) = next {
            run[ancestor].active_on.push(node);
            next = run[ancestor].parent;
        }
        return;
    }
    if run[id].is_primitive() && run.cluster.active_count(id) > 1 {
        limit_multiply_active(run, id);
    }
    if let Some(parent) = run[id].parent {
        add_active(run, parent, node, false);
    }
}

/// Adds a resource's priority to that of its node. On a guest node, it also counts for the nodes that the guest's launcher is
/// active on (STATE-67).
fn add_priority(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) {
    let resource = &run[id];
    if resource.priority == 0 {
        return;
    }
    let priority = resource.priority.saturating_add(i32::from(resource.role == Role::Promoted));
    let launcher = if run.cluster.is_guest(node) { run.cluster.launcher_of(node) } else { None };
    let hosts = launcher.map(|launcher| run[launcher].active_on.clone()).unwrap_or_default();
    for at in std::iter::once(node).chain(hosts) {
        run[at].priority = run[at].priority.saturating_add(priority);
    }
}

fn limit_multiply_active(run: &mut SchedulerState<'_>, id: ResourceId) {
    match run[id].multiple_active {
        MultipleActive::StopOnly => ban_everywhere(run, id, Cause::MultiplyActive),
        MultipleActive::Block => {
            block(run, id);
            let Some(parent) = run[id].parent else { return };
            let blocks_siblings = run[parent].is_group() || run[parent].is_bundle();
            if blocks_siblings && run[parent].multiple_active == MultipleActive::Block {
                for child in run[parent].children.clone() {
                    block(run, child);
                }
            }
        }
        MultipleActive::StopStart | MultipleActive::StopUnexpected => {}
    }
}

fn block(run: &mut SchedulerState<'_>, id: ResourceId) {
    run[id].managed = false;
    run[id].blocked = true;
}
