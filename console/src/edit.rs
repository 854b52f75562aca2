//! The configuration as text, with errors and findings while somebody types.

use axum::Router;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use maud::{Markup, html};
use pengine::cib::{EditableCib, ElementId, ElementRef};
use pengine::crm_language::{LanguageError, LoadMode, LoadOptions, WriteOptions, load, write};
use pengine_control::Version;

use crate::access::{Posted, Visitor};
use crate::agents;
use crate::app::Shared;
use crate::change::collect;
use crate::cluster::in_background;
use crate::document::{editable, replacement, working_copy};
use crate::fields::Fields;
use crate::findings::{self, new_findings};
use crate::layout::{page, token_field};
use crate::links::EDIT;
use crate::problem::Problem;
use crate::session::{Draft, Rights, Session};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(EDIT, get(show).post(submit)).route("/edit/check", post(check_text))
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let copy = working_copy(&app, &session).await?;
    let mut cib = editable(&copy.text)?;
    remove_empty_lists(&mut cib);
    let hides_passwords = session.user.rights == Rights::Look;
    let text = write(&cib, &WriteOptions { hides_passwords, ..WriteOptions::default() });
    Ok(editor(&session, copy.version, &text, &html! {}, Origin::Cluster))
}

/// Removes lists without attributes. The end of a standby leaves one, for instance, and in the text it would be a line that says nothing.
fn remove_empty_lists(cib: &mut EditableCib) {
    let lists = || cib.root().descendants().filter(|at| matches!(at.name(), "meta_attributes" | "instance_attributes"));
    let references: Vec<&str> = lists().filter_map(|list| list.attr("id-ref")).collect();
    let is_needed = |list: &ElementRef<'_>| {
        list.children().next().is_some() || list.attr("id-ref").is_some() || list.id().is_some_and(|id| references.contains(&id))
    };
    let empty: Vec<ElementId> = lists().filter(|list| !is_needed(list)).map(ElementRef::element_id).collect();
    empty.into_iter().for_each(|list| cib.tree_mut().remove(list));
}

/// Where the text of the editor comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// The cluster. If the browser has kept a text that the user has begun, that one appears.
    Cluster,
    /// The user, who has just sent it.
    User,
}

fn editor(session: &Session, version: Version, text: &str, remarks: &Markup, origin: Origin) -> Markup {
    let may_change = session.user.rights != Rights::Look;
    let content = html! {
        h1 { "Configuration" }
        p {
            "This is the language of " code { "crm configure" } "."
            @if may_change { " Nothing changes before you have seen the plan and applied it." }
        }
        form method="post" action=(EDIT) {
            (token_field(session))
            input type="hidden" name="version" value=(version);
            @if may_change {
                p #kept.verdict.notable hidden {
                    "This is the text that you began. It is not applied yet. " button type="button" { "Take the present configuration instead" }
                }
            }
            div.editor {
                div #lines aria-hidden="true" {}
                textarea name="text" rows="28" spellcheck="false" wrap="off" aria-label="Configuration" readonly[!may_change]
                    data-check="/edit/check" data-present[origin == Origin::Cluster] { "\n" (text) }
            }
            @if may_change {
                p #ended.verdict.bad hidden role="alert" {
                    "Your session has ended. " a href="/login?to=/edit" { "Log in again" } " to go on: this browser keeps your text."
                }
                p #unchecked.verdict.notable hidden { "The console can't check the text now." }
            }
            div #remarks aria-live="polite" { (remarks) }
            @if may_change { div.buttons { button.main { "Show the plan" } } }
        }
    };
    page(session, EDIT, "Configuration", &content)
}

/// A text that was read.
struct Edited {
    cib: EditableCib,
    warnings: Vec<LanguageError>,
}

/// Reads a text as the whole new configuration.
fn read(document: &str, text: &str) -> Result<Result<Edited, Vec<LanguageError>>, Problem> {
    let mut cib = editable(document)?;
    let provider = |name: &str| agents::catalog().usual_provider(name);
    let options = LoadOptions { provider: &provider, ..LoadOptions::new(LoadMode::Push) };
    Ok(load(&mut cib, text, &options).map(|warnings| Edited { cib, warnings }))
}

fn language_errors(errors: &[LanguageError]) -> Markup {
    html! {
        @if !errors.is_empty() {
            ul.findings { @for error in errors { li.bad data-line=(error.line) { "Line " (error.line) ": " (error.problem) } } }
        }
    }
}

async fn check_text(State(app): State<Shared>, Posted(session, fields): Posted<Fields>) -> Result<Markup, Problem> {
    let document = working_copy(&app, &session).await?.text;
    in_background(move || {
        Ok(match read(&document, fields.get("text"))? {
            Err(errors) => language_errors(&errors),
            Ok(Edited { cib, warnings }) => {
                let found = new_findings(&document, &cib.to_xml());
                html! { (language_errors(&warnings)) (findings::list(&found, &agents::remarks(&document, &cib.to_xml()))) }
            }
        })
    })
    .await?
}

async fn submit(State(app): State<Shared>, Posted(session, fields): Posted<Fields>) -> Result<Response, Problem> {
    let copy = working_copy(&app, &session).await?;
    let (document, version) = (copy.text.clone(), copy.version);
    let text = fields.get("text").to_owned();
    // The text would take back what others have changed since it was loaded.
    if fields
        .get("version")
        .parse()
        .ok()
        .is_none_or(|seen: Version| (seen.admin_epoch, seen.epoch) != (version.admin_epoch, version.epoch))
    {
        let notice = html! {
            p.verdict.notable role="alert" {
                "The configuration has changed since you opened this page. Compare your text with " a href=(EDIT) target="_blank" { "the present one" }
                ", and show the plan again. Your text takes the place of everything."
            }
        };
        return Ok(editor(&session, version, &text, &notice, Origin::User).into_response());
    }
    let read = in_background({
        let text = text.clone();
        move || read(&document, &text)
    });
    Ok(match read.await?? {
        Err(errors) => editor(&session, version, &text, &language_errors(&errors), Origin::User).into_response(),
        Ok(Edited { cib, .. }) => collect(&session, replacement(Draft::LABEL_OF_TEXT.to_owned(), copy, &cib)).into_response(),
    })
}
