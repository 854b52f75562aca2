//! The decisions of the cluster as incidents: each has a cause, and opens to the decisions that followed from it.

use std::collections::BTreeSet;

use maud::{Markup, html};

use super::path_of;
use super::timeline::sign;
use crate::clock::{time_element, time_text};
use crate::icons::icon;
use crate::past::{Entry, Kind};
use crate::plan::in_brief;
use crate::words::listed;

/// A decision that comes later than so many seconds after the last one begins a new incident.
const PAUSE: i64 = 60;

/// Whether a decision belongs to the same incident as the one before it. What people do begins a new one, and so does a new failure.
fn continues(earlier: &Entry, entry: &Entry) -> bool {
    let is_related = match entry.kind {
        Kind::Other => true,
        Kind::Failure if entry.has_crashed && entry.headline != earlier.headline => false,
        Kind::Failure => !entry.failed.is_empty() && entry.failed == earlier.failed,
        Kind::Fencing => earlier.kind == Kind::Fencing,
        Kind::Change => false,
    };
    is_related && entry.decision.time - earlier.decision.time <= PAUSE
}

/// The list, the newest first.
pub(super) fn element(entries: &[Entry]) -> Markup {
    html! { ol.history { @for incident in entries.chunk_by(continues).rev() { (item(incident)) } } }
}

fn item(incident: &[Entry]) -> Markup {
    let Some(first) = incident.first() else { return html! {} };
    let plan = in_brief(incident.iter().flat_map(|entry| entry.decision.changes()).map(|change| &change.action));
    let unfenced = Vec::from_iter(BTreeSet::from_iter(incident.iter().flat_map(|entry| &entry.unfenced).map(String::as_str)));
    html! {
        li {
            (sign(first.kind))
            details {
                summary {
                    strong { (first.headline) }
                    (time_element(first.decision.time))
                    span { @match plan { Some(plan) => { "Plan: " (plan) "." }, None => "Nothing was started, stopped or moved." }
                        @if !unfenced.is_empty() { " Fencing " (listed(&unfenced)) " has failed." } }
                    (icon("chevron-down"))
                }
                ol {
                    @for entry in incident {
                        li {
                            p { (entry.decision.to_line()) }
                            a href=(path_of(entry)) { "Show the plan of " (time_text(entry.decision.time)) }
                        }
                    }
                }
            }
        }
    }
}
