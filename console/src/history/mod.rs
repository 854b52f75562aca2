//! The pages of the history: a timeline, the decisions of the cluster, and the changes of its configuration.

mod changes;
mod incidents;
mod lanes;
mod timeline;

use axum::Router;
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse as _, Response};
use axum::routing::get;
use maud::{Markup, html};
use pengine::simulate::Injections;
use pengine_control::Evidence;
use serde::Deserialize;

use crate::access::{Posted, Visitor};
use crate::app::{App, Shared};
use crate::change::collect;
use crate::clock::time_text;
use crate::cluster::in_background;
use crate::layout::page;
use crate::past::{self, Entry, Past, READ};
use crate::plan::{self, Plan, PlannedFor};
use crate::problem::Problem;
use crate::session::{Rights, Session};

const PATH: &str = "/history";

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(PATH, get(list).post(undo)).route("/history/{name}", get(show))
}

#[derive(Debug, Deserialize)]
struct Filter {
    /// A part of the names of the services in the timeline.
    #[serde(default)]
    service: String,
}

/// Fails if access control lists hide something from the user. Saved inputs and configurations have everything.
async fn may_see_everything(app: &App, session: &Session) -> Result<(), Problem> {
    if session.user.rights == Rights::OfProcess || app.cluster.hides_nothing(&session.user).await? {
        return Ok(());
    }
    Err(Problem::Forbidden(
        "Access control lists hide parts of the cluster from you. The history has all parts, so you can't see it.",
    ))
}

fn path_of(entry: &Entry) -> String {
    format!("{PATH}/{}", entry.decision.input)
}

async fn list(Visitor(session): Visitor, State(app): State<Shared>, Query(filter): Query<Filter>) -> Result<Markup, Problem> {
    may_see_everything(&app, &session).await?;
    content(&app, &session, filter.service.trim(), None).await
}

/// Shows the plan of taking a change back, or why that can't be done.
async fn undo(State(app): State<Shared>, Posted(session, form): Posted<changes::Undo>) -> Result<Response, Problem> {
    may_see_everything(&app, &session).await?;
    Ok(match form.draft(&app, &session).await? {
        Ok(draft) => collect(&session, draft).into_response(),
        Err(refusal) => content(&app, &session, "", Some(refusal)).await?.into_response(),
    })
}

async fn content(app: &App, session: &Session, filter: &str, notice: Option<String>) -> Result<Markup, Problem> {
    let (memory, folder) = (app.past.clone(), app.inputs.clone());
    let past = in_background(move || memory.past(folder)).await?;
    // The past is worth seeing also while the cluster doesn't answer.
    let present = app.cluster.fresh_view(&session.user).await.ok().map(|view| past::present(&view.status));
    let evidence = if present.is_some() { app.cluster.evidence(&session.user).await? } else { Vec::new() };
    let changes = changes::element(app, session).await;
    let entries = past.as_ref().map_or(&[][..], |past| &past.entries);
    let content = html! {
        h1 { "History" }
        @if let Some(notice) = notice { p.verdict.notable role="alert" { (notice) } }
        (timeline::element(entries, present.as_ref(), filter))
        div.panels {
            section.panel {
                h2 { "Incidents" }
                @match &past {
                    Ok(past) => (decisions(past, &evidence)),
                    Err(problem) => p.verdict.notable { (problem) },
                }
            }
            (changes)
        }
    };
    Ok(page(session, PATH, "History", &content))
}

fn decisions(Past { saved, damaged, entries }: &Past, evidence: &[Evidence]) -> Markup {
    html! {
        @if !damaged.is_empty() { p.verdict.notable { "These saved decisions are damaged, so they are missing here: " (damaged.join(", ")) } }
        @match *saved {
            0 if !damaged.is_empty() => {},
            0 => p { "This node has no saved decisions. The daemon saves them on the node that decides for the cluster." },
            _ if entries.is_empty() => p { "The newest saved decisions have changed nothing." },
            READ.. => p { "This is what the newest " (READ) " saved decisions did. " code { "pengine history --transitions" } " shows all." },
            _ => {},
        }
        (incidents::element(entries, evidence))
    }
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>, Path(wanted): Path<String>) -> Result<Markup, Problem> {
    may_see_everything(&app, &session).await?;
    let (memory, folder) = (app.past.clone(), app.inputs.clone());
    let content = in_background(move || {
        let inputs = past::saved(folder.clone())?;
        let missing = || Problem::Missing(format!("The decision {wanted} is no longer saved."));
        let input = inputs.iter().find(|input| input.short_name() == wanted).ok_or_else(missing)?;
        let text = past::read(input)?;
        let plan = Plan::of(&text, Injections::default(), PlannedFor::SavedTime)?;
        let time = past::time_of(input, &past::parse(text)?);
        let past = memory.past(folder)?;
        let entry = past.entries.iter().find(|entry| entry.decision.input == wanted);
        Ok::<_, Problem>(html! {
            p { a href=(PATH) { "Back to the history" } }
            h1 { "What the cluster planned at " (time_text(time)) }
            @if let Some(entry) = entry { p.lead { (entry.headline) "." } p.about { (entry.decision.to_line()) } }
            (plan::element(&plan))
            @if let Some(actions @ [_, ..]) = entry.map(|entry| entry.decision.actions()) {
                h2 { "What ran" }
                ul { @for action in actions { li { (time_text(action.time)) ": " (action.to_line()) } } }
            }
            p.soft { "The input of this decision is in " code { (input.path.display()) } "." }
        })
    });
    Ok(page(&session, PATH, "History", &content.await??))
}
