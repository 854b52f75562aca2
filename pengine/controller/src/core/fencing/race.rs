//! Lets one of two nodes wait, so that they don't fence each other at the same moment (STON-48).

use pengine::fencing::{FenceSetup, RACE_DELAY_MS};
use pengine_control::Happening;

use crate::core::context::Context;
use crate::core::status_change::{is_down, node_state};

/// How long to wait before a fencing of the target begins, in milliseconds. The log says why.
pub(super) fn delay_ms(context: &mut Context, setup: &FenceSetup, target: &str) -> u64 {
    if !must_wait(context, setup, target) {
        return 0;
    }
    let text = format!(
        "waiting {} seconds before fencing {target}: if only the network has failed, {target} fences this node first, and so one of \
         the two survives",
        RACE_DELAY_MS / 1000
    );
    context.publish(Happening::Warning { text });
    RACE_DELAY_MS
}

fn must_wait(context: &Context, setup: &FenceSetup, target: &str) -> bool {
    let (Some(corosync), [own]) = (context.members.corosync(), &context.members.online().members[..]) else { return false };
    let both_may_fence = !corosync.has_exclusive_quorum || context.document.has_quorum_policy(&["ignore"]);
    // A node that corosync still reaches is on no other side, and one that is known to be down fences nobody.
    let may_fence_back = !own.name.eq_ignore_ascii_case(target)
        && node_state(context.document.cib(), target)
            .is_none_or(|state| !is_down(state) && state.id().is_none_or(|id| !corosync.members.contains(id)));
    both_may_fence && may_fence_back && setup.race(&own.name, target).is_some_and(|race| race.winner == target)
}
