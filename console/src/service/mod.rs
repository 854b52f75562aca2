//! The page of a service, group, clone or bundle: why it is where it is, what happened to it, and what can be done.

mod actions;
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
use pengine::explain::{Wait, diagnose};
use pengine::record::Parts;
use pengine::{Cib, Settings};
use pengine_control::{Evidence, ProblemKind};
use pengine_controller::verdict::{Issue, evidence_for};
use serde::Deserialize;

use crate::access::Visitor;
use crate::app::Shared;
use crate::clock::now;
use crate::cluster::{View, in_background};
use crate::document::editable;
use crate::forms;
use crate::layout::page;
use crate::links::{node_path, service_id, service_path};
use crate::overview::Board;
use crate::problem::Problem;
use crate::session::Session;
use crate::staleness;

use actions::Subject;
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
    let evidence = if view.status.failures.is_empty() { Vec::new() } else { app.cluster.evidence(&session.user).await? };
    let for_page = session.clone();
    let content = in_background(move || content(&for_page, &document, &id, &board, &view, &evidence)).await??;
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

fn content(
    session: &Session,
    document: &str,
    id: &str,
    board: &Board,
    view: &View,
    evidence: &[Evidence],
) -> Result<Content, Problem> {
    let cib = Cib::parse(document).map_err(|error| Problem::Internal(error.to_string()))?;
    let settings = Settings { now: now(), ..Settings::default() };
    let mut diagnosis = diagnose(&cib, &settings, id, None).map_err(|unknown| Problem::Missing(unknown.to_string()))?;
    let evidence = evidence_for(&mut diagnosis, evidence);
    let is_awaited =
        |node: &str| diagnosis.waits.iter().any(|wait| matches!(wait, Wait::Fencing { node: own, .. } if own == node));
    let failed_fencing: Vec<&Issue> = view
        .verdict
        .problems()
        .filter(|issue| issue.what.category() == ProblemKind::FailedFencing && is_awaited(issue.subject()))
        .collect();
    if !failed_fencing.is_empty() {
        diagnosis.assume_fencing_error_shown();
    }
    let editable = editable(document)?;
    let definition = element(&editable, id);
    let why = Why::of(&diagnosis);
    let standing = definition.map(|definition| Standing::of(definition, board, &view.down()));
    let own = definition.map(Parts::below);
    let has_failures =
        view.status.failures.iter().any(|failure| own.as_ref().is_some_and(|own| own.have(service_id(&failure.resource))));
    // The constraint of a switchover names the clone, and people look for it on the page of its primitive.
    let mut family = std::iter::successors(definition, |element| element.parent()).filter_map(ElementRef::id);
    let moved = family.find(|&own| moves(cib.root()).any(|found| found.resource == own));
    let markup = html! {
        (staleness::notice(view))
        div.heading {
            h1 { (id) }
            @if let Some(Standing { state, parts, .. }) = standing {
                (state.badge())
                (actions::element(session, &Subject { id, explanation: &diagnosis.explanation, parts, moved, has_failures }, board))
            }
        }
        p.lead { (why.headline) }
        @if definition.is_none() { p.verdict.notable { (id) " is no longer in the configuration." } }
        @for issue in failed_fencing {
            p.verdict.bad role="alert" { (issue.what) ". " a href=(node_path(issue.subject())) { "Show the node" } small { (issue.cause()) } }
        }
        @for found in evidence {
            section.panel.evidence {
                h2 { "Evidence" }
                p { (found.heading()) @if found.clues.is_empty() { "." } @else { ":" } }
                ul { @for clue in &found.clues { li { span.soft { (clue.source) ": " } code { (clue.text) } } } }
            }
        }
        div.panels {
            section.panel #why { h2 { "Why" } (why.cause(session, &cib)) }
            @if let Some(scores) = why.scores(board) { section.panel { h2 { "Scores" } (scores) } }
        }
        @if let Some(definition) = definition {
            section.panel #dependencies { h2 { "Dependencies" } (dependencies::element(&cib, &diagnosis, board, view)) (members(definition)) }
        }
        @if definition.is_none_or(|definition| definition.name() == "primitive") {
            section.panel { h2 { "Recent operations" } (operations::history(&cib, id)) }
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
