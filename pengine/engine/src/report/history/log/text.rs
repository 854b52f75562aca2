//! Shows entries of the action log as text.

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};

use super::entry::{Ending, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage};
use crate::report::document::FORMAT;
use crate::report::{exit_text, operation_name};

/// From how many seconds on it is worth telling how long a transition took.
const SLOW_S: i64 = 10;

/// The actions of a cluster, and the comings and goings of its nodes, the oldest first.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Actions {
    format: u32,
    /// The entries.
    pub actions: Vec<LogEntry>,
}

/// Returns the lines of evidence on an entry.
pub type Clues<'c> = &'c dyn Fn(&LogEntry) -> Vec<String>;

impl Actions {
    /// A list of these entries.
    #[must_use]
    pub fn of(actions: Vec<LogEntry>) -> Self {
        Self { format: FORMAT, actions }
    }

    /// A line for each entry.
    #[must_use]
    pub fn to_text(&self, time_text: impl Fn(i64) -> String, clues: Clues<'_>) -> String {
        let mut text = String::new();
        for entry in &self.actions {
            // Writing into a string can't fail.
            let _ = writeln!(text, "{}  {}", time_text(entry.time), entry.to_line());
            text.extend(clues(entry).iter().map(|clue| format!("    * {clue}\n")));
        }
        text
    }
}

impl LogEntry {
    /// What happened, in one line.
    #[must_use]
    pub fn to_line(&self) -> String {
        let node = &self.node;
        match &self.event {
            LogEvent::Planned { .. } => format!("{node} began a transition"),
            LogEvent::Ended { .. } => format!("{node} ended a transition"),
            LogEvent::Operation(operation) => operation_text(node, operation),
            LogEvent::Fencing(fencing) => fencing_text(node, fencing),
            LogEvent::Membership { change: Passage::Joined, .. } => format!("{node} came online"),
            LogEvent::Membership { change: Passage::Left, .. } => format!("{node} went offline"),
            LogEvent::Membership { change: Passage::Lost, coordinator } => {
                format!("{node} was lost: {coordinator} has no contact with its daemon")
            }
        }
    }
}

fn operation_text(node: &str, logged: &LoggedOperation) -> String {
    let is_probe = logged.operation == "monitor" && logged.interval_ms.is_none();
    let name = match &logged.notification {
        Some(about) => format!("{about} notification"),
        None if is_probe => "probe".to_owned(),
        None => operation_name(&logged.operation).to_owned(),
    };
    let details = match (logged.result, logged.exit_status) {
        (Ending::Done, Some(0 | 190)) if is_probe => " (it is running)".to_owned(),
        (Ending::Done, Some(8 | 191)) if is_probe => " (it is promoted)".to_owned(),
        (Ending::Done, Some(_)) if is_probe => " (it is not running)".to_owned(),
        (Ending::Failed, Some(status)) => {
            let reason = logged.reason.as_ref().map_or_else(String::new, |reason| format!(", \"{reason}\""));
            format!(" (exit status {status}: {}{reason})", exit_text(status).to_lowercase())
        }
        (Ending::TimedOut, _) => logged.reason.as_ref().map_or_else(String::new, |reason| format!(" ({reason})")),
        (Ending::Unknown, _) => format!(", because {node} was lost before it reported a result"),
        _ => String::new(),
    };
    format!("{name} of {} on {node}: {}{details}", logged.resource, ending_text(logged.result, logged.took_ms))
}

fn fencing_text(node: &str, fencing: &LoggedFencing) -> String {
    if fencing.confirmed {
        return format!("an administrator confirmed that {node} is off");
    }
    let name =
        if fencing.action == "on" { format!("unfencing of {node}") } else { format!("fencing ({}) of {node}", fencing.action) };
    let caller = fencing.caller.as_ref().map_or_else(String::new, |caller| format!(" by {caller}"));
    let reason = fencing.reason.as_ref().map_or_else(String::new, |reason| format!(" ({reason})"));
    format!("{name}{caller}: {}{reason}", ending_text(fencing.result, fencing.took_ms))
}

fn ending_text(ending: Ending, took_ms: Option<u64>) -> String {
    let (word, link) = match ending {
        Ending::Running => return "in progress".to_owned(),
        Ending::Unknown => return "outcome unknown".to_owned(),
        Ending::Done => ("done", "in"),
        Ending::Failed => ("failed", "after"),
        Ending::TimedOut => ("timed out", "after"),
        Ending::Cancelled => ("cancelled", "after"),
    };
    took_ms.map_or_else(|| word.to_owned(), |took_ms| format!("{word} {link} {}", duration_text(took_ms)))
}

fn duration_text(milliseconds: u64) -> String {
    match milliseconds {
        0..1000 => format!("{milliseconds} ms"),
        1000..10_000 => format!("{}.{} s", milliseconds / 1000, milliseconds % 1000 / 100),
        _ => format!("{} s", milliseconds / 1000),
    }
}

/// Where the time of a slow transition went.
pub(in crate::report::history) struct TimeSpent<'a> {
    seconds: i64,
    /// The calls of the operation that took longest on one node, with that node. Empty if most time went into fencing or waiting.
    pub longest: (Vec<&'a LoggedOperation>, &'a str),
}

fn sum_ms(calls: &[&LoggedOperation]) -> u64 {
    calls.iter().filter_map(|call| call.took_ms).fold(0, u64::saturating_add)
}

impl<'a> TimeSpent<'a> {
    /// `None` if the actions were quick.
    pub(in crate::report::history) fn of(actions: &'a [LogEntry]) -> Option<Self> {
        let seconds = actions.iter().map(LogEntry::end).max()?.saturating_sub(actions.iter().map(|action| action.time).min()?);
        let mut kinds: BTreeMap<(&str, &str), Vec<&LoggedOperation>> = BTreeMap::new();
        for (node, logged) in actions.iter().filter_map(|action| Some((&action.node, action.operation()?))) {
            kinds.entry((&logged.operation, node)).or_default().push(logged);
        }
        let matters = |calls: &[&LoggedOperation]| sum_ms(calls).saturating_mul(3) >= seconds.unsigned_abs().saturating_mul(1000);
        let longest = kinds.into_iter().map(|((_, node), calls)| (calls, node)).max_by_key(|(calls, _)| sum_ms(calls));
        (seconds >= SLOW_S).then(|| Self { seconds, longest: longest.filter(|(calls, _)| matters(calls)).unwrap_or_default() })
    }
}

impl fmt::Display for TimeSpent<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (calls, node) = &self.longest;
        write!(out, "It took {} s", self.seconds)?;
        match calls[..] {
            [] => Ok(()),
            [one] => write!(out, "; the {} of {} on {node} took {}", one.operation, one.resource, duration_text(sum_ms(calls))),
            [one, ..] => {
                let (count, operation) = (calls.len() as u64, &one.operation);
                write!(
                    out,
                    "; {count} {operation} operations on {node} took {} each, on average",
                    duration_text(sum_ms(calls) / count)
                )
            }
        }
    }
}

/// Names the first operation that a lost node has not finished.
pub(in crate::report::history) fn interruption(actions: &[LogEntry]) -> Option<String> {
    let mut calls = actions.iter().filter_map(|action| Some((&action.node, action.operation()?)));
    let (node, call) = calls.find(|(_, call)| call.result == Ending::Unknown && call.operation != "monitor")?;
    Some(format!("{node} was lost during the {} of {}", call.operation, call.resource))
}
