//! The decisions of the cluster as incidents: each has a cause, and opens to the decisions that followed from it.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::outcome::Tense;
use pengine::report::lists::listed;
use pengine_control::Evidence;
use pengine_controller::verdict::evidence_on_some;

use super::path_of;
use super::timeline::sign;
use crate::clock::{time_element, time_text};
use crate::icons::icon;
use crate::past::Entry;

/// The list, the newest first.
pub(super) fn element(entries: &[Entry], evidence: &[Evidence]) -> Markup {
    let incidents = entries.chunk_by(|one, next| one.decision.incident == next.decision.incident);
    html! { ol.history { @for incident in incidents.rev() { (item(incident, evidence)) } } }
}

fn item(incident: &[Entry], evidence: &[Evidence]) -> Markup {
    let Some(first) = incident.first() else { return html! {} };
    let evidence = evidence_on_some(incident.iter().flat_map(|entry| entry.decision.failures()), evidence);
    let unfenced = Vec::from_iter(BTreeSet::from_iter(incident.iter().flat_map(|entry| &entry.unfenced).map(String::as_str)));
    html! {
        li {
            (sign(first.kind))
            details {
                summary {
                    strong { (first.headline) }
                    (time_element(first.decision.time))
                    span { @if let Some(whole) = &first.decision.incident { (whole.outcome.to_text(Tense::Past)) }
                        @if !unfenced.is_empty() { " Fencing " (listed(&unfenced)) " has failed." } }
                    (icon("chevron-down"))
                }
                @for found in evidence.iter().filter(|found| !found.clues.is_empty()) {
                    p { (found.heading()) ":" }
                    ul { @for clue in &found.clues { li { (clue.source) ": " code { (clue.text) } } } }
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
