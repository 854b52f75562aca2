//! The page of a service, group, clone or bundle: why it is where it is, what happened to it, and what can be done.

mod dependencies;
mod operations;
mod parameters;
mod state;
mod why;

use axum::Router;
use axum::extract::{Path, Query, State};
use axum::routing::{get, post};
use maud::{Markup, html};
use pengine::cib::ElementRef;
use pengine::cib::edit::moves;
use pengine::crm_language::element;
use pengine::explain::{Diagnosis, Explanation, diagnose};
use pengine::{Cib, Settings};
use serde::Deserialize;

use crate::access::Visitor;
use crate::app::Shared;
use crate::clock::now;
use crate::cluster::in_background;
use crate::document::editable;
use crate::forms;
use crate::layout::{page, token_field};
use crate::links::service_path;
use crate::overview::Board;
use crate::problem::Problem;
use crate::session::{Rights, Session};
use crate::wish::{Action, Wish, button};

use state::Standing;
use why::Why;

pub(crate) use parameters::{PREFIX, field};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route("/service/{id}", get(show)).route("/service/{id}/parameters", post(parameters::change))
}

/// What the page has to say about the form that led to it.
#[derive(Debug, Deserialize)]
struct Arrival {
    /// The form had no change.
    #[serde(default)]
    unchanged: bool,
}

async fn show(
    Visitor(session): Visitor,
    State(app): State<Shared>,
    Path(id): Path<String>,
    Query(Arrival { unchanged }): Query<Arrival>,
) -> Result<Markup, Problem> {
    let (document, _) = app.cluster.document(&session.user).await?;
    let view = app.cluster.fresh_view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let for_page = session.clone();
    let content = in_background(move || content(&for_page, &document, &id, &board)).await??;
    let notice = html! {
        @if unchanged { p.verdict.notable role="alert" { "You have changed no parameter, so there is no plan." } }
    };
    Ok(page(&session, "", &content.title, &html! { (notice) (content.markup) }))
}

/// A page with its title.
struct Content {
    title: String,
    markup: Markup,
}

fn content(session: &Session, document: &str, id: &str, board: &Board) -> Result<Content, Problem> {
    let cib = Cib::parse(document).map_err(|error| Problem::Internal(error.to_string()))?;
    let settings = Settings { now: now(), ..Settings::default() };
    let diagnosis = diagnose(&cib, &settings, id, None).map_err(|unknown| Problem::Missing(unknown.to_string()))?;
    let editable = editable(document)?;
    let definition = element(&editable, id);
    let why = Why::of(&diagnosis);
    let markup = html! {
        div.heading { h1 { (id) } @if let Some(definition) = definition { (Standing::of(definition, board).state.badge()) } }
        p.lead { (why.headline) }
        @if definition.is_some() {
            (actions(session, id, board, &diagnosis, moves(cib.root()).any(|found| found.resource == id)))
        } @else {
            p.verdict.notable { (id) " is no longer in the configuration." }
        }
        div.panels {
            section.panel #why { h2 { "Why" } (why.cause(session, &cib)) }
            @if let Some(scores) = why.scores(board) { section.panel { h2 { "Scores" } (scores) } }
        }
        @if let Some(definition) = definition {
            section.panel #dependencies { h2 { "Dependencies" } (dependencies::element(&cib, &diagnosis, board)) (members(definition)) }
        }
        @if definition.is_none_or(|definition| definition.name() == "primitive") {
            section.panel { h2 { "What happened" } (operations::history(&cib, id)) }
        }
        div.panels {
            @if definition.is_some() { div.panel { (forms::service_links(session, &editable, id)) } }
            @if let Some(definition) = definition.filter(|definition| definition.name() == "primitive") {
                section.panel { h2 { "Parameters" } (parameters::form(session, definition, None)) }
            }
        }
    };
    Ok(Content { title: id.to_owned(), markup })
}

/// The buttons that make sense for the present state.
fn actions(session: &Session, id: &str, board: &Board, diagnosis: &Diagnosis, has_moves: bool) -> Markup {
    let Explanation { active_on, managed, blocked, .. } = &diagnosis.explanation;
    let runs = !active_on.is_empty();
    let simple = [
        (!runs, Action::Start, "Start"),
        (runs, Action::Stop, "Stop"),
        // Otherwise it is unclear which node is meant.
        (active_on.len() == 1, Action::Move, "Move away"),
        (runs, Action::Restart, "Restart"),
        (true, Action::Cleanup, "Clean up"),
        (!managed && !blocked, Action::Manage, "Manage again"),
        (*managed, Action::Unmanage, "Leave alone"),
        (has_moves, Action::Clear, "Forget moves"),
    ];
    html! {
        @if session.user.rights != Rights::Look {
            div.buttons {
                @for (_, action, text) in simple.into_iter().filter(|(makes_sense, ..)| *makes_sense) {
                    (button(session, &Wish::new(action, id), text))
                }
                form.inline method="post" action="/changes/add" {
                    (token_field(session))
                    input type="hidden" name="subject" value=(id);
                    select name="node" aria-label="Node" required {
                        option value="" { "choose a node" }
                        @for node in &board.nodes { option { (node.name) } }
                    }
                    " " button name="action" value="move" { "Move there" }
                    " " button name="action" value="ban" { "Keep off" }
                }
                (forms::removal_button(session, id))
            }
            p.soft { "Each button shows the plan first." }
        }
    }
}

/// A service, group, clone or bundle, and all parts in it.
fn parts_below(definition: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    definition.descendants().filter(|element| matches!(element.name(), "primitive" | "group" | "clone" | "bundle"))
}

/// The parts of a group, clone or bundle.
fn members(definition: ElementRef<'_>) -> Markup {
    let parts: Vec<&str> = parts_below(definition).skip(1).filter_map(ElementRef::id).collect();
    html! {
        @if parts.len() > 1 {
            p.soft { "All parts: " @for part in parts { a href=(service_path(part)) { (part) } " " } }
        }
    }
}
