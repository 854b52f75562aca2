//! What the cluster did and why, from the inputs that its scheduler saved on this machine.

use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use axum::Router;
use axum::extract::{Path, State};
use axum::routing::get;
use maud::{Markup, html};
use pengine::history::{Decision, Moment, Selection, Timeline};
use pengine::simulate::{EffectiveTime, Injections};
use pengine::{Cib, Settings};
use pengine_host::pacemaker::{DAEMON_INPUTS, SAVED_INPUTS, SavedInput, UnreadableFolder, newest_inputs};

use crate::access::Visitor;
use crate::app::{App, Shared};
use crate::clock::{now, time_text};
use crate::cluster::in_background;
use crate::layout::page;
use crate::plan::{self, Plan, PlannedFor};
use crate::problem::Problem;
use crate::session::{Rights, Session};

const PATH: &str = "/history";

/// How many of the newest inputs are read.
const READ: usize = 100;

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(PATH, get(list)).route("/history/{name}", get(show))
}

/// A saved input with what it says.
struct Recorded {
    input: SavedInput,
    moment: Moment,
}

/// Fails if access control lists hide something from the user. Saved inputs have everything.
async fn may_see_everything(app: &App, session: &Session) -> Result<(), Problem> {
    if session.user.rights == Rights::OfProcess || app.cluster.hides_nothing(&session.user).await? {
        return Ok(());
    }
    Err(Problem::Forbidden(
        "Access control lists hide parts of the cluster from you. The history has all parts, so you can't see it.",
    ))
}

async fn list(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    may_see_everything(&app, &session).await?;
    let folder = app.inputs.clone();
    let Past { saved, damaged, entries } = in_background(move || past(folder)).await??;
    let content = html! {
        h1 { "History" }
        @if !damaged.is_empty() { p.verdict.notable { "These saved decisions are damaged, so they are missing here: " (damaged.join(", ")) } }
        @match saved {
            0 if !damaged.is_empty() => {},
            0 => p { "This machine has no saved decisions. The daemon saves them on the node that decides for the cluster." },
            _ if entries.is_empty() => p { "The newest saved decisions have changed nothing." },
            READ.. => p { "This is what the newest " (READ) " saved decisions did. " code { "pengine history" } " shows all." },
            _ => {},
        }
        ol.history {
            @for entry in entries.iter().rev() { li { a href={ "/history/" (entry.input) } { (time_text(entry.time)) } " " (entry.to_line()) } }
        }
    };
    Ok(page(&session, PATH, "History", &content))
}

/// The saved inputs of a folder, or else of the scheduler that saved the newest one on this machine.
fn saved(folder: Option<PathBuf>) -> Result<Vec<SavedInput>, Problem> {
    if let Some(missing) = folder.as_ref().filter(|folder| !folder.is_dir()) {
        return Err(Problem::Missing(format!("The folder {} doesn't exist, so there is no history.", missing.display())));
    }
    let folders = folder.map_or_else(|| [SAVED_INPUTS, DAEMON_INPUTS].map(PathBuf::from).to_vec(), |folder| vec![folder]);
    newest_inputs(&folders).map_err(|UnreadableFolder { folder, error, .. }| {
        Problem::Missing(format!("The console can't read the saved decisions in {}: {error}.", folder.display()))
    })
}

/// The newest inputs in the order of their times.
fn newest(folder: Option<PathBuf>) -> Result<Vec<SavedInput>, Problem> {
    let mut inputs = saved(folder)?;
    inputs.sort_by_cached_key(|input| (input.modified(), input.number));
    let old = inputs.len().saturating_sub(READ);
    Ok(inputs.split_off(old))
}

/// What the newest inputs say.
struct Past {
    /// How many were read.
    saved: usize,
    /// The names of those that can't be read.
    damaged: Vec<String>,
    /// What happened between them.
    entries: Vec<Decision>,
}

fn past(folder: Option<PathBuf>) -> Result<Past, Problem> {
    let (mut recorded, mut damaged) = (Vec::new(), Vec::new());
    for input in newest(folder)? {
        let (name, path) = (input.short_name(), input.path.clone());
        match record(input) {
            Ok(input) => recorded.push(input),
            // The scheduler removes old inputs at any time.
            Err(_) if !path.exists() => {}
            Err(_) => damaged.push(name),
        }
    }
    recorded.sort_by_key(|at| (at.moment.time, at.moment.version));
    let (inputs, moments): (Vec<_>, Vec<_>) = recorded.into_iter().map(|at| (at.input, at.moment)).unzip();
    let timeline = Timeline::of(inputs.iter().map(SavedInput::short_name).zip(moments));
    // The first one only shows what has changed afterwards.
    let entries = (1..inputs.len()).filter_map(|at| timeline.news(at, Selection::default(), |at| read(inputs.get(at)?).ok()));
    Ok(Past { saved: inputs.len(), damaged, entries: entries.collect() })
}

fn parse(text: String) -> Result<Cib, Problem> {
    Cib::parse(text).map_err(|error| Problem::Internal(error.to_string()))
}

/// When the cluster decided. Old inputs don't say it, but their files have a time.
fn time_of(input: &SavedInput, cib: &Cib) -> i64 {
    let saved = input.modified().and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    let fallback = saved.and_then(|time| i64::try_from(time.as_secs()).ok()).unwrap_or_else(now);
    EffectiveTime::of(cib, None, fallback).now
}

fn record(input: SavedInput) -> Result<Recorded, Problem> {
    let cib = parse(read(&input)?)?;
    let settings = Settings { now: time_of(&input, &cib), ..Settings::default() };
    Ok(Recorded { moment: Moment::of(&cib, &settings), input })
}

fn read(input: &SavedInput) -> Result<String, Problem> {
    pengine_host::files::read(&input.path).map_err(|error| Problem::Internal(format!("{}: {error}", input.path.display())))
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>, Path(wanted): Path<String>) -> Result<Markup, Problem> {
    may_see_everything(&app, &session).await?;
    let folder = app.inputs.clone();
    let content = in_background(move || {
        let inputs = saved(folder.clone())?;
        let missing = || Problem::Missing(format!("The decision {wanted} is no longer saved."));
        let input = inputs.iter().find(|input| input.short_name() == wanted).ok_or_else(missing)?;
        let text = read(input)?;
        let plan = Plan::of(&text, Injections::default(), PlannedFor::SavedTime)?;
        let time = time_of(input, &parse(text)?);
        let entry = past(folder)?.entries.into_iter().find(|entry| entry.input == wanted);
        Ok::<_, Problem>(html! {
            p { a href=(PATH) { "Back to the history" } }
            h1 { "What the cluster planned at " (time_text(time)) }
            @if let Some(entry) = entry { p { (entry.to_line()) } }
            (plan::element(&plan))
            p.soft { "The input of this decision is in " code { (input.path.display()) } "." }
        })
    });
    Ok(page(&session, PATH, "History", &content.await??))
}
