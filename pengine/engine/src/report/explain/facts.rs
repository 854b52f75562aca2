//! The texts for failures, settings, constraints and other obstacles.

use super::words::{condition_text, contribution_text, precaution_text, source_text};
use crate::agent::DRBD_CONSTRAINT;
use crate::analysis::explain::{
    AttributeTest, FailureNote, LocationNote, NodeCondition, Obstacle, PromotionNote, SettingNote, SettingPlace,
};
use crate::cib::edit::MoveKind;
use crate::cib::{Score, TimeZone};
use crate::report::exit_text::{execution_text, exit_text, operation_name};

/// What counts for an instance whose agent has set no promotion score.
const NO_PROMOTION_SCORE: i64 = -1;
/// How many resources the text names that use the capacity of a node.
const SHOWN_USERS: usize = 3;

pub(super) fn setting_text(setting: Option<&SettingNote>) -> String {
    let Some(SettingNote { name, value, place }) = setting else { return String::new() };
    let place = match place {
        SettingPlace::Resource { id } => format!(" is set on {id}"),
        SettingPlace::Constraint { id } => format!(" in the constraint {id}"),
        SettingPlace::Template { id } => format!(" in the template {id}"),
        SettingPlace::Defaults => " in rsc_defaults, which applies to all resources".to_owned(),
        SettingPlace::Operation { name } => format!(" for its {name} operation"),
        SettingPlace::OperationDefaults => " in op_defaults".to_owned(),
        SettingPlace::Options => ", a cluster option".to_owned(),
        SettingPlace::Default => ", the default".to_owned(),
    };
    format!(" ({name}={value}{place})")
}

impl TimeZone {
    /// A time as `status` shows it. Without a known zone, the text says that it is in UTC.
    #[doc(hidden)]
    #[must_use]
    pub fn time_text(zone: Option<&Self>, seconds: i64) -> String {
        zone.map_or_else(|| Self::default().format(seconds, "%F %T UTC"), |zone| zone.format(seconds, "%F %T"))
    }
}

impl FailureNote {
    fn time_text(&self, seconds: i64) -> String {
        TimeZone::time_text(self.zone.as_ref(), seconds)
    }

    pub(super) fn expiry_text(&self) -> Option<String> {
        self.expires.map(|time| self.time_text(time))
    }
}

/// Says how an operation ended. Without its resource and node, it is "its" operation.
pub(super) fn failure_clause(failure: &FailureNote, place: Option<(&str, &str)>) -> String {
    let operation = if failure.is_probe() { "probe" } else { operation_name(&failure.operation) };
    let (what, node) = place.map_or_else(
        || (format!("its {operation}"), String::new()),
        |(resource, node)| (format!("the {operation} of {resource}"), format!(" on {node}")),
    );
    let status = failure.status;
    let exit = format!("exit status {status}: {}", exit_text(status).to_lowercase());
    let (verb, result) = match failure.timeout_ms {
        _ if failure.is_degraded() => ("gave a warning", Some(exit)),
        _ if failure.has_exit_status() => ("failed", Some(exit)),
        Some(limit) => ("timed out", Some(format!("its timeout is {} s", f64::from(limit) / 1000.0))),
        None => ("failed", Some(execution_text(failure.execution).to_lowercase())),
    };
    let reason = failure.reason.as_ref().map(|reason| format!("\"{reason}\""));
    let details: Vec<String> = [failure.at.map(|time| failure.time_text(time)), result, reason].into_iter().flatten().collect();
    format!("{what} {verb}{node} ({})", details.join(", "))
}

pub(super) fn obstacle_text(obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::Condition { condition } => format!("the node is {}", condition_text(*condition)),
        Obstacle::Failed { count, threshold, failure } => failed_text(*count, *threshold, failure.as_ref()),
        Obstacle::Location { by } => location_text(by),
        Obstacle::Health => "the node's health is bad".to_owned(),
        Obstacle::Ticket { ticket, standby: false } => format!("this site doesn't have the ticket {ticket}"),
        Obstacle::Ticket { ticket, standby: true } => format!("the ticket {ticket} is in standby"),
        Obstacle::ShutdownLock { locked_to } => {
            format!("the resource is locked to {locked_to} until {locked_to} is back from its shutdown (shutdown-lock=true)")
        }
        Obstacle::Capacity { attribute, needed, free, users } => {
            let named = users.iter().take(SHOWN_USERS).map(|(resource, amount)| format!("'{resource}' uses {amount}"));
            let others = users.len().saturating_sub(SHOWN_USERS);
            let used: Vec<String> = named.chain((others > 0).then(|| format!("and {others} more use some"))).collect();
            let used = if used.is_empty() { String::new() } else { format!(" ({})", used.join(", ")) };
            format!("it needs {attribute}={needed}, but the node has only {free} left{used}")
        }
        Obstacle::Colocation { id, with, role: Some(role) } => {
            format!("it needs {with} to be {} on that node, which is not the case ({id})", role.as_str().to_lowercase())
        }
        Obstacle::Colocation { id, with, role: None } => format!("it must run with {with}, which is not on that node ({id})"),
        Obstacle::Other { by } => contribution_text(by),
    }
}

fn failed_text(count: Score, threshold: Score, failure: Option<&FailureNote>) -> String {
    let what = failure.map_or_else(|| "it failed there".to_owned(), |failure| failure_clause(failure, None));
    let is_fatal = failure.is_some_and(|failure| failure.is_fatal);
    let limit = match () {
        () if is_fatal => "; one failed start is enough (start-failure-is-fatal=true)".to_owned(),
        () if threshold.is_infinite() || count == Score::ZERO => String::new(),
        () => format!("; fail count {count}, and migration-threshold is {threshold}"),
    };
    let expiry = failure.and_then(FailureNote::expiry_text).map(|time| format!("; the failure expires at {time}"));
    format!("{what}{limit}{}", expiry.unwrap_or_default())
}

pub(super) fn location_text(by: &LocationNote) -> String {
    if let Some(awaited) = &by.awaited {
        return format!("{awaited}; {}", awaited.advice());
    }
    match by.precaution {
        Some(reason) => precaution_text(reason).to_owned(),
        None => format!("the constraint {} gives it a score of {}{}{}", by.id, by.score, location_facts(by), location_origin(by)),
    }
}

/// What the rule of a constraint looks at.
pub(super) fn location_facts(by: &LocationNote) -> String {
    let mut facts: Vec<String> = by.tests.iter().map(test_text).collect();
    facts.dedup();
    if by.depends_on_time {
        facts.push("its rule depends on the time".to_owned());
    }
    if facts.is_empty() { String::new() } else { format!(" ({})", facts.join("; ")) }
}

/// Who has made a constraint, if its id says so.
pub(super) fn location_origin(by: &LocationNote) -> &'static str {
    match &by.id {
        id if id.starts_with(DRBD_CONSTRAINT) => {
            ". DRBD created this constraint when it lost contact with its peer, because the data on this node may be \
             outdated. DRBD removes it when both nodes have the same data"
        }
        id if MoveKind::of_id(id).is_some() => " (a move or ban command created this constraint)",
        _ => "",
    }
}

fn test_text(test: &AttributeTest) -> String {
    let actual = test.actual.as_ref().map_or_else(|| "is not set".to_owned(), |value| format!("is {value}"));
    format!("the node attribute {} {actual}", test.attribute)
}

/// What counts for and against the promotion on a node.
pub(super) fn promotion_text(note: &PromotionNote) -> String {
    let node = &note.node;
    if note.condition != NodeCondition::Online {
        return format!("{node}: the node is {}", condition_text(note.condition));
    }
    let (of_controller, locations): (Vec<_>, Vec<_>) = note.locations.iter().partition(|by| by.is_of_controller());
    let mut terms: Vec<(Score, String)> =
        locations.iter().map(|by| (by.score, format!("from the constraint {}{}", by.id, location_facts(by)))).collect();
    for same in note.preferences.chunk_by(|one, next| contribution_text(one) == contribution_text(next)) {
        let sum = same.iter().fold(Score::ZERO, |sum, part| sum + part.score);
        terms.extend(same.first().map(|part| (sum, format!("from {}", source_text(part)))));
    }
    let mut parts = vec![sum_text(note.agent_score, terms, note.total.filter(|_| of_controller.is_empty()))];
    parts.extend(of_controller.into_iter().map(location_text));
    parts.extend(note.failure.iter().map(|failure| failure_clause(failure, None)));
    parts.extend(note.ticket.iter().map(|ticket| format!("this site doesn't have the ticket {ticket}")));
    format!("{node}: {}{}", parts.join("; "), locations.into_iter().map(location_origin).collect::<String>())
}

/// A promotion score as a sum, with the result first. `terms` is what counts beside the agent's score.
fn sum_text(agent: Option<Score>, mut terms: Vec<(Score, String)>, total: Option<Score>) -> String {
    let (mut text, first) = match agent {
        None if terms.is_empty() => return "the agent has set no promotion score".to_owned(),
        Some(score) if terms.is_empty() && total.is_none_or(|total| total == score) => {
            return format!("the agent gives it a promotion score of {score}");
        }
        None => (format!("{NO_PROMOTION_SCORE} because the agent has set no promotion score"), Score::new(NO_PROMOTION_SCORE)),
        Some(score) => (format!("{score} from the agent"), score),
    };
    let sum = terms.iter().fold(first, |sum, (score, _)| sum + *score);
    let rest = total.filter(|&total| total != sum).map(|total| if total.is_infinite() { total } else { total + -sum });
    terms.extend(rest.map(|rest| (rest, "for other reasons".to_owned())));
    for (score, source) in terms {
        let (sign, amount) = if score.is_negative() { ('-', -score) } else { ('+', score) };
        text = format!("{text} {sign} {amount} {source}");
    }
    match total.filter(|&total| total == sum + rest.unwrap_or_default()) {
        Some(total) => format!("{total} = {text}"),
        None => text,
    }
}
