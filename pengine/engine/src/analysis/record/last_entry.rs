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
