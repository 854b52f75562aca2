//! The page of a node.

mod settings;

use axum::Router;
use axum::extract::{Path, State};
use axum::routing::get;
use maud::{Markup, html};
use pengine_control::{Failure, NodeStatus, ProblemKind};

use crate::access::Visitor;
use crate::app::Shared;
use crate::clock::time_element;
use crate::cluster::in_background;
use crate::layout::page;
use crate::links::{service_id, service_path};
use crate::overview::{Board, Column, Condition};
use crate::plan::parse;
use crate::problem::Problem;
use crate::session::{Rights, Session};
use crate::staleness;
use crate::wish::{Action, Wish, styled_button};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route("/node/{name}", get(show))
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>, Path(name): Path<String>) -> Result<Markup, Problem> {
    let view = app.cluster.view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let column = board.nodes.iter().position(|node| node.name == name);
    let column = column.ok_or_else(|| Problem::Missing(format!("There is no node '{name}'.")))?;
    let node = &board.nodes[column];
    let ((document, _), subject) = (app.cluster.document(&session.user).await?, name.clone());
    let settings = in_background(move || parse(&document).map(|cib| settings::panels(&cib, &subject))).await??;
    // The board has one condition for a node, but standby and maintenance can be added to any other.
    let status = &view.status.nodes[column];
    let has_both = node.condition == Condition::Standby && status.maintenance;
    let failures: Vec<&Failure> = view.status.failures.iter().rev().filter(|failure| failure.node == name).collect();
    let content = html! {
        (staleness::notice(&view))
        div.heading { h1 { (name) } (node.condition.badge()) @if has_both { (Condition::Maintenance.badge()) } (actions(&session, status)) }
        p.lead {
            "The node is " (node.condition.as_str()) @if has_both { " and in maintenance, so its resources stay as they are" } "."
            @if node.condition == Condition::Unclean {
                " Its resources may or may not be running. No other node takes them over until it is fenced."
            }
            @if node.is_coordinator { " It is the coordinator, so it decides for the cluster." }
            @if node.condition == Condition::Offline {
                @if status.standby { " It will be in standby when it comes back." }
                @if status.maintenance { " It will be in maintenance when it comes back." }
                " Power it on if it is off. It comes back as soon as its daemon runs: " code { "systemctl start pengined" }
            }
        }
        @for issue in view.verdict.problems().filter(|issue| issue.what.category() == ProblemKind::FailedFencing && issue.subject() == name) {
            p.verdict.bad role="alert" { (issue) }
        }
        section.panel { h2 { "Resources" } (resources(&board, column)) }
        @if !failures.is_empty() { section.panel { h2 { "Failures" } (failure_table(&failures)) } }
        div.panels.narrow { (settings) }
        (danger_zone(&session, node))
    };
    Ok(page(&session, "", &name, &content))
}

/// The first action is the main one.
fn actions(session: &Session, node: &NodeStatus) -> Markup {
    let mut actions = Vec::new();
    if !node.unclean {
        actions.extend(node.maintenance.then_some((Action::EndMaintenance, "End maintenance")));
        actions.push(if node.standby { (Action::Online, "End standby") } else { (Action::Standby, "Standby") });
        actions.extend((node.online && !node.maintenance).then_some((Action::Maintenance, "Maintenance")));
    }
    html! {
        div.actions {
            @for (index, (action, text)) in actions.iter().enumerate() {
                (styled_button(session, &Wish::new(*action, &node.name), text, (index == 0).then_some("main")))
            }
        }
    }
}

fn resources(board: &Board, column: usize) -> Markup {
    let node = &board.nodes[column];
    let here = board.services.iter().flat_map(|service| {
        let places = service.places.iter().filter(|(own, _)| *own == column);
        places.map(move |(_, place)| (service.id.as_str(), place.word(node)))
    });
    let here: Vec<(&str, &str)> = here.collect();
    html! {
        @if here.is_empty() {
            p.empty { "No resource runs on this node." }
        } @else {
            ul.tiles { @for (id, state) in here { li { a href=(service_path(id)) { (id) } " " small class=(state) { (state) } } } }
        }
    }
}

fn failure_table(failures: &[&Failure]) -> Markup {
    html! {
        div.scroll {
            table.full {
                thead { tr { @for title in ["When", "Resource", "Operation", "Result"] { th scope="col" { (title) } } } }
                tbody {
                    @for Failure { at, resource, operation, exit_text, reason, .. } in failures {
                        tr {
                            td { (time_element(*at)) }
                            td { a href=(service_path(resource)) { (service_id(resource)) } }
                            td { (operation) }
                            td { (exit_text) @if !reason.is_empty() { ": " (reason) } }
                        }
                    }
                }
            }
        }
    }
}

/// The actions that can lose data stand apart from the others.
fn danger_zone(session: &Session, node: &Column) -> Markup {
    let can_be_fenced = matches!(node.condition, Condition::Online | Condition::Standby | Condition::Unclean);
    let danger = |action, text| styled_button(session, &Wish::new(action, &node.name), text, Some("destructive"));
    html! {
        @if can_be_fenced && session.user.rights != Rights::Look {
            section.panel.dangerous {
                h2 { "Dangerous actions" }
                div {
                    p { "Fencing cuts the node off at once. Its resources get no chance to stop, so unsaved data is lost." }
                    (danger(Action::Fence, "Fence"))
                }
                @if node.condition == Condition::Unclean {
                    div {
                        p { "If you are certain that the node is powered off, others can take over. If it still runs, this causes split brain." }
                        (danger(Action::ConfirmOff, "Confirm that it is off"))
                    }
                }
            }
        }
    }
}
