//! Shows the readiness: a line above the table, and the last cell of each row.

use maud::{Markup, html};
use pengine::report::lists::listed;

use super::{Board, Service};
use crate::cluster::Down;
use crate::readiness::{Answer, Fate, Readiness};

/// The id of the line.
pub(super) const ID: &str = "readiness";
/// So many nodes are named. The others are counted.
const NAMED: usize = 3;

/// How far the readiness is known.
#[derive(Debug, Clone, Copy)]
pub(super) enum Knowledge<'a> {
    /// The cluster is changing, or can't be reached.
    Unsettled,
    Coming,
    Found(&'a Answer),
}

impl<'a> Knowledge<'a> {
    fn readiness(self) -> Option<&'a Readiness> {
        if let Self::Found(Answer::Known(readiness)) = self { Some(readiness) } else { None }
    }
}

/// The line above the table.
pub(super) fn line(knowledge: Knowledge<'_>, board: &Board, down: &Down) -> Markup {
    let has_outage = !down.is_empty();
    html! {
        p #(ID) {
            @if board.services.iter().any(|service| !service.places.is_empty() && !down.contains_key(&service.id)) {
                @match knowledge {
                    Knowledge::Unsettled => span.soft { "What a failure of a node would do is shown when the cluster is at rest." },
                    Knowledge::Coming => span.soft { "Finding out what a failure of each node would do …" },
                    Knowledge::Found(Answer::Hidden) => span.soft { "You see only a part of the cluster, so the console can't tell what a failure would do." },
                    Knowledge::Found(Answer::Known(readiness)) => (summary(readiness, has_outage)),
                }
            }
        }
    }
}

fn summary(readiness: &Readiness, has_outage: bool) -> Markup {
    let with = |kinds: &[Fate]| -> Vec<&str> {
        let concerned = readiness.fates.iter().filter(|(_, fates)| fates.iter().any(|(_, fate)| kinds.contains(fate)));
        concerned.map(|(service, _)| service.as_str()).collect()
    };
    let lost = with(&[Fate::Lost, Fate::NoPrimary]);
    html! {
        @if !lost.is_empty() {
            span.badge.notable { "at risk" } " The failure of one node could take down " (listed(&lost)) ". " a href="/audit" { "Find out why" }
        } @else if !with(&[Fate::Unknown]).is_empty() {
            span.badge.notable { "unknown" } " After the failure of a node, the cluster may not come to rest. " a href="/audit" { "Find out why" }
        } @else if readiness.is_without_fencing {
            span.badge.notable { "no fencing" } " What runs now survives the failure of any one node, but only if that node is really off."
        } @else if has_outage {
            span.badge { "partly ready" } " What still runs survives the failure of any one node."
        } @else {
            span.badge.good { "ready" } " What runs now survives the failure of any one node."
        }
    }
}

/// The id of the cell of a row. It is sorted behind that of the row, so a browser gets the row first.
pub(super) fn cell_id(row: usize) -> String {
    format!("then{row}")
}

/// The cell of a row. It is empty while nothing is known.
pub(super) fn cell(row: usize, content: &Markup) -> Markup {
    html! { td.fate #(cell_id(row)) { (content) } }
}

/// What the cell of a service says: the worst that the failure of one node does to it.
pub(super) fn content(knowledge: Knowledge<'_>, service: &Service, board: &Board) -> Markup {
    let fates =
        knowledge.readiness().and_then(|readiness| readiness.fates.get(&service.id)).filter(|_| !service.places.is_empty());
    let Some((fates, (_, worst))) = fates.and_then(|fates| Some((fates, fates.first()?))) else { return html! {} };
    let nodes: Vec<&str> = fates.iter().filter(|(_, fate)| fate == worst).map(|(node, _)| node.as_str()).collect();
    // The head of the column says it for the only node of a service.
    let is_own = matches!((&service.places[..], &nodes[..]), ([(column, _)], [node]) if board.nodes[*column].name == *node);
    let condition = html! { @if !is_own { " " small { "if " (nodes_text(&nodes)) " fails" } } };
    html! {
        @match worst {
            Fate::Lost => { strong.lost { "would be down" } (condition) },
            Fate::NoPrimary => { strong.lost { "would have no primary" } (condition) },
            Fate::Unknown => { "? unknown" (condition) },
            Fate::Moves(to) => { "→ " (listed(&to.iter().map(String::as_str).collect::<Vec<_>>())) (condition) },
            Fate::Fewer => "other instances keep running",
        }
    }
}

fn nodes_text(nodes: &[&str]) -> String {
    if nodes.len() > NAMED { format!("one of {} nodes", nodes.len()) } else { nodes.join(" or ") }
}
