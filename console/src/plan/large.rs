//! A plan with too many steps to read: its steps are folded by their reasons, so that each reason is said once.

use std::collections::BTreeMap;

use maud::{Markup, html};
use pengine::report::lists::counted;

use super::rows::Row;

/// A plan with more steps than these is folded.
const MOST_STEPS: usize = 15;
/// A reason gets a heading if so many steps have it.
const FEWEST_ALIKE: usize = 3;

pub(super) fn is_large(rows: &[Row]) -> bool {
    rows.len() > MOST_STEPS
}

/// `table` shows some of the rows, with or without their reasons.
pub(super) fn by_reason(rows: &[Row], table: impl Fn(&[&Row], bool) -> Markup) -> Markup {
    // Nobody may overlook a step that concerns a whole node, or that can't be done.
    let (urgent, rows): (Vec<&Row>, Vec<&Row>) = rows.iter().partition(|row| row.resource.is_none() || row.is_blocked);
    let mut by_reason: BTreeMap<&str, Vec<&Row>> = BTreeMap::new();
    for row in &rows {
        if let Some(reason) = &row.reason {
            by_reason.entry(reason).or_default().push(row);
        }
    }
    by_reason.retain(|_, alike| alike.len() >= FEWEST_ALIKE);
    let others: Vec<&Row> =
        rows.iter().copied().filter(|row| row.reason.as_deref().is_none_or(|reason| !by_reason.contains_key(reason))).collect();
    let mut groups = Vec::from_iter(by_reason);
    // The causes come before their side effects, which are often the majority.
    groups.sort_by_key(|(_, alike)| alike.len());
    html! {
        div #reasons {
            @if !urgent.is_empty() { (table(&urgent, true)) }
            @for (reason, alike) in &groups {
                details { summary { strong { (counted(alike.len(), "step")) } ": " (reason) } (table(alike, false)) }
            }
            @if !others.is_empty() {
                details open[groups.is_empty()] { summary { strong { (counted(others.len(), "more step")) } } (table(&others, true)) }
            }
        }
    }
}
