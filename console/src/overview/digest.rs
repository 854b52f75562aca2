//! What the overview of a large cluster shows above its folded table: the nodes, and the resources that need attention.

use std::collections::BTreeMap;

use maud::{Markup, html};
use pengine::report::lists::counted;

use super::board::{Board, Column, UNKNOWN};
use super::table::{name_cell, places_cell, summary};
use crate::cluster::Down;
use crate::links::node_path;

/// The id of this part.
pub(super) const ID: &str = "digest";
/// So many resources that need attention are listed. The table has all.
const SHOWN: usize = 8;
/// The states that need attention, the worst first.
const TROUBLED: [&str; 3] = ["failed", "down", UNKNOWN];

/// It is empty for a cluster whose table is small enough to be read.
pub(super) fn element(board: &Board, down: &Down) -> Markup {
    html! {
        div #(ID) {
            @if board.is_large() {
                h2 { "Nodes" }
                ul.machines { @for node in &board.nodes { (tile(node)) } }
                (resources(board, down))
            }
        }
    }
}

fn tile(node: &Column) -> Markup {
    html! {
        li class=(node.condition.class()) {
            a href=(node_path(&node.name)) { (node.name) }
            @if !node.condition.is_online() { (node.condition.badge()) } @else { span.unseen { "online" } }
            small { (counted(node.active, "resource")) @if node.is_coordinator { " · " "coordinator" } }
        }
    }
}

fn resources(board: &Board, down: &Down) -> Markup {
    let mut by_state: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for service in &board.services {
        by_state.entry(summary(service, down)).or_default().push(service);
    }
    let with = |state: &str| by_state.get(state).map(Vec::as_slice).unwrap_or_default();
    let troubled: Vec<_> =
        TROUBLED.into_iter().flat_map(|state| with(state).iter().map(move |service| (state, *service))).collect();
    let counts = TROUBLED.map(|state| (state, "bad")).into_iter().chain([
        ("changing", "notable"),
        ("stopped", "idle"),
        ("running", "good"),
    ]);
    let unmanaged = board.services.iter().filter(|service| service.is_unmanaged).count();
    let in_maintenance = board.services.iter().filter(|service| service.is_in_maintenance).count();
    html! {
        div.heading {
            h2 { "Resources" }
            @for (state, class) in counts { @if !with(state).is_empty() { span.badge.(class) { (with(state).len()) " " (state) } } }
            @if unmanaged > 0 { span.badge.notable { (unmanaged) " unmanaged" } }
            @if in_maintenance > 0 { span.badge.notable { (in_maintenance) " in maintenance" } }
        }
        @if !troubled.is_empty() {
            table.board.wide.listed #attention {
                thead { tr { th scope="col" { "Needs attention" } th scope="col" { "State" } } }
                tbody {
                    @for (state, service) in troubled.iter().take(SHOWN) {
                        tr data-state=(state) { (name_cell(service, state)) (places_cell(service, board)) }
                    }
                    @if troubled.len() > SHOWN { tr { td.soft colspan="2" { (troubled.len() - SHOWN) " more are marked in the table below." } } }
                }
            }
        }
    }
}
