//! The page of a node.

use axum::Router;
use axum::extract::{Path, State};
use axum::routing::get;
use maud::{Markup, html};

use crate::access::Visitor;
use crate::app::Shared;
use crate::forms;
use crate::layout::page;
use crate::links::service_path;
use crate::overview::{Board, Condition};
use crate::problem::Problem;
use crate::wish::{Action, Wish, button};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route("/node/{name}", get(show))
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>, Path(name): Path<String>) -> Result<Markup, Problem> {
    let view = app.cluster.view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let column = board.nodes.iter().position(|node| node.name == name);
    let column = column.ok_or_else(|| Problem::Missing(format!("There is no node '{name}'.")))?;
    let node = &board.nodes[column];
    let here = board.services.iter().flat_map(|service| {
        service.places.iter().filter(|(at, _)| *at == column).map(move |(_, place)| (service.id.as_str(), place.word(node)))
    });
    let here: Vec<(&str, &str)> = here.collect();
    // The board tells only that an offline node is offline.
    let is_resting = view.status.nodes.iter().any(|at| at.name == name && at.standby);
    let actions: &[(Action, &str)] = match node.condition {
        Condition::Online => &[(Action::Standby, "Standby"), (Action::Maintenance, "Maintenance"), (Action::Fence, "Fence")],
        Condition::Standby => &[(Action::Online, "End standby"), (Action::Maintenance, "Maintenance"), (Action::Fence, "Fence")],
        Condition::Maintenance => &[(Action::EndMaintenance, "End maintenance"), (Action::Standby, "Standby")],
        Condition::Offline if is_resting => &[(Action::Online, "End standby")],
        Condition::Offline => &[(Action::Standby, "Standby")],
        Condition::Unclean => &[(Action::Fence, "Fence"), (Action::ConfirmOff, "It is off: I have checked it")],
    };
    let content = html! {
        div.heading { h1 { (name) } (node.condition.badge()) }
        p.lead {
            "The node is " strong { (node.condition.as_str()) } "."
            @if node.condition == Condition::Unclean {
                " Its services may or may not be running. No other node takes them over until it is fenced."
            }
            @if node.is_coordinator { " It is the coordinator: it decides for the cluster." }
            @if node.condition == Condition::Offline {
                @if is_resting { " It will be in standby when it comes back." }
                " Switch the machine on if it is off. The node comes back as soon as its daemon runs: " code { "systemctl start pengined" }
            }
        }
        div.buttons { @for (action, text) in actions { (button(&session, &Wish::new(*action, &name), text)) } }
        section.panel {
            h2 { "Services here" }
            @if here.is_empty() {
                p.empty { "No service runs on this node." }
            } @else {
                ul.tiles { @for (service, state) in here { li { a href=(service_path(service)) { (service) } " " small class=(state) { (state) } } } }
            }
        }
        section.panel { (forms::node_links(&name)) }
    };
    Ok(page(&session, "", &name, &content))
}
