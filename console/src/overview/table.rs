//! The table of the overview as HTML.

use std::collections::BTreeMap;

use maud::{Markup, html};
use pengine::report::lists::counted;

use super::board::{Board, Column, Condition, Place, Service, State, UNKNOWN};
use super::{digest, fates};
use crate::cluster::{Down, Outage};
use crate::links::{node_path, service_path};

/// So many nodes are named for each state of a service. More are counted.
const NAMED: usize = 3;
/// The id of the element with the table.
const BOARD: &str = "board";

/// The search, and the choices of a state, a node and a group. The script makes them work, and shows them.
pub(super) fn filter(board: &Board) -> Markup {
    let mut groups: Vec<&str> = board.services.iter().filter_map(|service| service.collective.as_deref()).collect();
    groups.dedup();
    html! {
        form #filter hidden role="search" {
            input type="search" name="text" placeholder="Search resources" aria-label="Search resources";
            select name="state" aria-label="State" {
                option value="" { "Any state" }
                @for state in ["running", "stopped", "down", UNKNOWN, "failed", "changing"] { option { (state) } }
            }
            select name="node" aria-label="Node" {
                option value="" { "Any node" }
                @for (at, node) in board.nodes.iter().enumerate() { option value=(at) { (node.name) } }
            }
            @if !groups.is_empty() {
                select name="group" aria-label="Group" {
                    option value="" { "Any group" }
                    @for group in groups { option { (group) } }
                }
            }
            output {}
        }
    }
}

/// The element with the table. The page replaces it if there are other nodes or services.
pub(super) fn board_element(board: &Board, down: &Down) -> Markup {
    let table = marked_table(board, down);
    html! {
        div #(BOARD) {
            @if board.is_long() { details #all { summary { "Show all " (board.services.len()) " resources" } (table) } } @else { (table) }
        }
    }
}

/// The whole table.
#[must_use]
pub fn table(board: &Board) -> Markup {
    marked_table(board, &Down::new())
}

fn marked_table(board: &Board, down: &Down) -> Markup {
    let columns = if board.has_columns() { board.nodes.len() } else { 1 };
    html! {
        table.board.wide.listed[!board.has_columns()] hidden[board.services.is_empty()] {
            thead {
                tr {
                    th scope="col" { "Resource" }
                    @if board.has_columns() {
                        @for (at, node) in board.nodes.iter().enumerate() { (heading(at, node)) }
                    } @else {
                        th scope="col" { "State" }
                    }
                    th.fate scope="col" { "If its node fails" }
                }
            }
            @for (number, rows) in sections(board) {
                tbody.member[rows[0].collective.is_some()] {
                    @if let Some(group) = &rows[0].collective {
                        tr.group {
                            th scope="rowgroup" colspan=(columns + 2) { a href=(service_path(group)) { (group) } }
                        }
                    }
                    @for (at, service) in (number..).zip(rows) { (row(at, service, board, down)) }
                }
            }
        }
    }
}

/// The services in the order of the table: runs of services of the same collective, each with the number of its first row.
fn sections(board: &Board) -> impl Iterator<Item = (usize, &[Service])> {
    let mut next = 0;
    board.services.chunk_by(|one, two| one.collective == two.collective).map(move |rows| {
        next += rows.len();
        (next - rows.len(), rows)
    })
}

fn heading(at: usize, node: &Column) -> Markup {
    let class = match node.condition {
        Condition::Online => None,
        Condition::Standby | Condition::Maintenance => Some("resting"),
        Condition::Offline | Condition::Unclean => Some("down"),
    };
    html! {
        th #{ "n" (at) } scope="col" class=[class] {
            a href=(node_path(&node.name)) title=(node.name) { (node.name) }
            " " (node.condition.badge())
        }
    }
}

/// The state of a whole service in a word, with what the verdict knows.
pub(super) fn summary(service: &Service, down: &Down) -> &'static str {
    match () {
        () if service.has_failed => service.summary(),
        () if down.get(&service.id) == Some(&Outage::Possible) => UNKNOWN,
        () if down.get(&service.id) == Some(&Outage::Certain) => "down",
        () => service.summary(),
    }
}

fn row(at: usize, service: &Service, board: &Board, down: &Down) -> Markup {
    let summary = summary(service, down);
    let nodes: Vec<String> = service.places.iter().map(|(column, _)| column.to_string()).collect();
    html! {
        tr #{ "s" (at) } data-state=(summary) data-nodes=(nodes.join(" ")) {
            (name_cell(service, summary))
            @if board.has_columns() { (cells(service, board)) } @else { (places_cell(service, board)) }
            (fates::cell(at, &html! {}))
        }
    }
}

pub(super) fn name_cell(service: &Service, summary: &str) -> Markup {
    html! {
        th scope="row" {
            a href=(service_path(&service.id)) { (service.id) }
            @if service.is_unmanaged { " " small.badge.notable { "unmanaged" } }
            @if service.is_in_maintenance { " " small.badge.notable { "maintenance" } }
            @if service.places.is_empty() { " " small.badge.state { (service.pending.as_deref().unwrap_or(summary)) } }
        }
    }
}

/// All places of a service in one cell, such as "promoted on alice, unpromoted on 15 nodes". The rarest state comes first.
pub(super) fn places_cell(service: &Service, board: &Board) -> Markup {
    let mut states: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for (column, place) in &service.places {
        let node = &board.nodes[*column];
        let state = place.word(node);
        states.entry((state, sign(place, state), place.pending.as_deref())).or_default().push(&node.name);
    }
    let mut states = Vec::from_iter(states);
    states.sort_by_key(|(_, nodes)| nodes.len());
    html! {
        td.places {
            @if states.is_empty() { span.soft { "not running" } }
            @for ((state, sign, pending), nodes) in &states {
                div class=(state) {
                    span aria-hidden="true" { (sign) } (pending.unwrap_or(state)) " on "
                    @if nodes.len() > NAMED { abbr title=(nodes.join(", ")) { (counted(nodes.len(), "node")) } } @else { (nodes.join(", ")) }
                }
            }
        }
    }
}

/// The cells of a row. One cell covers all empty places in a row, because browsers need long for a great number of cells.
fn cells(service: &Service, board: &Board) -> Markup {
    // A service that is active twice on one node has one cell.
    let places: Vec<&(usize, Place)> = service.places.chunk_by(|(one, _), (two, _)| one == two).map(|same| &same[0]).collect();
    let after = |(column, _): &&(usize, Place)| column + 1;
    let gap = |from: usize, to: usize| html! { @if to > from { td colspan=(to - from) {} } };
    html! {
        @for (from, (column, place)) in std::iter::once(0).chain(places.iter().map(after)).zip(&places) {
            (gap(from, *column))
            (cell(place, &board.nodes[*column]))
        }
        (gap(places.last().map_or(0, after), board.nodes.len()))
    }
}

fn sign(place: &Place, word: &str) -> &'static str {
    match place.state {
        _ if word == UNKNOWN => "?",
        State::Started => "●",
        State::Unpromoted => "○",
        State::Promoted => "▲",
        State::Failed | State::Blocked => "✖",
    }
}

fn cell(place: &Place, column: &Column) -> Markup {
    let (state, node) = (place.word(column), &column.name);
    let text = place.pending.as_deref().unwrap_or(state);
    html! {
        td class=(state) title={ (text) " on " (node) } data-node=(node) data-pending[place.pending.is_some()] {
            span aria-hidden="true" { (sign(place, state)) } b { (text) }
        }
    }
}

/// The parts of the page that are new, for a browser that has an older one.
#[derive(Debug, Default, PartialEq, Eq, serde::Serialize)]
#[serde(transparent)]
pub struct Changes {
    /// The new HTML of elements, by id.
    elements: BTreeMap<String, String>,
}

impl Changes {
    /// Compares two states of the table.
    #[must_use]
    pub fn between(old: &Board, new: &Board) -> Self {
        Self::between_marked((old, &Down::new()), (new, &Down::new()))
    }

    pub(super) fn between_marked((old, was_down): (&Board, &Down), (new, down): (&Board, &Down)) -> Self {
        let digest = digest::element(new, down).into_string();
        let digest = (digest != digest::element(old, was_down).0).then(|| (digest::ID.to_owned(), digest));
        if !new.has_layout_of(old) {
            return Self {
                elements: digest.into_iter().chain([(BOARD.to_owned(), board_element(new, down).into_string())]).collect(),
            };
        }
        let heads = new.nodes.iter().zip(&old.nodes).enumerate().filter(|(_, (now, before))| new.has_columns() && now != before);
        let heads = heads.map(|(at, (node, _))| (format!("n{at}"), heading(at, node).into_string()));
        let looks_different = |service: &Service| {
            down.get(&service.id) != was_down.get(&service.id)
                || service.places.iter().any(|(column, place)| place.word(&new.nodes[*column]) != place.word(&old.nodes[*column]))
        };
        let rows =
            new.services.iter().zip(&old.services).enumerate().filter(|(_, (new, old))| new != old || looks_different(new));
        let rows = rows.map(|(at, (service, _))| (format!("s{at}"), row(at, service, new, down).into_string()));
        Self { elements: heads.chain(rows).chain(digest).collect() }
    }

    /// Adds an element that is new.
    pub(super) fn add(&mut self, id: &str, element: String) {
        self.elements.insert(id.to_owned(), element);
    }

    /// Whether a row is new.
    pub(super) fn has_row(&self, at: usize) -> bool {
        self.elements.contains_key(BOARD) || self.elements.contains_key(&format!("s{at}"))
    }

    /// Whether nothing is new.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.elements.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn board(places: &[usize], ids: &[&str]) -> Board {
        let node = |name: &str| Column { name: name.to_owned(), condition: Condition::Online, is_coordinator: false, active: 0 };
        let place = |&at: &usize| (at, Place { state: State::Started, pending: None });
        let service = |id: &&str| Service {
            id: (*id).to_owned(),
            collective: None,
            places: places.iter().map(place).collect(),
            is_unmanaged: false,
            is_in_maintenance: false,
            pending: None,
            has_failed: false,
        };
        Board { nodes: vec![node("alice"), node("<b>")], services: ids.iter().map(service).collect() }
    }

    #[test]
    fn only_what_changed_is_sent() {
        let (old, new) = (board(&[0], &["web", "db"]), board(&[0], &["web", "db"]));
        assert!(Changes::between(&old, &new).is_empty());
        let mut moved = new.clone();
        moved.services[1].places[0].0 = 1;
        assert_eq!(Changes::between(&old, &moved).elements.keys().collect::<Vec<_>>(), ["s1"]);
        assert_eq!(Changes::between(&old, &board(&[0], &["web"])).elements.keys().collect::<Vec<_>>(), [BOARD]);
    }

    #[test]
    fn services_of_a_lost_node_become_unknown() {
        let old = board(&[0], &["web"]);
        let mut new = old.clone();
        new.nodes[0].condition = Condition::Unclean;
        let down = Down::from([("web".to_owned(), Outage::Possible)]);
        let row = &Changes::between_marked((&old, &Down::new()), (&new, &down)).elements["s0"];
        assert!(row.contains("unknown on alice") && !row.contains("started") && !row.contains("running"), "{row}");
    }

    #[test]
    fn a_service_that_should_run_is_down_and_not_just_stopped() {
        let stopped = board(&[], &["web", "batch"]);
        for (outage, state) in [(Outage::Certain, "down"), (Outage::Possible, UNKNOWN)] {
            let changes =
                Changes::between_marked((&stopped, &Down::new()), (&stopped, &Down::from([("web".to_owned(), outage)])));
            assert_eq!(changes.elements.keys().collect::<Vec<_>>(), ["s0"]);
            assert!(changes.elements["s0"].contains(&format!(r#"data-state="{state}""#)));
        }
    }

    #[test]
    fn names_are_only_text() {
        let page = table(&board(&[1], &["web"])).into_string();
        // The only element of this name is the word in the cell.
        assert_eq!((page.matches("&lt;b&gt;").count() > 1, page.matches("<b>").count()), (true, 1), "{page}");
    }
}
