//! The first page: all nodes and services, and whether everything is well.

mod banner;
mod board;
mod digest;
mod fates;
mod first_steps;
mod live;
mod table;
mod verdict;

use axum::Router;
use axum::extract::State;
use axum::routing::get;
use maud::{Markup, html};

use crate::access::Visitor;
use crate::app::Shared;
use crate::layout::page;
use crate::links::LOAD;
use crate::problem::Problem;

pub use crate::cluster::{Outline, state};
pub use board::{Board, Column, Condition, Place, Service, State as ServiceState};
pub use table::{Changes, table};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route("/", get(overview)).route("/live", get(live::stream))
}

async fn overview(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let view = app.cluster.fresh_view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let content = html! {
        div data-live={ "/live?moment=" (view.moment) "&read_at=" (view.read_at) } {
            h1 { "Overview" }
            p #lost.verdict.bad hidden role="alert" {
                "The console doesn't answer, so this page is old: it shows the state of " span #since {} ". It goes on when the console is back, perhaps after a new log-in."
            }
            (verdict::element(&session, &view, &board))
            (fates::line(fates::Knowledge::Coming, &board, &view.down()))
            (digest::element(&board, &view.down()))
            @if view.outline.has_needs { p { a href=(LOAD) { "How full are the nodes?" } } }
            (table::filter(&board))
            (table::board_element(&board, &view.down()))
        }
    };
    Ok(page(&session, "/", "Overview", &content))
}
