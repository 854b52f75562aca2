//! The section with the scores of each resource, and what they are made of.

use std::collections::HashSet;

use indexmap::IndexMap;
use maud::{Markup, html};

use crate::analysis::explain::{AssignStep, ContributionNote, NodeScore, ScoreSheet};

/// How many nodes are named if all other nodes have other scores.
const MOST_NAMED: usize = 3;

/// Makes the section. `changing` has the ids of the resources that the plan changes.
pub(super) fn section(sheets: &[ScoreSheet], changing: &HashSet<&str>) -> Markup {
    let sheets: Vec<&ScoreSheet> = sheets.iter().filter(|sheet| !sheet.nodes.is_empty()).collect();
    html! {
        section #scores {
            h2 { "Scores" }
            @if sheets.is_empty() { p { "There are none." } } @else {
                div.list {
                    @for sheet in sheets {
                        details class=[(!changing.contains(sheet.resource.as_str())).then_some("same")] {
                            summary { (sheet.resource) " " small { (step(sheet.step)) } }
                            table { tr { @for heading in ["Score", "Made of", "Nodes"] { th scope="col" { (heading) } } } (rows(&sheet.nodes)) }
                        }
                    }
                }
            }
        }
    }
}

/// Names the step of the placement. A member of a group, clone or bundle has scores from the placement of the whole and from its own.
fn step(step: AssignStep) -> &'static str {
    match step {
        AssignStep::Primitive => "",
        AssignStep::Group => "placement of the group",
        AssignStep::Clone => "placement of the clone",
        AssignStep::Bundle => "placement of the bundle",
    }
}

/// A row for each different score. Most nodes have the same, so this keeps the page small.
fn rows(nodes: &[NodeScore]) -> Markup {
    let mut groups: IndexMap<(String, Vec<String>), Vec<&str>> = IndexMap::new();
    for same in nodes.chunk_by(|a, b| a.score == b.score && a.contributions == b.contributions) {
        let parts = same[0].contributions.iter().map(contribution).collect();
        groups.entry((same[0].score.to_string(), parts)).or_default().extend(same.iter().map(|node| node.node.as_str()));
    }
    // The largest group comes last, and needs no names if it is long.
    groups.sort_by(|_, one, _, other| one.len().cmp(&other.len()));
    html! {
        @for (index, ((score, parts), names)) in groups.iter().enumerate() {
            tr {
                td.number { (score) }
                td { @for part in parts { div { (part) } } }
                td {
                    @match names.len() {
                        count if count > 1 && groups.len() == 1 => { "all " (count) " nodes" }
                        count if count > MOST_NAMED && index + 1 == groups.len() => { "the other " (count) " nodes" }
                        _ => { (names.join(", ")) }
                    }
                }
            }
        }
    }
}

fn contribution(note: &ContributionNote) -> String {
    let cause = serde_json::to_value(note.cause).unwrap_or_default();
    let cause = cause.as_str().unwrap_or_default().replace('_', " ");
    let words: Vec<&str> = [Some(cause.as_str()), note.id.as_deref(), note.resource.as_deref()].into_iter().flatten().collect();
    format!("{}: {}", note.score, words.join(" "))
}
