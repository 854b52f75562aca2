//! The entry with the last result in a history. Recurring operations have entries of their own.

use crate::cib::ElementRef;

/// How the id of that entry ends.
pub(crate) const LAST_ENTRY: &str = "_last_0";

/// The entry with the last result in a history.
#[must_use]
pub fn last_entry(history: ElementRef<'_>) -> Option<ElementRef<'_>> {
    history.children().find(|entry| entry.id().is_some_and(|id| id.ends_with(LAST_ENTRY)))
}

/// Whether the last result in a history is that of a failed stop.
#[must_use]
pub fn has_failed_stop(history: ElementRef<'_>) -> bool {
    last_entry(history).is_some_and(|last| last.attr("operation") == Some("stop") && last.attr("rc-code") != Some("0"))
}

/// Whether a history has a failure that the scheduler takes for over only because a start or promotion is the last result.
#[must_use]
pub fn has_healed_failure(history: ElementRef<'_>) -> bool {
    let call = |entry: ElementRef<'_>| entry.attr("call-id")?.parse::<i64>().ok();
    let failure_id = history.id().map(super::last_failure_entry);
    let failure = history.children().find(|entry| entry.id() == failure_id.as_deref()).and_then(call);
    let is_recovery =
        |last: &ElementRef<'_>| matches!(last.attr("operation"), Some("start" | "promote")) && last.attr("rc-code") == Some("0");
    failure.zip(last_entry(history).filter(is_recovery).and_then(call)).is_some_and(|(failure, recovery)| failure < recovery)
}
