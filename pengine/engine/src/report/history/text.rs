//! Shows the history as text: a line for each transition.

use std::fmt::Write as _;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxBuildHasher;

use super::cause::{Author, Cause, NodeChange, counted_resource};
use super::decision::{Decision, Decisions, FollowedChange};
use super::entry::{History, HistoryEntry};
use super::log::{TimeSpent, interruption};
use super::outcome::Outcome;
use super::reason::{Bearing, Reason};
use crate::analysis::careful::REBALANCE;
use crate::analysis::explain::{Chain, Fact};
use crate::analysis::record::LAST_ENTRY;
use crate::crm_language::{ChangeKind, CommandChange};
use crate::report::document::{FailedAction, NodeVerb, PlannedAction, ResourceAction, Verb};
use crate::report::operation_name;
use crate::report::outcome::Tense;

/// How many names a line shows before it only counts them.
const SHOWN_NAMES: usize = 4;
const DONE: &str = " [done]";

impl History {
    /// A line for each transition: its input, the time in UTC, what changed, and why.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.to_text_with(time_text)
    }

    /// Does the same, with another format of times.
    #[must_use]
    pub fn to_text_with(&self, time_text: impl Fn(i64) -> String) -> String {
        Decisions::of(self.transitions.iter().map(Decision::of_entry).collect()).to_text(time_text)
    }
}

impl HistoryEntry {
    /// What changed and why, in one line.
    #[must_use]
    pub fn to_line(&self) -> String {
        Decision::of_entry(self).to_line()
    }
}

impl Decisions {
    /// A line for each decision, behind its input and its time.
    #[must_use]
    pub fn to_text(&self, time_text: impl Fn(i64) -> String) -> String {
        let width = self.input_width();
        self.transitions.iter().map(|decision| decision.row(width, &time_text, &decision.to_line())).collect()
    }

    /// The same, with the outcome and the evidence of each failure before its decisions.
    #[doc(hidden)]
    #[must_use]
    pub fn to_text_by_incident(&self, time_text: impl Fn(i64) -> String, clues: impl Fn(&[Decision]) -> Vec<String>) -> String {
        // In a split cluster, the decisions of two incidents alternate.
        let (width, mut text, mut told) = (self.input_width(), String::new(), std::collections::BTreeSet::new());
        for decisions in self.transitions.chunk_by(|one, next| one.incident == next.incident) {
            if let [first @ Decision { incident: Some(incident), .. }, ..] = decisions
                && (incident.is_failure || incident.ends_outage())
                && told.insert(&incident.input)
            {
                let sentences = incident.outcome.sentences(Tense::Past);
                if !sentences.is_empty() {
                    let label = if incident.is_failure { "Incident" } else { "Recovery" };
                    text += &first.row(width, &time_text, &format!("{label}: {}", sentences.join(" ")));
                    text.extend(clues(decisions).iter().map(|clue| format!("{:width$}    * {clue}\n", "")));
                }
            }
            text.extend(decisions.iter().map(|decision| decision.row(width, &time_text, &decision.to_line())));
        }
        text.extend(super::past::loop_at_end(&self.transitions).map(|found| found.text(&time_text) + "\n"));
        text
    }

    fn input_width(&self) -> usize {
        self.transitions.iter().map(|decision| decision.input.len()).max().unwrap_or_default()
    }
}

impl Decision {
    fn row(&self, width: usize, time_text: impl Fn(i64) -> String, text: &str) -> String {
        format!("{:>width$}  {}  {text}\n", self.input, time_text(self.time))
    }

    /// What was planned, what became of it, and why, in one line.
    #[must_use]
    pub fn to_line(&self) -> String {
        // A reason tells of the resources that were found running.
        let called_off = self.called_off.iter().filter(|followed| followed.outcome != Some(Outcome::FoundRunning));
        let shown: Vec<&FollowedChange> = self.changes.iter().chain(called_off).collect();
        let reasons: IndexSet<String, FxBuildHasher> = self.reasons.iter().map(Reason::text).collect();
        let reasons = listed(&Vec::from_iter(reasons), "; ");
        match (shown.is_empty(), self.has_other_changes) {
            (true, true) => format!("no new action. Event: {reasons}"),
            (true, false) => format!("no action. Event: {reasons}"),
            (false, _) => {
                let time = TimeSpent::of(&self.actions).map_or_else(String::new, |time| format!(". {time}"));
                let lost = interruption(&self.actions).map_or_else(String::new, |lost| format!(". Then {lost}"));
                format!("{}. Cause: {reasons}{time}{lost}", changes_text(&shown))
            }
        }
    }
}

impl Reason {
    pub(super) fn text(&self) -> String {
        match self {
            Self::Request(request) => format!("{} requested {}", author_text(&request.author), request.what),
            Self::Change { cause, chains, bearing } => {
                let text = if chains.is_empty() {
                    cause_text(cause)
                } else {
                    summary(chains, matches!(bearing, Bearing::Delayed { .. }))
                };
                match bearing {
                    Bearing::Recent => text,
                    Bearing::Aside => format!("meanwhile, {text}"),
                    Bearing::Delayed { input: Some(input) } => {
                        format!(
                            "{text} [the change first appears in input {input}, but the cluster could not act on it until now]"
                        )
                    }
                    Bearing::Delayed { input: None } => {
                        format!("{text} [the change is older, but the cluster could not act on it until now]")
                    }
                }
            }
            Self::Disconnected { node, .. } => format!("the connection to {node} was lost"),
            Self::Facts(chains) => summary(chains, true),
            Self::TicketActive(ticket) => format!("ticket {ticket} left standby"),
            Self::Date { id, holds: true } => format!("the time period in the rule of {id} has begun"),
            Self::Date { id, holds: false } => format!("the time period in the rule of {id} has ended"),
            Self::Fenced(node) => format!("{node} was fenced"),
            Self::Crash { node, is_back: false } => format!("the cluster waits for the daemon of {node}, which has exited"),
            Self::Crash { node, is_back: true } => format!("the daemon of {node} has restarted, and the cluster probes the node"),
            Self::Probed { nodes } => {
                format!("the cluster goes on after the restart of the daemon on {}", listed(nodes, ", "))
            }
            Self::Erased { resources, nodes, may_be_refresh } => {
                let resources = resources.as_ref().map_or_else(|| "all resources".to_owned(), |some| listed(some, ", "));
                erased_text(&resources, &listed(nodes, " and "))
                    + if *may_be_refresh { " (a refresh has this effect)" } else { "" }
            }
            Self::FoundRunning(resources) => {
                format!("the probes found {} running, so no start was needed", listed(resources, ", "))
            }
        }
    }

    #[cfg(feature = "serde")]
    fn kind(&self) -> &'static str {
        match self {
            Self::Request(_) => "request",
            Self::Change { cause: Cause::Continuation, .. } => "continuation",
            Self::Change { cause: Cause::Unknown | Cause::Beginning, .. } => "unknown",
            Self::Change { bearing: Bearing::Recent, .. } => "change",
            Self::Change { bearing: Bearing::Aside, .. } => "meanwhile",
            Self::Change { bearing: Bearing::Delayed { .. }, .. } => "change_in_maintenance",
            Self::Facts(_) => "facts",
            Self::Disconnected { .. } | Self::TicketActive(_) | Self::Date { .. } => "change",
            Self::Fenced(_) => "fenced",
            Self::Crash { .. } | Self::Probed { .. } => "daemon_crash",
            Self::Erased { .. } => "erased",
            Self::FoundRunning(_) => "found_running",
        }
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Reason {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        crate::report::document::ReasonNote { kind: self.kind(), text: self.text() }.serialize(serializer)
    }
}

/// The facts of some chains. A recent failure needs no date, because its line has one.
fn summary(chains: &[Chain], has_dates: bool) -> String {
    let mut chains = chains.to_vec();
    for chain in chains.iter_mut().filter(|_| !has_dates) {
        if let Fact::Failure { failure, .. } = &mut chain.fact {
            failure.at = None;
        }
    }
    listed(&Chain::summaries(&chains), "; ")
}

fn erased_text(resources: &str, nodes: &str) -> String {
    format!("the recorded state of {resources} on {nodes} was reset")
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

/// Changes of the same kind, place and outcome are named together.
fn changes_text(changes: &[&FollowedChange]) -> String {
    let mut outcomes = changes.iter().map(|followed| outcome_text(followed));
    // A shared mark at the end would let the earlier changes look as if they were done, unless they are.
    let common = outcomes.next().filter(|&first| first == DONE && outcomes.all(|other| other == first));
    let mut groups: IndexMap<(&str, String, &str), Vec<String>, FxBuildHasher> = IndexMap::default();
    for followed in changes {
        let (verb, name, place) = match &followed.change.action {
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
        groups.entry((verb, place, if common.is_some() { "" } else { outcome_text(followed) })).or_default().push(name);
    }
    let texts = groups.iter().map(|((verb, place, outcome), names)| format!("{verb} {}{place}{outcome}", listed(names, ", ")));
    format!("{}{}", listed(&texts.collect::<Vec<_>>(), "; "), common.unwrap_or_default())
}

fn outcome_text(FollowedChange { change, outcome }: &FollowedChange) -> &'static str {
    let is_possible = matches!(&change.action, PlannedAction::Resource(planned) if !planned.blocked);
    match outcome {
        Some(Outcome::Blocked) if is_possible => " [waited for confirm-off]",
        None | Some(Outcome::Blocked) => "",
        Some(Outcome::Done) => DONE,
        Some(Outcome::PartlyDone) => " [partly done]",
        Some(Outcome::Failed) => " [failed]",
        Some(Outcome::NotDone) => " [not done]",
        Some(Outcome::FoundRunning) => " [not done: found running]",
        Some(Outcome::InProgress) => " [in progress]",
        Some(Outcome::Unknown) => " [outcome unknown]",
    }
}

/// One change with the reason that the plan gives.
pub(super) fn single_change_text(followed: &FollowedChange) -> String {
    let reason = followed.change.reason().map_or_else(String::new, |reason| format!(" (reason: {})", reason.text));
    format!("{}{reason}", changes_text(&[followed]))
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
    let role = if planned.promotes_besides() { " as the primary" } else { "" };
    let remark = role.to_owned() + if planned.blocked { " (this action is blocked)" } else { "" };
    match (&planned.origin, &planned.destination) {
        (Some(from), Some(to)) if from != to => format!(" from {from} to {to}{remark}"),
        (Some(node), _) | (None, Some(node)) => format!(" on {node}{remark}"),
        (None, None) => remark,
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
            Some(resource) => erased_text(resource, node),
            None => format!("the earlier failure of {operation} on {node} was cleaned up or expired"),
        },
        Cause::Attribute { node, name, now, .. } if counted_resource(name).is_some() => {
            let failed = counted_resource(name).unwrap_or_default();
            match now {
                Some(count) if count == "1" => format!("{failed} has failed on {node}"),
                Some(count) => format!("{failed} has failed {count} times on {node}"),
                None => format!("the failures of {failed} on {node} were cleaned up or expired"),
            }
        }
        Cause::Attribute { name, now, .. } if name == REBALANCE => {
            if now.is_some() { "a rebalance was requested" } else { "the rebalance has ended" }.to_owned()
        }
        Cause::Attribute { node, name, before, now } => match (before, now) {
            (None, Some(now)) => format!("{node} got the attribute {name}={now}"),
            (Some(before), Some(now)) => {
                format!("attribute {name} of {node} changed from {before} to {now} since the previous input")
            }
            (_, None) => format!("{node} lost the attribute {name}"),
        },
        Cause::Continuation => "this continues the previous transition".to_owned(),
        Cause::Unknown => "unknown, because the saved inputs don't show it".to_owned(),
        Cause::Beginning => "unknown, because there is no earlier input to compare with".to_owned(),
    }
}

fn failure_text(failed: &FailedAction) -> String {
    let resource = crate::model::PrintedKey::parse(&failed.key).map_or(failed.key.as_str(), |key| key.resource);
    let result =
        if failed.execution_status == "Timed out" { "timed out".to_owned() } else { format!("failed: {}", failed.exit_text) };
    let reason = failed.exit_reason.as_ref().filter(|reason| !reason.is_empty());
    let reason = reason.map_or_else(String::new, |reason| format!(", \"{reason}\""));
    format!(
        "{} of {resource} on {} {result} (exit status {}{reason})",
        operation_name(&failed.operation),
        failed.node,
        failed.exit_status
    )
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
    let who = author.user.as_ref().map_or_else(|| "somebody".to_owned(), |user| format!("user {user}"));
    let parts = [("on", &author.node), ("with", &author.client)];
    let parts: Vec<String> = parts.into_iter().filter_map(|(word, value)| Some(format!("{word} {}", value.as_ref()?))).collect();
    if parts.is_empty() { who } else { format!("{who} ({})", parts.join(", ")) }
}

/// The words of a line in the configuration language. A quoted value is part of its word.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let is_gap = move |letter: char| {
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        letter.is_whitespace() && !is_quoted
    };
    line.split(is_gap).filter(|word| !word.is_empty())
}

/// A change of the configuration in a few words.
fn change_text(change: &CommandChange) -> String {
    let is_list = ["property", "rsc_defaults", "op_defaults"].iter().any(|kind| change.element.starts_with(kind));
    match change.kind {
        ChangeKind::Added if is_list => {
            let settings = change.added.iter().flat_map(|line| words(line)).filter(|word| word.contains('='));
            format!("added {} ({})", change.element, listed(&settings.map(str::to_owned).collect::<Vec<_>>(), " "))
        }
        ChangeKind::Added => format!("added {}", change.element),
        ChangeKind::Removed => format!("removed {}", change.element),
        ChangeKind::Changed => {
            let [old, new] = [&change.removed, &change.added].map(|lines| lines.join(" "));
            let missing = |these: &str, those: &str| -> Vec<String> {
                let those: Vec<&str> = words(those).collect();
                words(these).filter(|word| !those.contains(word)).map(str::to_owned).collect()
            };
            let (gone, come) = (missing(&old, &new), missing(&new, &old));
            let what = match (gone.is_empty(), come.is_empty()) {
                (false, false) => format!("from {} to {}", listed(&gone, " "), listed(&come, " ")),
                (true, false) => format!("now with {}", listed(&come, " ")),
                (false, true) => format!("without {}", listed(&gone, " ")),
                (true, true) if change.removed == change.added => "with another password".to_owned(),
                (true, true) => "in another order".to_owned(),
            };
            format!("changed {} ({what})", change.element)
        }
    }
}
