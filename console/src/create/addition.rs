//! Adds what a form has made to the configuration.

use axum::response::{IntoResponse, Response};
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{LoadMode, LoadOptions, Problem as LanguageProblem, load, set_value};

use crate::agents;
use crate::app::App;
use crate::change::collect;
use crate::document::{editable, replacement, working_copy};
use crate::problem::Problem;
use crate::session::Session;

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
) -> Result<Result<Response, String>, Problem> {
    let copy = working_copy(app, session).await?;
    let mut cib = editable(&copy.text)?;
    let provider = |name: &str| agents::catalog().usual_provider(name);
    let options = LoadOptions { provider: &provider, ..LoadOptions::new(LoadMode::Add) };
    if let Err(errors) = load(&mut cib, text, &options) {
        return Ok(Err(errors.iter().map(|error| error_text(&error.problem)).collect::<Vec<_>>().join("; ")));
    }
    if let Some(id) = staying.filter(|_| !has_stickiness(&cib)) {
        set_value(&mut cib, &format!("{id}.meta.{STICKINESS}"), Some(USUAL_STICKINESS))
            .map_err(|error| Problem::Internal(error.to_string()))?;
        label += &format!(". It stays on its node when other services start or stop ({STICKINESS}={USUAL_STICKINESS})");
    }
    Ok(Ok(collect(session, replacement(label, copy, &cib)).into_response()))
}

/// Whether the cluster has a default that keeps services on their nodes, or lets them go.
fn has_stickiness(cib: &EditableCib) -> bool {
    let mut defaults = cib.section("rsc_defaults").into_iter().flat_map(ElementRef::descendants);
    defaults.any(|default| default.attr("name") == Some(STICKINESS))
}

/// An error for somebody who fills a form. The text of the engine names commands.
fn error_text(error: &LanguageProblem) -> String {
    match error {
        LanguageProblem::Exists { id } => format!("There is '{id}' already. Choose another name."),
        error => error.to_string(),
    }
}
