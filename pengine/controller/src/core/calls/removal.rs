//! Refuses a removal whose resources would not stop, before anything is told to stop.

use crate::core::configurator::guard::may_write_anything;
use crate::core::configurator::removal::running_and_removed;
use crate::core::configurator::{ConfigurationChange, draft};
use crate::core::{Ask, Call, Core, Mode, Rehearsal};
use crate::rejection::Rejection;

/// Fails if a call removes primitives that would not stop. A busy cluster can't tell, and finds out by trying.
pub(super) fn rehearse(core: &Core, call: &Call) -> Result<(), Rejection> {
    let context = &core.context;
    let Ask::Change(change) = &call.what else { return Ok(()) };
    if call.mode != Mode::Do
        || call.by.remote.is_some()
        || !context.situation.is_at_rest
        || !may_write_anything(change)
        || can_stop_anything(core)
    {
        return Ok(());
    }
    // The change itself reports any other error.
    let draft = draft(context, &ConfigurationChange::Command(change.clone()));
    if !draft.is_ok_and(|draft| !running_and_removed(context, &draft.cib).is_empty()) {
        return Ok(());
    }
    let mut rehearsal = Rehearsal::of(core).with_failing_fencing();
    let outcome = rehearsal.call(call.clone());
    if rehearsal.has_stuck_removal { outcome } else { Ok(()) }
}

/// Whether nothing could hold up a stop: all resources are managed, all nodes are there, and none waits to be fenced.
fn can_stop_anything(core: &Core) -> bool {
    let online = core.membership();
    let is_whole = online.quorum && core.configured_members().all(|node| online.has(&node.name));
    is_whole && core.is_settled() && core.executor.manages_all() && !core.fencer.has_failures()
}
