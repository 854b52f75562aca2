//! A plan in one sentence, and its downtime in another.

use std::collections::{BTreeMap, BTreeSet};

use pengine::report::document::PlannedAction;

use super::downtime::Downtime;
use super::rows::{Kind, Row};
use crate::links::service_id;
use crate::words::{joined, listed, with_verb};

/// Of more resources than these, the number says more than the first names.
const MOST_LISTED: usize = 10;

/// Such as "db switches its primary to bob, and web moves to carol."
pub(super) fn sentence(rows: &[Row]) -> String {
    let mut kinds: BTreeMap<Kind, Vec<&Row>> = BTreeMap::new();
    for row in rows.iter().filter(|row| !row.is_blocked) {
        kinds.entry(row.kind).or_default().push(row);
    }
    let mut clauses: Vec<String> = kinds.iter().map(|(kind, rows)| clause(*kind, rows)).collect();
    let blocked = subjects(rows.iter().filter(|row| row.is_blocked));
    clauses.extend((!blocked.is_empty()).then(|| with_verb(&blocked, "is blocked", "are blocked")));
    match clauses.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{}, and {last}.", others.join(", ")),
        _ => format!("{}.", clauses.concat()),
    }
}

fn clause(kind: Kind, rows: &[&Row]) -> String {
    let [_, singular, plural] = kind.words();
    let names = subjects(rows.iter().copied());
    let is_counted = names.len() > MOST_LISTED && rows.iter().all(|row| row.resource.is_some());
    let text = if is_counted { format!("{} resources {plural}", names.len()) } else { with_verb(&names, singular, plural) };
    let places: BTreeSet<&str> = rows.iter().map(|row| row.destination()).collect();
    match (rows.first(), places.first()) {
        (Some(row), Some(place)) if places.len() == 1 && row.resource.is_some() => {
            format!("{text} {} {place}", if row.target.is_some() { "to" } else { "on" })
        }
        _ => text,
    }
}

fn subjects<'r>(rows: impl Iterator<Item = &'r Row>) -> Vec<&'r str> {
    rows.map(Row::subject).collect::<BTreeSet<_>>().into_iter().collect()
}

/// What is known about the downtime. `has_losses` if something ends that has no row, such as an instance on a fenced node.
pub(super) fn downtime(rows: &[Row], has_losses: bool) -> Option<String> {
    if rows.iter().all(|row| row.downtime.is_harmless()) {
        return (!has_losses).then(|| "No downtime is expected.".to_owned());
    }
    let estimate = |row: &Row| if let Downtime::Estimated(estimate) = row.downtime { Some(estimate) } else { None };
    let longest = rows.iter().filter_map(|row| Some((estimate(row)?, row.subject()))).max();
    let unknown = subjects(rows.iter().filter(|row| row.downtime.is_unknown()));
    let stopped = subjects(rows.iter().filter(|row| row.downtime == Downtime::StaysDown));
    let which = if unknown.is_empty() && stopped.is_empty() { "expected" } else { "other" };
    let sentences: Vec<String> = [
        (!stopped.is_empty()).then(|| with_verb(&stopped, "stays stopped.", "stay stopped.")),
        (!unknown.is_empty()).then(|| format!("The downtime of {} is unknown.", listed(&unknown))),
        longest.map(|(time, resource)| format!("The longest {which} downtime is {time}, for {resource}.")),
    ]
    .into_iter()
    .flatten()
    .collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Some actions of the scheduler in few words, such as "fence bob and move mail".
pub(crate) fn in_brief<'a>(actions: impl Iterator<Item = &'a PlannedAction>) -> Option<String> {
    let mut kinds: BTreeMap<Kind, BTreeSet<&str>> = BTreeMap::new();
    for action in actions {
        let subject = match action {
            PlannedAction::Node(action) => &action.node,
            PlannedAction::Resource(action) if action.blocked => continue,
            PlannedAction::Resource(action) => service_id(&action.resource),
        };
        kinds.entry(Kind::of_action(action)).or_default().insert(subject);
    }
    let clause =
        |(kind, names): (Kind, BTreeSet<&str>)| format!("{} {}", kind.words()[0].to_lowercase(), listed(&Vec::from_iter(names)));
    let clauses: Vec<String> = kinds.into_iter().map(clause).collect();
    (!clauses.is_empty()).then(|| if clauses.len() > 2 { clauses.join("; ") } else { joined(&clauses) })
}
