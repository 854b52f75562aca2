//! `pengine history --actions`: each action with its result, and each coming and going of a node.

use std::path::Path;

use pengine::history::{Actions, LogEntry};
use pengine_control::Evidence;
use pengine_controller::verdict::evidence_on;

use super::super::answer::{Format, write};
use super::super::live::evidence;
use super::super::output::print_note;
use super::super::socket::SocketArg;
use super::super::{CommandError, status};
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
    write(match format {
        Format::Text => actions.to_text(time::text, &|entry| on(entry).into_iter().flat_map(evidence::lines).collect()),
        Format::Json => {
            let found: Vec<&Evidence> = actions.actions.iter().filter_map(on).collect();
            let text = actions.to_json().and_then(|text| evidence::insert_in_json(&text, &found));
            text.map_err(|error| CommandError::new(status::SOFTWARE, error))?
        }
    })?;
    Ok(0)
}
