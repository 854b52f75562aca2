//! Adds what a form has made to the configuration.

use std::collections::BTreeSet;

use axum::response::{IntoResponse, Response};
use maud::{Markup, html};
use pengine::cib::edit::has_chosen_stickiness;
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{LoadMode, LoadOptions, Problem as LanguageProblem, load, set_value};
use pengine_host::agents::addresses;

use crate::agents;
use crate::app::App;
use crate::change::offer;
use crate::document::{editable, replacement, working_copy};
use crate::fields::Fields;
use crate::forms::switch_fencing_on;
use crate::problem::Problem;
use crate::session::Session;

/// The field that asks for a service that doesn't start yet.
const STOPPED: &str = "stopped";
/// The field that asks to switch fencing on.
const FENCES: &str = "fences";
/// The meta-attribute that keeps a service on its node.
const STICKINESS: &str = "resource-stickiness";
/// Enough to outweigh an even distribution, and less than usual preferences for a node.
const USUAL_STICKINESS: &str = "100";

/// Adds a text in the language of `crm configure` to the configuration, as a collected change. The service `staying` gets a stickiness if the
/// cluster has no default. The inner error is for the user.
pub(super) async fn add(
    app: &App,
    session: &Session,
    mut label: String,
    text: &str,
    staying: Option<&str>,
    fields: &Fields,
) -> Result<Result<Response, String>, Problem> {
    let copy = working_copy(app, session).await?;
    let mut cib = editable(&copy.text)?;
    let known: BTreeSet<String> = outermost(&cib).into_iter().collect();
    if let Err(errors) = load_new(&mut cib, text) {
        return Ok(Err(errors));
    }
    let services = cib.section("resources").into_iter().flat_map(ElementRef::children);
    let new_ones = services.filter(|service| service.id().is_some_and(|id| !known.contains(id)));
    if let Some(mistake) = new_ones.flat_map(ElementRef::descendants).find_map(addresses::mistake) {
        return Ok(Err(format!("{mistake}.")));
    }
    if let Some(id) = staying.filter(|_| !has_chosen_stickiness(&cib)) {
        set_value(&mut cib, &format!("{id}.meta.{STICKINESS}"), Some(USUAL_STICKINESS))
            .map_err(|error| Problem::Internal(error.to_string()))?;
        label += &format!(". It stays on its node when other resources start or stop ({STICKINESS}={USUAL_STICKINESS})");
    }
    let new: Vec<String> = outermost(&cib).into_iter().filter(|id| !known.contains(id)).collect();
    if !fields.get(STOPPED).is_empty() {
        for id in &new {
            set_value(&mut cib, &format!("{id}.meta.target-role"), Some("Stopped"))
                .map_err(|error| Problem::Internal(error.to_string()))?;
        }
        label += ". It stays stopped until you start it";
    } else if !fields.get(FENCES).is_empty() && switch_fencing_on(&mut cib) {
        label += ", and switch fencing on";
    }
    Ok(offer(app, session, replacement(label, copy, &cib)).await?.map(IntoResponse::into_response))
}

/// The choice to create a service without starting it.
pub(super) fn stopped_field(filled: Option<&Fields>) -> Markup {
    let is_checked = filled.is_some_and(|filled| !filled.get(STOPPED).is_empty());
    html! { label.check { input type="checkbox" name=(STOPPED) checked[is_checked]; "Create it stopped, for example to add constraints first" } }
}

/// The hidden field of a form whose devices can fence all nodes.
pub(super) fn fencing_field() -> Markup {
    html! { input type="hidden" name=(FENCES) value="true"; }
}

fn load_new(cib: &mut EditableCib, text: &str) -> Result<(), String> {
    let provider = |name: &str| agents::catalog().usual_provider(name);
    let options = LoadOptions { provider: &provider, ..LoadOptions::new(LoadMode::Add) };
    let loaded = load(cib, text, &options).map(drop);
    loaded.map_err(|errors| errors.iter().map(|error| error_text(&error.problem)).collect::<Vec<_>>().join("; "))
}

fn outermost(cib: &EditableCib) -> Vec<String> {
    cib.section("resources").into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id).map(str::to_owned).collect()
}

/// An error for somebody who fills a form. The text of the engine names commands.
fn error_text(error: &LanguageProblem) -> String {
    match error {
        LanguageProblem::Exists { id } => format!("There is '{id}' already. Choose another name."),
        error => error.to_string(),
    }
}
