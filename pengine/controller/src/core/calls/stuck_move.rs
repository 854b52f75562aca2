//! Refuses a move that would stop healthy resources and then get stuck.

use std::collections::BTreeSet;

use pengine_control::{Change, ProblemKind, ResourceChange};

use crate::core::{Ask, Call, Checks, Core, Rehearsal, Terms};
use crate::rejection::Rejection;

/// Fails if a move would leave a resource down behind a blocked or unmanaged one. A busy cluster can't tell.
pub(super) fn rehearse(core: &Core, call: &Call) -> Result<(), Rejection> {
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
        Some(issue) => Err(Rejection::StuckMove(issue.subject().to_owned())),
        None => Ok(()),
    }
}
