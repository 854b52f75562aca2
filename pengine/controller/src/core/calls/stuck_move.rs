//! Refuses a move that would stop healthy resources and then get stuck.

use std::collections::BTreeSet;

use pengine_control::{Change, ProblemKind, Refusal, ResourceChange};

use crate::core::{Ask, Call, Checks, Core, Rehearsal, Terms};

/// Fails if a move would leave a resource down behind a blocked or unmanaged one. A busy cluster can't tell.
pub(super) fn rehearse(core: &Core, call: &Call) -> Result<(), Refusal> {
    let is_move = match &call.what {
        Ask::Move(wish) => !wish.is_ban,
        Ask::Change(change) => matches!(change, Change::Resource { change: ResourceChange::Move { .. }, .. }),
        _ => false,
    };
    if !is_move || call.terms.checks != Checks::All || !core.is_settled() || core.executor.manages_all() {
        return Ok(());
    }
    let mut rehearsal = Rehearsal::of(core);
    let ran: BTreeSet<String> = rehearsal.running().into_iter().map(str::to_owned).collect();
    // The move itself reports any other error.
    if rehearsal.call(Call { terms: Terms { checks: Checks::Validity, ..call.terms.clone() }, ..call.clone() }).is_err() {
        return Ok(());
    }
    let (verdict, running) = (rehearsal.core.overview().verdict(), rehearsal.running());
    let mut blocked = verdict.problems().filter(|issue| issue.what.category() == ProblemKind::BlockedResource);
    match blocked.find(|issue| ran.contains(issue.subject()) && !running.contains(issue.subject())) {
        Some(issue) => Err(Refusal::Invalid {
            reason: format!(
                "nothing was changed, because the move would stop {0}, and {0} could not start again while it, or a resource that it depends on, is blocked or unmanaged. 'pengine status' shows such resources. On the command line, --force makes the move anyway",
                issue.subject()
            ),
        }),
        None => Ok(()),
    }
}
