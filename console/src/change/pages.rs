//! The page with the collected changes and their plan.

use std::collections::VecDeque;
use std::sync::{Arc, PoisonError};

use axum::Router;
use axum::extract::State;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use maud::{Markup, html};
use pengine_control::{ClientError, Refusal, Version};
use serde::Deserialize;

use super::apply::apply;
use super::confirmation;
use super::preview::{Preview, first_impossible, forecast, preview};
use crate::access::{Posted, Visitor, WithToken};
use crate::agents;
use crate::app::{App, Shared};
use crate::cluster::in_background;
use crate::document::{bring_up_to_date, outcome, renew};
use crate::layout::{page, token_field};
use crate::links::{CHANGES, EDIT};
use crate::problem::Problem;
use crate::session::{Draft, Rights, Secret, Session};
use crate::wish::Wish;

/// How often the plan is checked again if somebody else changes the configuration at the very moment of applying.
const MOST_ATTEMPTS: u32 = 10;

pub(crate) fn routes() -> Router<Shared> {
    Router::new()
        .route(CHANGES, get(show))
        .route("/changes/add", post(add))
        .route("/changes/remove", post(remove))
        .route("/changes/drop", post(drop_all))
        .route("/changes/collect", post(collect_more))
        // The address stays in the browser after a conflict, and somebody may load it again.
        .route("/changes/apply", post(apply_all).get(async || Redirect::to(CHANGES)))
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
struct Only {
    #[serde(default)]
    token: Secret,
}

#[derive(Debug, Deserialize)]
struct Continuation {
    #[serde(default)]
    token: Secret,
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
with_token!(Addition, Removal, Only, Continuation, Application);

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
    let draft = Draft { label: form.wish.label(), change: form.wish.change(), edited: None };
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

async fn remove(Posted(session, form): Posted<Removal>) -> Redirect {
    let mut basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
    if basket.revision() == form.revision {
        basket.remove(form.at);
    }
    Redirect::to(CHANGES)
}

async fn collect_more(Posted(session, form): Posted<Continuation>) -> Redirect {
    session.basket.lock().unwrap_or_else(PoisonError::into_inner).collect();
    Redirect::to(if form.in_text { EDIT } else { "/" })
}

async fn drop_all(Posted(session, _): Posted<Only>) -> Redirect {
    session.basket.lock().unwrap_or_else(PoisonError::into_inner).clear();
    Redirect::to("/")
}

async fn apply_all(State(app): State<Shared>, Posted(session, form): Posted<Application>) -> Result<Response, Problem> {
    let version = form.version.parse().map_err(|error| Problem::Invalid(format!("{error}")))?;
    let basket = || session.basket.lock().unwrap_or_else(PoisonError::into_inner);
    if basket().drafts().is_empty() {
        // The button was pressed twice.
        return Ok(Redirect::to("/").into_response());
    }
    let taken = basket().take(form.revision);
    let Some(mut drafts) = taken else {
        let notice = "These are not the changes that you saw when you pressed Apply, so nothing was done. This is the plan now.";
        return Ok(content(&app, &session, Some(notice)).await?.into_response());
    };
    if let Some(notice) = confirmation::objection(drafts.make_contiguous(), &form.confirmed) {
        basket().put_back(drafts);
        return Ok(content(&app, &session, Some(&notice)).await?.into_response());
    }
    let problem = match apply_if_unchanged(&app, &session, &mut drafts, version, form.plan).await {
        Ok(true) => return Ok(Redirect::to("/").into_response()),
        Ok(false) => None,
        Err(problem) => Some(problem),
    };
    basket().put_back(drafts);
    // A new plan is no error: the page has what the user needs next.
    let notice = match problem {
        None => "The cluster has changed since you saw the plan, so nothing was done. This is the new plan.",
        Some(Problem::Daemon(ClientError::Refused(Refusal::Stale { .. }))) => {
            "Somebody else has changed the configuration meanwhile, so nothing was done. This is the new plan."
        }
        Some(problem) => {
            return Ok((problem.status(), content(&app, &session, Some(&problem.to_string())).await?).into_response());
        }
    };
    Ok(content(&app, &session, Some(notice)).await?.into_response())
}

/// Makes the changes, unless something else would happen than the user has seen. Changes of others that leave the plan as it is don't
/// count. Returns whether the changes are made.
async fn apply_if_unchanged(
    app: &App,
    session: &Arc<Session>,
    drafts: &mut VecDeque<Draft>,
    seen: Version,
    fingerprint: u64,
) -> Result<bool, Problem> {
    let (count, mut attempts) = (drafts.len(), 1..MOST_ATTEMPTS);
    loop {
        let (document, present) = app.cluster.document(&session.user).await?;
        if present != seen {
            // After a failure, the page with the new plan says what is wrong.
            let is_renewed = renew(app, &session.user, drafts.make_contiguous(), &document, present).await.is_ok();
            let is_same = match preview(app, session, drafts.make_contiguous(), (document, present)).await {
                Ok(preview) => preview.fingerprint == fingerprint,
                // Without a plan, only the same configuration is safe. The daemon says what is wrong with the change.
                Err(_) => (present.admin_epoch, present.epoch) == (seen.admin_epoch, seen.epoch),
            };
            if !(is_renewed && is_same) {
                return Ok(false);
            }
        }
        match apply(app, session, drafts, present).await {
            Err(Problem::Daemon(ClientError::Refused(Refusal::Stale { .. })))
                if drafts.len() == count && attempts.next().is_some() => {}
            result => return result.map(|()| true),
        }
    }
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    content(&app, &session, None).await
}

async fn content(app: &App, session: &Arc<Session>, notice: Option<&str>) -> Result<Markup, Problem> {
    let present = bring_up_to_date(app, session).await;
    let drafts = session.basket.lock().unwrap_or_else(PoisonError::into_inner).drafts().to_vec();
    let content = if drafts.is_empty() {
        html! { p { "No change is waiting. Choose one on the page of a resource or node, and its plan appears here." } }
    } else {
        let preview = match present {
            Ok(present) => preview(app, session, &drafts, present).await,
            Err(problem) => Err(problem),
        };
        html! {
            (list(session, &drafts))
            @match preview {
                Ok(preview) => { (confirmation::warning(&drafts)) (preview.markup) (buttons(session, Some(&preview))) }
                Err(problem) => {
                    @let culprit = if drafts.len() > 1 { first_impossible(app, &session.user, &drafts).await } else { None };
                    p.verdict.bad role="alert" {
                        @match culprit {
                            Some(draft) => { "“" (draft.label) "” can't be done. Take it out to see the plan of the others. " (problem) }
                            None => { "This can't be done: " (problem) }
                        }
                    }
                    (buttons(session, None))
                }
            }
        }
    };
    let heading = if drafts.is_empty() { "Changes" } else { "What will happen?" };
    let notice = html! { @if let Some(notice) = notice { p.verdict.notable role="alert" { (notice) } } };
    Ok(page(session, CHANGES, "Changes", &html! { h1 { (heading) } (notice) (content) }))
}

/// The collected changes, each with a button that takes it out.
fn list(session: &Session, drafts: &[Draft]) -> Markup {
    let basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
    html! {
        ol.drafts {
            @for (at, draft) in drafts.iter().enumerate() {
                li {
                    strong { (draft.label) } " "
                    @if drafts.len() > 1 {
                        form.inline method="post" action="/changes/remove" {
                            (token_field(session))
                            input type="hidden" name="revision" value=(basket.revision());
                            button name="at" value=(at) aria-label={ "Take out: " (draft.label) } { "Take out" }
                        }
                    }
                }
            }
        }
    }
}

/// What can be done with the changes. Without a plan they can only be dropped, or fixed as text.
fn buttons(session: &Session, preview: Option<&Preview>) -> Markup {
    let (revision, confirmation, is_text) = {
        let basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
        (
            basket.revision(),
            confirmation::field(basket.drafts()),
            basket.drafts().last().is_some_and(|draft| draft.label == Draft::LABEL_OF_TEXT),
        )
    };
    html! {
        @if session.user.rights == Rights::Look { p { "You may look, but not change anything." } }
        div.buttons.decision {
            @if let Some(Preview { version, fingerprint, .. }) = preview && session.user.rights != Rights::Look {
                form method="post" action="/changes/apply" {
                    (token_field(session))
                    input type="hidden" name="version" value=(version);
                    input type="hidden" name="revision" value=(revision);
                    input type="hidden" name="plan" value=(fingerprint);
                    (confirmation)
                    button.main { "Apply" }
                }
            }
            form method="post" action="/changes/drop" { (token_field(session)) button { "Cancel" } }
            @if preview.is_some() || is_text {
                form method="post" action="/changes/collect" {
                    (token_field(session))
                    @if preview.is_some() { button { "Add more changes first" } " " }
                    @if is_text { button name="in_text" value="true" { "Edit the text further" } }
                }
            }
        }
    }
}
