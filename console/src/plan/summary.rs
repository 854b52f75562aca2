//! The downtime of a plan in a few sentences.

use std::collections::BTreeSet;

use pengine::report::lists::{listed, with_verb};

use super::downtime::Downtime;
use super::rows::Row;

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
