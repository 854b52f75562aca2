//! Lets one of two nodes wait, so that they don't fence each other at the same moment (STON-48).

use pengine::fencing::{FenceSetup, RACE_DELAY_MS};
use pengine_control::Happening;

use crate::core::attributes::newest_attribute;
use crate::core::calls::agents::permanent_attribute;
use crate::core::context::Context;
use crate::core::status_change::{is_down, node_state};

/// How long to wait before a fencing of the target begins, in milliseconds. The log says why.
pub(super) fn delay_ms(context: &mut Context, setup: &FenceSetup, target: &str) -> u64 {
    let Some(delay_ms) = delay_of_loser(context, setup, target) else { return 0 };
    let text = format!(
        "waiting {} seconds before fencing {target}: if only the network has failed, {target} fences this node first, and so one of \
         the two survives",
        delay_ms / 1000
    );
    context.publish(Happening::Warning { text });
    delay_ms
}

/// None unless the target may be fencing this node right now, and is the one that should survive.
pub(super) fn delay_of_loser(context: &Context, setup: &FenceSetup, target: &str) -> Option<u64> {
    let (Some(corosync), [own]) = (context.members.corosync(), &context.members.online().members[..]) else { return None };
    let both_may_fence = !corosync.has_exclusive_quorum || context.document.has_quorum_policy(&["ignore"]);
    // A node that corosync still reaches is on no other side, and one that is known to be down fences nobody.
    let may_fence_back = !own.name.eq_ignore_ascii_case(target)
        && node_state(context.document.cib(), target)
            .is_none_or(|state| !is_down(state) && state.id().is_none_or(|id| !corosync.members.contains(id)));
    if !both_may_fence || !may_fence_back {
        return None;
    }
    // The scheduler adds the delay for priorities only to its own fencings, and a request may come first on both sides.
    let by_default = || {
        let by_name = if setup.race(&own.name, target)?.winner == target { RACE_DELAY_MS } else { 0 };
        // Each side judges only by its own standby, so their delays differ even if they disagree about the other's.
        let by_standby = if is_in_standby(context, &own.name) { 2 * RACE_DELAY_MS } else { 0 };
        Some(by_name + by_standby).filter(|&delay_ms| delay_ms > 0)
    };
    setup.priority_delay_ms(target).or_else(by_default)
}

/// Whether the caller of a device is meant to lose a race with its target. Random delays don't tell, so the names decide then.
pub(super) fn is_second(context: &Context, setup: &FenceSetup, device: &str, caller: &str, target: &str) -> bool {
    if delay_of_loser(context, setup, target).is_some() {
        return true;
    }
    let delay = |caller, target| setup.as_called_by(device, caller, target).map(|used| used.delay);
    let (Some(own), Some(other)) = (delay(caller, target), delay(target, caller)) else { return false };
    let is_random = own.random_ms > 0 || other.random_ms > 0;
    own.fixed_ms > other.fixed_ms || own.fixed_ms == other.fixed_ms && is_random && target < caller
}

fn is_in_standby(context: &Context, node: &str) -> bool {
    let value =
        newest_attribute(context, node, "standby").or_else(|| permanent_attribute(context.document.cib(), node, "standby"));
    value.is_some_and(pengine::cib::is_true)
}
