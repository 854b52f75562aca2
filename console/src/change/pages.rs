//! The page with the collected changes and their plan.

use std::sync::{Arc, PoisonError};

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use maud::{Markup, html};
use pengine_control::{ClientError, Version};
use serde::Deserialize;

use super::apply::apply_if_unchanged;
use super::confirmation;
use super::preview::{Preview, first_impossible, forecast, preview};
use crate::access::{Posted, Visitor, WithToken};
use crate::agents;
use crate::app::{App, Shared};
use crate::cluster::in_background;
use crate::document::{bring_up_to_date, outcome};
use crate::layout::{page, token_field};
use crate::links::{CHANGES, EDIT};
use crate::problem::Problem;
use crate::session::{Basket, Draft, Receipt, Rights, Secret, Session};
use crate::wish::Wish;

const OTHER_CHANGES: &str = "Nothing was done, because that plan is out of date. Its changes were applied, cancelled, replaced or added to \
                             since, for example in another tab.";

pub(crate) fn routes() -> Router<Shared> {
    // The address of a button stays in the browser after a conflict, and somebody may load it again.
    let to_plan = async || Redirect::to(CHANGES);
    Router::new()
        .route(CHANGES, get(show))
        .route("/changes/add", post(add).get(to_plan))
        .route("/changes/remove", post(remove).get(to_plan))
        .route("/changes/drop", post(drop_all).get(to_plan))
        .route("/changes/collect", post(collect_more).get(to_plan))
        .route("/changes/keep", post(keep_replaced).get(to_plan))
        .route("/changes/apply", post(apply_all).get(to_plan))
}

#[derive(Debug, Deserialize)]
struct Addition {
    #[serde(default)]
    token: Secret,
    #[serde(flatten)]
    wish: Wish,
}

#[derive(Debug, Deserialize)]
struct Removal {
    #[serde(default)]
    token: Secret,
    /// The list that the user has seen.
    revision: u64,
    at: usize,
}

#[derive(Debug, Deserialize)]
struct Decision {
    #[serde(default)]
    token: Secret,
    /// The list that the user has seen.
    revision: u64,
}

#[derive(Debug, Deserialize)]
struct Continuation {
    #[serde(default)]
    token: Secret,
    /// The list that the user has seen.
    revision: u64,
    /// The user goes on with the text of the configuration.
    #[serde(default)]
    in_text: bool,
}

#[derive(Debug, Deserialize)]
struct Application {
    #[serde(default)]
    token: Secret,
    /// The list that the user has seen.
    revision: u64,
    /// The version that the plan was made for.
    version: String,
    /// The fingerprint of the plan that the user has seen.
    #[serde(default)]
    plan: u64,
    /// The nodes that the user confirms to be off.
    #[serde(default)]
    confirmed: String,
}

macro_rules! with_token {
    ($($form:ty),*) => { $(impl WithToken for $form { fn token(&self) -> &Secret { &self.token } })* };
}
with_token!(Addition, Removal, Decision, Continuation, Application);

/// Adds a change for the user, and shows the plan.
pub(crate) fn collect(session: &Session, draft: Draft) -> Redirect {
    session.basket.lock().unwrap_or_else(PoisonError::into_inner).add(draft);
    Redirect::to(CHANGES)
}

/// The same for a form. If the cluster refuses the change, the inner error says why, so that the form can keep what was typed.
pub(crate) async fn offer(app: &App, session: &Session, draft: Draft) -> Result<Result<Redirect, String>, Problem> {
    let mut drafts = session.basket.lock().unwrap_or_else(PoisonError::into_inner).kept().to_vec();
    drafts.push(draft.clone());
    match forecast(app, &session.user, &drafts).await {
        Ok((after, _)) => {
            let (before, _) = app.cluster.document(&session.user).await?;
            let refusal = in_background(move || agents::refusal(&agents::remarks(&before, &after))).await?;
            Ok(refusal.map_or_else(|| Ok(collect(session, draft)), |reason| Err(format!("This can't be done: {reason}"))))
        }
        Err(Problem::Daemon(ClientError::Refused(refusal))) => Ok(Err(format!("This can't be done: {refusal}"))),
        Err(problem) => Err(problem),
    }
}

/// Adds what a button asks for. An impossible change would block the plan of the others, so it isn't added to them.
async fn add(State(app): State<Shared>, Posted(session, form): Posted<Addition>) -> Result<Response, Problem> {
    let draft = Draft::new(form.wish.label(), form.wish.change());
    let mut drafts = session.basket.lock().unwrap_or_else(PoisonError::into_inner).kept().to_vec();
    if !drafts.is_empty() {
        drafts.push(draft.clone());
        let changes = drafts.iter().map(|draft| draft.change.clone()).collect();
        let tried = outcome(&app, &session.user, changes).await;
        if let Err(problem) = tried
            && first_impossible(&app, &session.user, &drafts).await == Some(&draft)
        {
            let notice = format!("“{}” can't be done, so it was not added: {problem}", draft.label);
            return Ok((problem.status(), content(&app, &session, Some(&notice)).await?).into_response());
        }
    }
    Ok(collect(&session, draft).into_response())
}

async fn remove(State(app): State<Shared>, Posted(session, form): Posted<Removal>) -> Result<Response, Problem> {
    if_seen(&app, &session, form.revision, |basket| basket.remove(form.at), CHANGES).await
}

async fn collect_more(State(app): State<Shared>, Posted(session, form): Posted<Continuation>) -> Result<Response, Problem> {
    if_seen(&app, &session, form.revision, Basket::collect, if form.in_text { EDIT } else { "/" }).await
}

async fn keep_replaced(State(app): State<Shared>, Posted(session, form): Posted<Decision>) -> Result<Response, Problem> {
    if_seen(&app, &session, form.revision, Basket::keep_replaced, CHANGES).await
}

async fn drop_all(State(app): State<Shared>, Posted(session, form): Posted<Decision>) -> Result<Response, Problem> {
    if_seen(&app, &session, form.revision, Basket::clear, "/").await
}

/// Does something with the collected changes and goes on to the page `next`, if they are still those that the user has seen.
async fn if_seen(
    app: &App,
    session: &Arc<Session>,
    revision: u64,
    act: impl FnOnce(&mut Basket),
    next: &str,
) -> Result<Response, Problem> {
    {
        let mut basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
        if basket.revision() == revision {
            act(&mut basket);
            return Ok(Redirect::to(next).into_response());
        }
    }
    let notice = outdated(session.last_apply.lock().await.as_ref(), revision);
    Ok(content(app, session, Some(&notice)).await?.into_response())
}

/// Why a button of a plan with this revision does nothing.
fn outdated(last_apply: Option<&Receipt>, revision: u64) -> String {
    last_apply.filter(|receipt| receipt.revision == revision).map_or(OTHER_CHANGES, |receipt| &receipt.text).to_owned()
}

async fn apply_all(State(app): State<Shared>, Posted(session, form): Posted<Application>) -> Result<Response, Problem> {
    let version = form.version.parse().map_err(|error| Problem::Invalid(format!("{error}")))?;
    // A request ends when its browser goes elsewhere. That must not lose the changes halfway, so they have a task of their own.
    let task = tokio::spawn(apply_seen(app.clone(), session.clone(), form, version));
    match task.await.map_err(|error| Problem::Internal(error.to_string()))? {
        Ok(()) => Ok(Redirect::to("/").into_response()),
        Err((status, notice)) => Ok((status, content(&app, &session, Some(&notice)).await?).into_response()),
    }
}

/// Makes the changes that the user has seen. The error is the status and the notice of the page that says why not.
async fn apply_seen(app: Shared, session: Arc<Session>, form: Application, version: Version) -> Result<(), (StatusCode, String)> {
    let mut last_apply = session.last_apply.lock().await;
    let basket = || session.basket.lock().unwrap_or_else(PoisonError::into_inner);
    let Some(mut drafts) = basket().take(form.revision) else {
        return Err((StatusCode::OK, outdated(last_apply.as_ref(), form.revision)));
    };
    let mut made = Vec::from_iter(drafts.iter().map(|draft| draft.label.clone()));
    let result = if let Some(notice) = confirmation::objection(drafts.make_contiguous(), &form.confirmed) {
        Err((StatusCode::OK, notice))
    } else {
        let result = apply_if_unchanged(&app, &session, &mut drafts, version, form.plan).await;
        made.truncate(made.len() - drafts.len());
        result.map_err(|setback| (setback.status(), setback.text(&made)))
    };
    let text = match &result {
        Ok(()) => format!("That plan was already applied, so nothing more was done. Its changes were: {}.", made.join("; ")),
        Err((_, notice)) => {
            basket().put_back(drafts);
            notice.clone()
        }
    };
    *last_apply = Some(Receipt { revision: form.revision, text });
    result
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    content(&app, &session, None).await
}

async fn content(app: &App, session: &Arc<Session>, notice: Option<&str>) -> Result<Markup, Problem> {
    let present = bring_up_to_date(app, session).await;
    // The buttons must have the revision of the very changes that the plan is for.
    let basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner).clone();
    let drafts = basket.drafts();
    let content = if drafts.is_empty() {
        html! {
            p { "No change is waiting. Choose one on the page of a resource or node, and its plan appears here." }
            p.soft { "Changes wait only as long as your session lasts. If you had to log in after pressing Apply, they were not made." }
        }
    } else {
        let preview = match present {
            Ok(present) => preview(app, session, drafts, present).await,
            Err(problem) => Err(problem),
        };
        html! {
            (replaced(session, &basket))
            (list(session, &basket))
            @match preview {
                Ok(preview) => { (confirmation::warning(drafts)) (preview.markup) (buttons(session, &basket, Some(&preview))) }
                Err(problem) => {
                    @let culprit = if drafts.len() > 1 { first_impossible(app, &session.user, drafts).await } else { None };
                    p.verdict.bad role="alert" {
                        @match culprit {
                            Some(draft) => { "“" (draft.label) "” can't be done. Take it out to see the plan of the others. " (problem) }
                            None => { "This can't be done: " (problem) }
                        }
                    }
                    (buttons(session, &basket, None))
                }
            }
        }
    };
    let heading = if drafts.is_empty() { "Changes" } else { "What will happen?" };
    let notice = html! { @if let Some(notice) = notice { p.verdict.notable role="alert" { (notice) } } };
    Ok(page(session, CHANGES, "Changes", &html! { h1 { (heading) } (notice) (content) }))
}

/// The hidden fields of a form that is about these changes.
fn about(session: &Session, basket: &Basket) -> Markup {
    html! { (token_field(session)) input type="hidden" name="revision" value=(basket.revision()); }
}

/// Names the changes whose place the present ones have taken.
fn replaced(session: &Session, basket: &Basket) -> Markup {
    html! {
        @if !basket.replaced().is_empty() {
            form #replaced.verdict.notable role="status" method="post" action="/changes/keep" {
                (about(session, basket))
                "This plan replaces one that you have not applied, so this will not be done: "
                @for draft in basket.replaced() { "“" (draft.label) "” " }
                button { "Keep both" }
            }
        }
    }
}

/// The collected changes, each with a button that takes it out.
fn list(session: &Session, basket: &Basket) -> Markup {
    let drafts = basket.drafts();
    html! {
        ol.drafts {
            @for (at, draft) in drafts.iter().enumerate() {
                li {
                    strong { (draft.label) } " "
                    @if drafts.len() > 1 {
                        form.inline method="post" action="/changes/remove" {
                            (about(session, basket))
                            button name="at" value=(at) aria-label={ "Take out: " (draft.label) } { "Take out" }
                        }
                    }
                }
            }
        }
    }
}

/// What can be done with the changes. Without a plan they can only be dropped, or fixed as text.
fn buttons(session: &Session, basket: &Basket, preview: Option<&Preview>) -> Markup {
    let is_text = basket.drafts().last().is_some_and(Draft::is_text);
    html! {
        @if session.user.rights == Rights::Look { p { "You may look, but not change anything." } }
        div.buttons.decision {
            @if let Some(Preview { version, fingerprint, .. }) = preview && session.user.rights != Rights::Look {
                form method="post" action="/changes/apply" {
                    (about(session, basket))
                    input type="hidden" name="version" value=(version);
                    input type="hidden" name="plan" value=(fingerprint);
                    (confirmation::field(basket.drafts()))
                    button.main { "Apply" }
                }
            }
            form method="post" action="/changes/drop" { (about(session, basket)) button { "Cancel" } }
            @if preview.is_some() || is_text {
                form method="post" action="/changes/collect" {
                    (about(session, basket))
                    @if preview.is_some() { button { "Add more changes first" } " " }
                    @if is_text { button name="in_text" value="true" { "Edit the text further" } }
                }
            }
        }
    }
}
