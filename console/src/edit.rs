//! The configuration as text, with errors and findings while somebody types.

use std::collections::BTreeSet;

use axum::Router;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use maud::{Markup, html};
use pengine::AgentRecords;
use pengine::cib::EditableCib;
use pengine::crm_language::{CommandChange, LanguageError, LoadMode, LoadOptions, WriteOptions, difference, load, write_hiding};

use crate::access::{Posted, Visitor};
use crate::agents;
use crate::app::Shared;
use crate::assets::EDITOR;
use crate::change::{changed_lines, collect};
use crate::cluster::in_background;
use crate::document::{copy_to_change, editable, remove_empty_lists, replacement, working_copy};
use crate::fields::Fields;
use crate::findings::{self, Lines, new_findings};
use crate::layout::{page, token_field};
use crate::links::EDIT;
use crate::problem::Problem;
use crate::session::{Draft, Rights, Session};

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(EDIT, get(show).post(submit)).route("/edit/check", post(check_text))
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let copy = working_copy(&app, &session).await?;
    in_background(move || {
        let text = text_of(&session, editable(&copy.text)?);
        Ok(editor(&session, &text, &text, &html! {}, Origin::Cluster))
    })
    .await?
}

fn text_of(session: &Session, mut cib: EditableCib) -> String {
    remove_empty_lists(&mut cib);
    let secrets = (session.user.rights == Rights::Look).then(|| agents::catalog().secret_names([cib.root()]));
    write_hiding(&cib, &WriteOptions::default(), secrets.as_ref())
}

/// Where the text of the editor comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// The cluster. If the browser has kept a text that the user has begun, that one appears.
    Cluster,
    /// The user, who has just sent it.
    User,
}

/// `base` is the text that the user has begun with.
fn editor(session: &Session, base: &str, text: &str, remarks: &Markup, origin: Origin) -> Markup {
    let may_change = session.user.rights != Rights::Look;
    let content = html! {
        h1 { "Configuration" }
        p.about {
            "This is the language of " code { "crm configure" } "."
            @if may_change { " Nothing changes before you have seen the plan and applied it." }
        }
        // After Back, a browser would fill in the old text, but not the base that belongs to it. The script restores both.
        form method="post" action=(EDIT) autocomplete="off" {
            (token_field(session))
            @if may_change {
                input type="hidden" name="base" value=(base);
                p #kept.verdict.notable hidden {
                    "This is the text that you began. It is not applied yet. " button type="button" { "Take the present configuration instead" }
                }
            }
            div.editor {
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
        script src=(EDITOR.url()) defer {}
    };
    page(session, EDIT, "Configuration", &content)
}

/// A text that was read.
struct Edited {
    cib: EditableCib,
    warnings: Vec<LanguageError>,
    records: AgentRecords,
}

/// Reads a text as the whole new configuration.
fn read(document: &str, text: &str) -> Result<Result<Edited, Vec<LanguageError>>, Problem> {
    let live = editable(document)?;
    let mut cib = live.clone();
    let provider = |name: &str| agents::catalog().usual_provider(name);
    let options = LoadOptions { provider: &provider, replaces_options: true, ..LoadOptions::new(LoadMode::Push) };
    Ok(load(&mut cib, text, &options).map(|warnings| Edited { records: AgentRecords::keep(&live, &mut cib), cib, warnings }))
}

fn language_errors(errors: &[LanguageError]) -> Markup {
    html! {
        @if !errors.is_empty() {
            ul.findings { @for error in errors { li.bad data-line=(error.line) { "Line " (error.line) ": " (error.problem) } } }
        }
    }
}

async fn check_text(State(app): State<Shared>, Posted(session, fields): Posted<Fields>) -> Result<Markup, Problem> {
    let document = copy_to_change(&app, &session).await?.text;
    in_background(move || {
        Ok(match read(&document, fields.get("text"))? {
            Err(errors) => language_errors(&errors),
            Ok(Edited { cib, warnings, records }) => {
                let found = new_findings(&document, &cib.to_xml());
                html! {
                    (language_errors(&warnings))
                    @for note in records.notes() { p.verdict.notable { "Note: " (note) "." } }
                    (findings::list(&found, &agents::remarks(&document, &cib.to_xml()), &Lines::of(fields.get("text"))))
                }
            }
        })
    })
    .await?
}

async fn submit(State(app): State<Shared>, Posted(session, fields): Posted<Fields>) -> Result<Response, Problem> {
    let copy = copy_to_change(&app, &session).await?;
    in_background(move || {
        let (text, base) = (fields.get("text"), fields.get("base"));
        let again = |remarks: Markup| editor(&session, base, text, &remarks, Origin::User).into_response();
        let present = editable(&copy.text)?;
        let present_text = text_of(&session, present.clone());
        // The version would not tell whether changes were collected or cancelled since.
        if lines(base).eq(lines(&present_text)) {
            return Ok(match read(&copy.text, text)? {
                Err(errors) => again(language_errors(&errors)),
                Ok(Edited { cib, .. }) => {
                    collect(&session, replacement(Draft::LABEL_OF_TEXT.to_owned(), copy, &cib)).into_response()
                }
            });
        }
        // The text would take back what was changed since it was loaded, so the user gets one with the changes of both.
        let Some(Edited { cib: begun, .. }) = read(&copy.text, base)?.ok().filter(|_| !base.is_empty()) else {
            return Ok(again(html! {
                p.verdict.bad role="alert" {
                    "The configuration has changed, and the console can't tell how. Make your changes again in "
                    a href=(EDIT) target="_blank" { "the present one" } "."
                }
            }));
        };
        let own = match read(&begun.to_xml(), text)? {
            Ok(Edited { cib, .. }) => cib,
            Err(errors) => return Ok(again(language_errors(&errors))),
        };
        let mut merged = present.clone();
        merged.merge(&begun, &own);
        let lacks = Vec::from_iter(merged.lacks_of_change(&begun, &own));
        let notice = both_changes(&difference(&begun, &present), &difference(&begun, &own), &lacks);
        Ok(editor(&session, &present_text, &text_of(&session, merged), &notice, Origin::User).into_response())
    })
    .await?
}

/// The lines of a text, whichever line ends a browser has given it.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.split(['\r', '\n']).map(str::trim_end).filter(|line| !line.is_empty())
}

/// `lacks` are the elements whose change by the user is not in the text.
fn both_changes(theirs: &[CommandChange], own: &[CommandChange], lacks: &[String]) -> Markup {
    let changed: BTreeSet<&str> = theirs.iter().map(|change| change.element.as_str()).collect();
    let shared: Vec<&str> =
        own.iter().map(|change| change.element.as_str()).filter(|element| changed.contains(element)).collect();
    html! {
        p.verdict.notable role="alert" {
            "The configuration or your collected changes have changed since you began this text. The text above now has those changes \
             and your edit. Look at it, and show the plan again."
        }
        @if !shared.is_empty() {
            p.verdict.bad { "You both have changed " (shared.join(", ")) ". Check these: where you disagree, the text has the change of only one of you." }
        }
        @if !lacks.is_empty() {
            p.verdict.bad { "Your edit no longer applies to what was removed or moved meanwhile: " (lacks.join(", ")) "." }
        }
        div.columns {
            section #theirs { h2 { "What has changed meanwhile" } (changed_lines(theirs)) }
            section #own { h2 { "What you have changed" } (changed_lines(own)) }
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_backup_keeps_the_live_promotion_scores() {
        let text = |score| format!("node 1: alice attributes master-db={score} rack={score}\nprimitive db ocf:test:Db");
        let live = pengine::crm_language::parse(&text(5)).unwrap().0.to_xml();
        let Edited { cib, records, .. } = read(&live, &text(9)).ok().unwrap().unwrap();
        let now = write_hiding(&cib, &WriteOptions::default(), None);
        assert!(now.contains("master-db=5 rack=9") && !records.is_empty(), "{now}");
    }
}
