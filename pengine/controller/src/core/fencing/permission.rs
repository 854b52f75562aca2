//! Checks whether people may request fencing of a node, or confirm that it is off.

use pengine::Snapshot;

use crate::core::RemoteState;
use crate::core::context::Context;
use crate::rejection::Rejection;

/// Fails if a node is off or has left in order. Fencing would end nothing, and would hit the node when it comes back.
pub(in crate::core) fn may_be_fenced(context: &Context, node: &str) -> Result<(), Rejection> {
    if context.remote(node).is_some_and(RemoteState::is_guest) && super::fence_setup(context).is_unfenceable(node) {
        return Err(Rejection::UnfenceableGuest(node.to_owned()));
    }
    match is_online_or_unclean(context, node) {
        (false, false) => Err(Rejection::AlreadyOff(node.to_owned())),
        _ => Ok(()),
    }
}

/// Fails if a node is online, so that it can't be off.
pub(in crate::core) fn may_confirm_off(context: &Context, node: &str) -> Result<(), Rejection> {
    if is_online_or_unclean(context, node).0 {
        return Err(Rejection::NotOff(node.to_owned()));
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
