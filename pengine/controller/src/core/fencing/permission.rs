//! Checks whether people may request fencing of a node, or confirm that it is off.

use pengine::Snapshot;
use pengine_control::Refusal;

use crate::core::RemoteState;
use crate::core::context::Context;

/// Fails if a node is off or has left in order. Fencing would end nothing, and would hit the node when it comes back.
pub(in crate::core) fn may_be_fenced(context: &Context, node: &str) -> Result<(), Refusal> {
    if context.remote(node).is_some_and(RemoteState::is_guest) && super::fence_setup(context).is_unfenceable(node) {
        let reason = format!(
            "{node} is a guest or bundle node, and has no fence device. To reset it, restart its virtual machine's resource, or ban \
             its bundle from the container's host and then clear the ban"
        );
        return Err(Refusal::Invalid { reason });
    }
    match is_online_or_unclean(context, node) {
        (false, false) => {
            let reason = format!(
                "the cluster already treats {node} as off, for example after fencing or a graceful shutdown, so there is nothing to fence"
            );
            Err(Refusal::Invalid { reason })
        }
        _ => Ok(()),
    }
}

/// Fails if a node is online, so that it can't be off.
pub(in crate::core) fn may_confirm_off(context: &Context, node: &str) -> Result<(), Refusal> {
    if is_online_or_unclean(context, node).0 {
        let reason = format!("{node} is not off. It is an online member of the cluster");
        return Err(Refusal::Invalid { reason });
    }
    Ok(())
}

/// Whether a node is neither online nor known to be off.
pub(in crate::core) fn is_lost(context: &Context, node: &str) -> bool {
    is_online_or_unclean(context, node) == (false, true)
}

fn is_online_or_unclean(context: &Context, node: &str) -> (bool, bool) {
    let settings = context.engine_settings();
    let status = Snapshot::read(context.document.cib(), &settings).status();
    let found = status.nodes.iter().find(|at| at.name.eq_ignore_ascii_case(node));
    found.map_or((false, false), |at| (at.online, at.unclean))
}
