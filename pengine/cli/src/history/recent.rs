//! The saved inputs that an explanation looks back on.

use pengine::history::{ActionLog, Ending, LogEntry, LogEvent, Passage};
use pengine_host::pacemaker::Report;

use super::super::input::Source;
use super::super::output::{print_note, print_warning};
use super::super::socket::SocketArg;
use super::inputs::{file_time, with_logs};

/// How far an explanation looks back in a running cluster, in seconds and in inputs. It plans for each of them again.
const LONGEST: i64 = 30 * 86_400;
const MOST: usize = 60;

/// All inputs of a report, or those of a running cluster around the last time that a node was fenced or one of some primitives was
/// stopped. They only add to an answer, so a problem with them is no error. There are none for primitives that nothing has disturbed.
pub(crate) fn recent_inputs(source: &Source, now: i64, node: Option<&str>, primitives: &[&str]) -> Option<Report> {
    let Source::RunningCluster { socket } = source else {
        let read = Report::read(source.report()?);
        return read
            .inspect_err(|error| print_warning(format_args!("the saved inputs in {} can't be read: {error}", source.name())))
            .ok();
    };
    let found = with_logs(&SocketArg::of(socket.clone()), Some(now.saturating_sub(LONGEST)), None);
    let mut report =
        found.inspect_err(|error| print_note(format_args!("earlier events are left out: {}", error.message))).ok()?;
    let entries = Vec::from_iter(report.action_logs.iter().flat_map(|(_, text)| ActionLog::parse(text)));
    if node.is_none() && are_undisturbed(primitives, &entries) {
        return None;
    }
    let names = Vec::from_iter(primitives.iter().copied().chain(node));
    let events = entries.iter().filter(|entry| match &entry.event {
        LogEvent::Fencing(fencing) => fencing.action != "on" && names.contains(&&*entry.node),
        LogEvent::Operation(call) => {
            matches!(&*call.operation, "stop" | "demote") && names.contains(&pengine::base_name(&call.resource))
        }
        _ => false,
    });
    // Without an action log, the newest inputs have to do.
    let focus = events.map(|entry| entry.time).max().unwrap_or(now);
    report.inputs.sort_by_key(|input| file_time(input).map_or(0, |time| time.abs_diff(focus)));
    report.inputs.truncate(MOST);
    Some(report)
}

/// Whether the log has the whole life of some primitives, from a probe to a start, and nothing in it that may have interrupted them.
fn are_undisturbed(primitives: &[&str], entries: &[LogEntry]) -> bool {
    let (mut is_probed, mut is_started) = (false, false);
    for entry in entries {
        match &entry.event {
            LogEvent::Fencing(_) | LogEvent::Membership { change: Passage::Lost, .. } => return false,
            LogEvent::Operation(call) if primitives.contains(&pengine::base_name(&call.resource)) => {
                // A call has a line for its beginning, too.
                let is_well = matches!(call.result, Ending::Done | Ending::Running);
                if !is_well || !matches!(&*call.operation, "monitor" | "start" | "promote" | "notify") {
                    return false;
                }
                is_probed |= call.operation == "monitor" && call.interval_ms.is_none();
                is_started |= call.operation == "start";
            }
            _ => {}
        }
    }
    is_probed && is_started
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_undisturbed(calls: &[(&str, &str, &str)]) -> bool {
        let line = |(resource, operation, result): &(&str, &str, &str)| {
            format!(
                r#"{{"time":1,"node":"a","event":"operation","resource":"{resource}","operation":"{operation}","result":"{result}"}}"#
            )
        };
        are_undisturbed(&["web"], &Vec::from_iter(ActionLog::parse(&Vec::from_iter(calls.iter().map(line)).join("\n"))))
    }

    #[test]
    fn only_a_whole_life_without_a_stop_or_a_failure_is_undisturbed() {
        let life = [("web", "monitor", "done"), ("web", "start", "running"), ("web", "start", "done"), ("db", "stop", "done")];
        assert!(is_undisturbed(&life));
        assert!(!is_undisturbed(&life[1..]), "the log may have lost a stop before the start");
        for disturbance in [("web", "stop", "running"), ("web:1", "monitor", "failed")] {
            assert!(!is_undisturbed(&[&life[..], &[disturbance]].concat()));
        }
    }
}
