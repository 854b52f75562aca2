//! The most frequent history by far: a single probe, which found that the resource doesn't run. What it means is known without reading all
//! attributes of the entry.

use crate::cib::ElementRef;

/// Whether a history has only a successful probe that found nothing. The reader comes to the role `Stopped` and to no failure then, unless
/// the resource has a failure timeout.
pub fn is_quiet_probe(history: ElementRef<'_>) -> bool {
    let mut entries = history.children();
    let (Some(entry), None) = (entries.next(), entries.next()) else { return false };
    let has = |name, value| entry.attr(name) == Some(value);
    entry.name() == "lrm_rsc_op"
        && has("operation", "monitor")
        && has("rc-code", "7")
        && has("op-status", "0")
        && has("interval", "0")
        && entry.id().is_some_and(|id| !id.ends_with("_last_failure_0"))
}
