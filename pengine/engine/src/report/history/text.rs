//! Shows the history as text: a line for each transition.

use std::fmt::Write as _;

use super::Requested;
use super::cause::{Author, Cause, NodeChange};
use super::entry::{History, HistoryEntry};
use super::moment::PlannedChange;
use crate::analysis::record::LAST_ENTRY;
use crate::crm_language::{ChangeKind, CommandChange};
use crate::report::document::{FailedAction, NodeVerb, PlannedAction, ReasonNote, ResourceAction, Verb};

/// How the names of attributes begin that count failures.
const FAIL_COUNT: &str = "fail-count-";

/// How many names a line shows before it only counts them.
const SHOWN_NAMES: usize = 4;

impl History {
    /// A line for each transition: its input, the time in UTC, what changed, and why.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.to_text_with(time_text)
    }

    /// Does the same, with another format of times.
    #[must_use]
    pub fn to_text_with(&self, time_text: impl Fn(i64) -> String) -> String {
        self.to_text_with_requests(time_text, |_| None)
    }

    /// The same, with what users had asked for. `request_of` gets the name of an input.
    #[must_use]
    pub fn to_text_with_requests<'r>(
        &self,
        time_text: impl Fn(i64) -> String,
        request_of: impl Fn(&str) -> Option<&'r Requested>,
    ) -> String {
        let width = self.transitions.iter().map(|entry| entry.input.len()).max().unwrap_or_default();
        let mut text = String::new();
        for entry in &self.transitions {
            // Writing into a string can't fail.
            let _ = writeln!(
                text,
                "{:>width$}  {}  {}",
                entry.input,
                time_text(entry.time),
                entry.to_line_with(request_of(&entry.input))
            );
        }
        text
    }
}

impl HistoryEntry {
    /// What changed and why, in one line.
    #[must_use]
    pub fn to_line(&self) -> String {
        self.to_line_with(None)
    }

    /// The same, with what a user had just asked for.
    #[must_use]
    pub fn to_line_with(&self, request: Option<&Requested>) -> String {
        let request = request.filter(|_| !self.causes.iter().any(|cause| matches!(cause, Cause::Configuration { .. })));
        let is_vague =
            |cause: &Cause| request.is_some() && matches!(cause, Cause::Unknown | Cause::Beginning | Cause::Continuation);
        let important = self.causes.iter().filter(|cause| !is_minor(cause) && !is_vague(cause));
        let request_text = request.map(|request| format!("{} requested {}", author_text(&request.author), request.what));
        let mut reasons: Vec<String> = request_text.into_iter().chain(important.map(cause_text)).collect();
        if request.is_none() && matches!(self.causes[..], [Cause::Unknown]) {
            // The plan itself may say more.
            reasons = self.changes.iter().filter_map(plan_reason).map(|reason| reason.text.clone()).collect();
            reasons.dedup();
        }
        if reasons.is_empty() {
            reasons = self.causes.iter().map(cause_text).collect();
        }
        let changes = if self.changes.is_empty() { "no action".to_owned() } else { changes_text(&self.changes) };
        format!("{changes}: {}", listed(&reasons, "; "))
    }
}

/// A cause that matters only if there is no other.
fn is_minor(cause: &Cause) -> bool {
    match cause {
        Cause::Forgotten { operation, .. } => !operation.ends_with(LAST_ENTRY),
        other => matches!(other, Cause::Attribute { .. }),
    }
}

/// Formats a time in UTC.
pub(super) fn time_text(seconds: i64) -> String {
    match jiff::Timestamp::from_second(seconds) {
        Ok(time) => time.strftime("%Y-%m-%d %H:%M:%SZ").to_string(),
        Err(_) => seconds.to_string(),
    }
}

/// Joins texts. Says how many there are instead of the last ones if there are many.
fn listed(texts: &[String], separator: &str) -> String {
    let shown = if texts.len() > SHOWN_NAMES + 1 { SHOWN_NAMES } else { texts.len() };
    let mut text = texts[..shown].join(separator);
    if shown < texts.len() {
        let _ = write!(text, " and {} more", texts.len() - shown);
    }
    text
}

/// Changes of the same kind and place are named together.
fn changes_text(changes: &[PlannedChange]) -> String {
    let mut groups: Vec<(String, String, Vec<String>)> = Vec::new();
    for change in changes {
        let (verb, name, place) = match &change.action {
            PlannedAction::Node(planned) => {
                let verb = match planned.action {
                    NodeVerb::Fence => "fence",
                    NodeVerb::Shutdown => "shut down",
                };
                let how = planned.fencing.as_ref().map_or_else(String::new, |how| format!(" ({how})"));
                (verb, planned.node.clone(), how)
            }
            PlannedAction::Resource(planned) => (verb_text(planned.action), planned.resource.clone(), place_text(planned)),
        };
        match groups.iter_mut().find(|(known, at, _)| known == verb && *at == place) {
            Some((.., names)) => names.push(name),
            None => groups.push((verb.to_owned(), place, vec![name])),
        }
    }
    let texts: Vec<String> = groups.iter().map(|(verb, place, names)| format!("{verb} {}{place}", listed(names, ", "))).collect();
    listed(&texts, "; ")
}

/// The reason that the plan gives for a change.
fn plan_reason(change: &PlannedChange) -> Option<&ReasonNote> {
    match &change.action {
        PlannedAction::Node(planned) => Some(&planned.reason),
        PlannedAction::Resource(planned) => planned.reason.as_ref(),
    }
}

/// One change with the reason that the plan gives.
pub(super) fn single_change_text(change: &PlannedChange) -> String {
    let reason = plan_reason(change).map_or_else(String::new, |reason| format!(", due to {}", reason.text));
    format!("{}{reason}", changes_text(std::slice::from_ref(change)))
}

fn verb_text(verb: Verb) -> &'static str {
    match verb {
        Verb::Migrate => "migrate",
        Verb::Reload => "reload",
        Verb::RePromote => "promote again",
        Verb::Stop => "stop",
        Verb::Recover => "recover",
        Verb::Move => "move",
        Verb::Restart => "restart",
        Verb::Demote => "demote",
        Verb::Promote => "promote",
        Verb::Start => "start",
    }
}

fn place_text(planned: &ResourceAction) -> String {
    let blocked = if planned.blocked { ", which is blocked" } else { "" };
    match (&planned.origin, &planned.destination) {
        (Some(from), Some(to)) if from != to => format!(" from {from} to {to}{blocked}"),
        (Some(node), _) | (None, Some(node)) => format!(" on {node}{blocked}"),
        (None, None) => blocked.to_owned(),
    }
}

/// A cause in words.
pub(super) fn cause_text(cause: &Cause) -> String {
    match cause {
        Cause::Failure { operation } => failure_text(operation),
        Cause::Node { node, change } => format!("{node} {}", node_change_text(*change)),
        Cause::Quorum { has_quorum: true } => "the cluster has quorum again".to_owned(),
        Cause::Quorum { has_quorum: false } => "the cluster lost quorum".to_owned(),
        Cause::Ticket { ticket, granted: true } => format!("ticket {ticket} was granted"),
        Cause::Ticket { ticket, granted: false } => format!("ticket {ticket} was revoked"),
        Cause::Configuration { author, changes } => {
            let texts: Vec<String> = changes.iter().map(change_text).collect();
            format!("{} {}", author_text(author), listed(&texts, ", "))
        }
        Cause::Forgotten { operation, node } => match operation.strip_suffix(LAST_ENTRY) {
            Some(resource) => format!("the history of {resource} on {node} was dropped, as by a refresh"),
            None => format!("the failure of {operation} on {node} was cleaned up or expired"),
        },
        Cause::Attribute { node, name, now, .. } if name.starts_with(FAIL_COUNT) => {
            let failed = name[FAIL_COUNT.len()..].split('#').next().unwrap_or_default();
            match now {
                Some(count) if count == "1" => format!("{failed} has failed on {node}"),
                Some(count) => format!("{failed} has failed {count} times on {node}"),
                None => format!("the failures of {failed} on {node} were cleaned up or expired"),
            }
        }
        Cause::Attribute { node, name, before, now } => match (before, now) {
            (None, Some(now)) => format!("{node} got the attribute {name}={now}"),
            (Some(before), Some(now)) => format!("attribute {name} of {node} changed from {before} to {now}"),
            (_, None) => format!("{node} lost the attribute {name}"),
        },
        Cause::Continuation => "continues the transition before".to_owned(),
        Cause::Unknown => "the inputs don't show the cause".to_owned(),
        Cause::Beginning => "the input before it is not saved, so the cause is unknown".to_owned(),
    }
}

fn failure_text(failed: &FailedAction) -> String {
    let resource = crate::model::PrintedKey::parse(&failed.key).map_or(failed.key.as_str(), |key| key.resource);
    let result =
        if failed.execution_status == "Timed out" { "timed out".to_owned() } else { format!("failed: {}", failed.exit_text) };
    let reason = failed.exit_reason.as_ref().filter(|reason| !reason.is_empty());
    let reason = reason.map_or_else(String::new, |reason| format!(", \"{reason}\""));
    format!("{} of {resource} on {} {result} (exit status {}{reason})", failed.operation, failed.node, failed.exit_status)
}

fn node_change_text(change: NodeChange) -> &'static str {
    match change {
        NodeChange::Joined => "came online",
        NodeChange::Left => "went offline",
        NodeChange::Lost => "was lost",
        NodeChange::ShuttingDown => "is shutting down",
        NodeChange::Standby => "went into standby",
        NodeChange::Active => "left standby",
        NodeChange::Maintenance => "went into maintenance",
        NodeChange::Managed => "left maintenance",
    }
}

fn author_text(author: &Author) -> String {
    let who = author.user.as_deref().unwrap_or("somebody");
    let part = |word: &str, value: &Option<String>| value.as_ref().map_or_else(String::new, |value| format!(" {word} {value}"));
    format!("{who}{}{}", part("on", &author.node), part("with", &author.client))
}

/// A change of the configuration in a few words.
fn change_text(change: &CommandChange) -> String {
    match change.kind {
        ChangeKind::Added => format!("added {}", change.element),
        ChangeKind::Removed => format!("removed {}", change.element),
        ChangeKind::Changed => {
            let [old, new] = [&change.removed, &change.added].map(|lines| lines.join(" "));
            let missing = |these: &str, those: &str| -> Vec<String> {
                let those: Vec<&str> = those.split_whitespace().collect();
                these.split_whitespace().filter(|word| !those.contains(word)).map(str::to_owned).collect()
            };
            let (gone, come) = (missing(&old, &new), missing(&new, &old));
            let what = match (gone.is_empty(), come.is_empty()) {
                (false, false) => format!("{} instead of {}", listed(&come, " "), listed(&gone, " ")),
                (true, false) => format!("now with {}", listed(&come, " ")),
                (false, true) => format!("without {}", listed(&gone, " ")),
                (true, true) => "in another order".to_owned(),
            };
            format!("changed {} ({what})", change.element)
        }
    }
}
