//! Nodes that have to be fenced, and what the state of the cluster prevents.

use super::Remarks;
use crate::actions::can_fence;
use crate::analysis::reason::reason_text;
use crate::cib::NoQuorumPolicy;
use crate::model::{Action, FenceReason, MultipleActive, NodeKind, Reason, ResourceId, SchedulerState, Task};
use crate::place::node_criteria::reached_threshold;

/// Adds the nodes that have to be fenced because of their state or their histories (STATE-65).
pub(super) fn add(remarks: &mut Remarks, run: &SchedulerState<'_>) {
    for action in run.plan.graph.node_weights().filter(|action| action.task == Task::Fence) {
        let (Some(node), Some(Reason::Fence(reason))) = (action.node, &action.reason) else { continue };
        if matches!(reason, FenceReason::NodeUnclean | FenceReason::GuestUnclean) {
            continue;
        }
        let kind = if run[node].kind == NodeKind::Member { "Cluster" } else { "Remote" };
        let what = if can_fence(run, node) { "will be fenced" } else { "is unclean" };
        let why = reason_text(&run.cluster, &Reason::Fence(*reason));
        remarks.warn(format!("{kind} node {} {what}: {why}", run[node].name));
        if is_about_membership(*reason) {
            remarks.warn(format!("{} is unclean", run[node].name));
        }
    }
}

fn is_about_membership(reason: FenceReason) -> bool {
    use FenceReason::{
        FencingRequested, NoLongerMember, PeerBanned, PeerNotSeen, PendingTimeout, ProcessGone, UnexpectedlyDown, UnknownState,
    };
    matches!(
        reason,
        FencingRequested
            | NoLongerMember
            | PeerBanned
            | PeerNotSeen
            | PendingTimeout
            | ProcessGone
            | UnexpectedlyDown
            | UnknownState
    )
}

/// Adds what became known while the transition was planned.
pub(super) fn add_plan(remarks: &mut Remarks, run: &mut SchedulerState<'_>) {
    add_thresholds(remarks, run);
    for resource in run.cluster.all_resources() {
        add_multiply_active(remarks, run, resource);
    }
    for action in run.plan.graph.node_weights() {
        add_unrunnable(remarks, run, action);
    }
    add_fencing(remarks, run);
}

/// Resources that may not return to a node because they failed there too often (PLACE-52).
fn add_thresholds(remarks: &mut Remarks, run: &mut SchedulerState<'_>) {
    for node in run.cluster.node_order.clone() {
        if !run[node].attributes.names().any(|name| name.starts_with("fail-count-")) {
            continue;
        }
        for leaf in run.cluster.all_resources() {
            if !run[leaf].is_primitive() {
                continue;
            }
            let Some(failures) = reached_threshold(run, leaf, node) else { continue };
            let banned = if run[leaf].unique { leaf } else { run.cluster.top_of(leaf) };
            let threshold = run[leaf].migration_threshold.value();
            remarks.warn(format!(
                "{} cannot run on {} due to reaching migration threshold (clean up resource to allow again) | \
                 failures={failures} migration-threshold={threshold}",
                run[banned].id, run[node].name
            ));
        }
    }
}

/// Names a resource that is active on several nodes, unless it is migrating (ACT-50.5).
fn add_multiply_active(remarks: &mut Remarks, run: &SchedulerState<'_>, id: ResourceId) {
    let (resource, count) = (&run[id], run.cluster.active_count(id));
    if !resource.is_primitive() || count < 2 || resource.partial_migration.is_some() {
        return;
    }
    let policy = match resource.multiple_active {
        MultipleActive::StopStart | MultipleActive::StopUnexpected => "attempting recovery",
        MultipleActive::StopOnly => "shutting it down",
        MultipleActive::Block => "waiting for an administrator",
    };
    let class = run.cluster.definitions.get(resource.xml).attr("class").unwrap_or_default();
    remarks.error(format!("{class} resource {} might be active on {count} nodes ({policy})", resource.id));
}

/// Names an action on a node that can't be reached (ACT-11), or a stop that keeps a node from shutting down (GRAPH-16).
fn add_unrunnable(remarks: &mut Remarks, run: &SchedulerState<'_>, action: &Action) {
    let (Some(id), Some(at)) = (action.resource, action.node) else { return };
    let (resource, node) = (&run[id], &run[at]);
    let key = format!("{}_{}_{}", resource.id, run.cluster.tasks.name(action.key.task), action.key.interval);
    if !action.on_dc && !node.online && (!run.cluster.is_guest(at) || node.reset_needed) {
        remarks.warn(format!("{key} on {} is unrunnable (node is offline)", node.name));
    } else if !action.on_dc && node.pending && !action.pseudo {
        remarks.warn(format!("Action {key} on {} is unrunnable (node is pending)", node.name));
    }
    let may_act = run.cluster.has_quorum || run.cluster.options.no_quorum_policy == NoQuorumPolicy::Ignore;
    let is_stuck = action.task == Task::Stop && !action.optional && !action.runnable;
    if is_stuck && may_act && node.shutting_down && !resource.maintenance {
        let what = if node.unclean { "fence" } else { "shut down" };
        let why = if resource.managed { "blocked" } else { "unmanaged" };
        let failed = if resource.failed { " failed" } else { "" };
        remarks.error(format!("Cannot {what} {} because of {}: {why}{failed} ({key})", node.name, resource.id));
    }
}

/// Nodes that are fenced, and nodes that should be but can't (FENCE-25).
fn add_fencing(remarks: &mut Remarks, run: &SchedulerState<'_>) {
    let cluster = &run.cluster;
    let any_managed = cluster.all_resources().into_iter().any(|id| cluster[id].managed);
    if !any_managed {
        remarks.notice("No fencing will be done until there are resources to manage".to_owned());
    }
    let unclean = cluster.node_order.iter().filter(|&&node| cluster[node].unclean && !cluster.is_guest(node));
    let (fenced, others): (Vec<_>, Vec<_>) = unclean.partition(|&&node| any_managed && can_fence(run, node));
    fenced.into_iter().for_each(|&node| remarks.warn(format!("Scheduling node {} for fencing", cluster[node].name)));
    others.iter().for_each(|&&node| remarks.warn(format!("Node {} is unclean but cannot be fenced", cluster[node].name)));
    if others.is_empty() {
        return;
    }
    if !cluster.options.fencing_enabled {
        let remedy = "(configure, enable, and test fencing to correct this)";
        remarks.warn(format!("Resource functionality and data integrity cannot be guaranteed {remedy}"));
    } else if !cluster.has_quorum {
        let text = "Unclean nodes will not be fenced until quorum is attained or no-quorum-policy is set to ignore";
        remarks.notice(text.to_owned());
    }
}
