//! Whether a node can be fenced, and requests to fence it (STATE section 11).

use crate::actions::ensure_fencing_action;
use crate::cib::NoQuorumPolicy;
use crate::model::{FenceReason, NodeId, NodeKind, NodeSet, Reason, SchedulerState};

/// Whether a node can be fenced (STATE-60).
///
/// A guest node is fenced by stopping its launcher, so the launcher's nodes must be online or can be fenced themselves. They
/// may be guest nodes, too, and wrong histories may form a circle.
#[must_use]
pub fn can_fence(run: &SchedulerState<'_>, node: NodeId) -> bool {
    let mut open = vec![node];
    let mut seen = NodeSet::default();
    while let Some(node) = open.pop() {
        if seen.contains(node) {
            continue;
        }
        seen.insert(node);
        match run.cluster.launcher_of(node).filter(|_| run[node].is_remote_kind()) {
            Some(launcher) => open.extend(run[launcher].active_on.iter().filter(|&&host| !run[host].online)),
            None if can_fence_by_device(run, node) => {}
            None => return false,
        }
    }
    true
}

fn can_fence_by_device(run: &SchedulerState<'_>, node: NodeId) -> bool {
    let options = &run.cluster.options;
    if !options.fencing_enabled || !run.cluster.has_fencing_device() {
        return false;
    }
    if run.cluster.has_quorum || options.no_quorum_policy == NoQuorumPolicy::Ignore {
        return true;
    }
    match run[node].kind {
        _ if !run[node].online => false,
        NodeKind::Member => true,
        NodeKind::Remote => options.fence_remote_without_quorum || are_all_hosts_online(run, node),
    }
}

/// Whether all nodes that may run a remote node's connection are online. If not, another partition may still use the remote
/// node (STATE-61).
fn are_all_hosts_online(run: &SchedulerState<'_>, node: NodeId) -> bool {
    run[node].connection.is_none_or(|connection| run.cluster.allowed[connection].iter().all(|(host, _)| run[host].online))
}

/// Requests fencing of a node (STATE-62).
pub fn request_fencing(run: &mut SchedulerState<'_>, node: NodeId, reason: FenceReason, priority_delay: bool) {
    if !run[node].is_remote_kind() {
        if !run[node].unclean {
            run[node].unclean = true;
            ensure_fencing_action(run, node, None, true, Some(Reason::Fence(reason)), priority_delay);
        }
        return;
    }
    if run.precautions.idle_remotes.contains(&run[node].name) {
        return;
    }
    if let Some(launcher) = run.cluster.launcher_of(node) {
        if run[launcher].managed && !run[launcher].failed {
            run[node].reset_needed = true;
            run[launcher].failed = true;
            run[launcher].must_stop = true;
        }
        return;
    }
    if let Some(connection) = run[node].connection.filter(|&connection| run[connection].removed_launched) {
        // The connection is left over from a guest node whose launcher was removed.
        run[connection].failed = true;
        run[connection].must_stop = true;
        return;
    }
    if run[node].connection.is_none_or(|connection| run[connection].managed) {
        run[node].reset_needed = true;
    }
    run[node].unclean = true;
    ensure_fencing_action(run, node, None, true, Some(Reason::Fence(reason)), false);
}
