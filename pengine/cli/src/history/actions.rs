//! `pengine history --actions`: each action with its result, and each coming and going of a node.

use std::path::Path;

use pengine::history::{Actions, LogEntry};
use pengine_controller::verdict::evidence_on;

use super::super::CommandError;
use super::super::answer::Format;
use super::super::evidence::{self, WithEvidence};
use super::super::output::print_note;
use super::super::socket::SocketArg;
use crate::time;

/// Shows some entries. `report` is where they come from, unless that is the running cluster. Returns the exit status.
pub(super) fn run(entries: Vec<LogEntry>, report: Option<&Path>, socket: &SocketArg, format: Format) -> Result<u8, CommandError> {
    if entries.is_empty() && format == Format::Text {
        print_note("no action is recorded; check any name and time range that you asked for");
    }
    let has_failure = entries.iter().any(|entry| entry.failure().is_some());
    let all = if has_failure { evidence::of_cluster_or_report(report, socket) } else { Vec::new() };
    let on = |entry: &LogEntry| evidence_on(entry.failure()?, &all);
    let actions = Actions::of(entries);
    let answer = WithEvidence { answer: &actions, evidence: actions.actions.iter().filter_map(on).collect() };
    format.write(&answer, |_| actions.to_text(time::text, &|entry| on(entry).into_iter().flat_map(evidence::lines).collect()))?;
    Ok(0)
}
