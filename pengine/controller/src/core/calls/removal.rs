//! Refuses a removal whose resources would not stop, before anything is told to stop.

use crate::core::configurator::guard::may_write_anything;
use crate::core::configurator::removal::running_and_removed;
use crate::core::configurator::{ConfigurationChange, smallest_draft};
use crate::core::{Ask, Call, Core, Mode, Rehearsal};
use crate::rejection::Rejection;

/// Fails if a call removes primitives that would not stop. A busy cluster can't tell, and finds out by trying.
pub(super) fn rehearse(core: &Core, call: &Call) -> Result<(), Rejection> {
    let context = &core.context;
    if call.mode != Mode::Do || call.by.remote.is_some() || !context.situation.is_at_rest {
        return Ok(());
    }
    let change = match &call.what {
        Ask::Change(change) if may_write_anything(change) => ConfigurationChange::Command(change.clone()),
        Ask::Patch(patch) => ConfigurationChange::Patch { patch: patch.clone(), is_checked: true },
        _ => return Ok(()),
    };
    if can_stop_anything(core) {
        return Ok(());
    }
    // The change itself reports any other error.
    let draft = smallest_draft(context, &change, &[]);
    if !draft.is_ok_and(|draft| !running_and_removed(context, &draft).is_empty()) {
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
