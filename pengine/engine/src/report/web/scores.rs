//! The section with the scores of each resource, and what they are made of.

use std::collections::{HashMap, HashSet};
use std::fmt::Write;

use crate::analysis::explain::{AssignStep, ContributionNote, NodeScore, ScoreSheet};
use crate::cib::Escaped;

/// How many nodes are named if all other nodes have other scores.
const MOST_NAMED: usize = 3;

/// Makes the section. `changing` has the ids of the resources that the plan changes.
pub(super) fn section(sheets: &[ScoreSheet], changing: &HashSet<&str>) -> String {
    let mut page = String::from("<section id=\"scores\">\n<h2>Scores</h2>\n");
    let mut sheets = sheets.iter().filter(|sheet| !sheet.nodes.is_empty()).peekable();
    if sheets.peek().is_none() {
        return page + "<p>There are none.</p>\n</section>\n";
    }
    page.push_str("<div class=\"list\">\n");
    for sheet in sheets {
        let (resource, step) = (Escaped(&sheet.resource), step(sheet.step));
        let class = if changing.contains(sheet.resource.as_str()) { "" } else { " class=\"same\"" };
        let _ = writeln!(page, "<details{class}><summary>{resource} <small>{step}</small></summary>");
        page.push_str(
            "<table>\n<tr><th scope=\"col\">score</th><th scope=\"col\">made of</th><th scope=\"col\">nodes</th></tr>\n",
        );
        rows(&mut page, &sheet.nodes);
        page.push_str("</table></details>\n");
    }
    page + "</div>\n</section>\n"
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

/// Writes a row for each different score. Most nodes have the same, so this keeps the page small.
fn rows(page: &mut String, nodes: &[NodeScore]) {
    let mut groups: Vec<(String, Vec<&str>)> = Vec::new();
    let mut index: HashMap<String, usize> = HashMap::new();
    for same in nodes.chunk_by(|a, b| a.score == b.score && a.contributions == b.contributions) {
        let parts: Vec<String> = same[0].contributions.iter().map(contribution).collect();
        let cells = format!("<td class=\"number\">{}</td><td>{}</td>", same[0].score, parts.join("<br>"));
        let at = *index.entry(cells).or_insert_with_key(|cells| {
            groups.push((cells.clone(), Vec::new()));
            groups.len() - 1
        });
        groups[at].1.extend(same.iter().map(|node| node.node.as_str()));
    }
    // The largest group comes last, and needs no names if it is long.
    groups.sort_by_key(|(_, nodes)| nodes.len());
    let last = groups.len() - 1;
    for (at, (cells, names)) in groups.iter().enumerate() {
        let names = match names.len() {
            1 => Escaped(names[0]).to_string(),
            count if at == last && last == 0 => format!("all {count} nodes"),
            count if at == last && count > MOST_NAMED => format!("the other {count} nodes"),
            _ => names.iter().map(|name| Escaped(name).to_string()).collect::<Vec<String>>().join(", "),
        };
        let _ = writeln!(page, "<tr>{cells}<td>{names}</td></tr>");
    }
}

fn contribution(note: &ContributionNote) -> String {
    let cause = serde_json::to_value(note.cause).unwrap_or_default();
    let mut text = cause.as_str().unwrap_or_default().replace('_', " ");
    for name in [&note.id, &note.resource].into_iter().flatten() {
        let _ = write!(text, " {name}");
    }
    format!("{}: {}", note.score, Escaped(&text))
}
