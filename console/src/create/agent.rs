//! A new service of any agent, with a form made from the agent's meta-data.

use axum::extract::{Query, State};
use axum::response::{IntoResponse, Response};
use maud::{Markup, html};
use pengine::agent::{AgentClass, AgentMetadata, AgentName, advised_operations};
use pengine::crm_language::draft::{Operation, Primitive};
use serde::Deserialize;

use super::addition::{add, stopped_field};
use super::search;
use crate::access::{Posted, Visitor};
use crate::agents;
use crate::app::Shared;
use crate::cluster::in_background;
use crate::fields::Fields;
use crate::layout::{page, token_field};
use crate::links::CREATE;
use crate::problem::Problem;
use crate::service::{PREFIX, field};
use crate::session::Session;

/// The parameter of each fence device that names its nodes.
const HOST_LIST: &str = "pcmk_host_list";

/// The agent that somebody looks for: its name, or some words.
#[derive(Debug, Deserialize)]
pub(super) struct Wanted {
    #[serde(default)]
    name: String,
}

/// Shows the form for an agent, or the agents that fit.
pub(super) async fn show(Visitor(session): Visitor, Query(Wanted { name }): Query<Wanted>) -> Result<Markup, Problem> {
    in_background(move || match name.parse::<AgentName>().ok().filter(|agent| agents::catalog().is_installed(agent)) {
        Some(agent) => {
            let metadata = agents::metadata(&agent).map_err(Problem::Missing)?;
            Ok(agent_page(&session, &agent, &metadata, None, ""))
        }
        None => {
            let content = html! { h1 { "Create a resource" } (search::form(&name)) (search::results(&search::find(&name))) };
            Ok(page(&session, CREATE, "Create", &content))
        }
    })
    .await?
}

fn agent_page(session: &Session, agent: &AgentName, metadata: &AgentMetadata, filled: Option<&Fields>, problem: &str) -> Markup {
    let value = |name: &str| filled.map(|filled| filled.get(&format!("{PREFIX}{name}"))).unwrap_or_default();
    let (needed, others): (Vec<_>, Vec<_>) =
        metadata.parameters.iter().filter(|parameter| !parameter.deprecated).partition(|parameter| parameter.required);
    let content = html! {
        h1 { "New resource: " (agent.type_name) }
        p { (metadata.summary) }
        @if !problem.is_empty() { p.verdict.bad role="alert" { (problem) } }
        form method="post" action="/create/agent" {
            (token_field(session))
            input type="hidden" name="agent" value=(agent);
            label for="id" { "Name" }
            input #id name="id" required value=(filled.map(|filled| filled.get("id")).unwrap_or_default());
            @for parameter in needed { (field(&parameter.name, value(&parameter.name), Some(parameter))) }
            @if agent.class == AgentClass::Stonith {
                (field(HOST_LIST, value(HOST_LIST), None))
                small { "The nodes that the device can fence, with blanks between them. Leave it empty if the device knows their names." }
            }
            details open[others.iter().any(|other| !value(&other.name).is_empty())] {
                summary { "Other parameters" }
                @for parameter in others { (field(&parameter.name, value(&parameter.name), Some(parameter))) }
            }
            (stopped_field(filled))
            div.buttons { button.main { "Show the plan" } a href=(CREATE) { "Back" } }
        }
        details { summary { "About this agent" } @for paragraph in metadata.description.split("\n\n") { p { (paragraph) } } }
    };
    page(session, CREATE, "Create", &content)
}

/// Adds the service, with the operations that the agent advises.
pub(super) async fn create(State(app): State<Shared>, Posted(session, fields): Posted<Fields>) -> Result<Response, Problem> {
    let agent: AgentName = fields.get("agent").parse().map_err(|error| Problem::Invalid(format!("{error}")))?;
    let asked = agent.clone();
    let metadata = in_background(move || agents::metadata(&asked)).await?.map_err(Problem::Missing)?;
    let text = definition(&agent, &metadata, &fields);
    Ok(match add(&app, &session, format!("Create {}", fields.get("id")), &text, None, &fields).await? {
        Ok(response) => response,
        Err(problem) => agent_page(&session, &agent, &metadata, Some(&fields), &problem).into_response(),
    })
}

/// The command that defines the service.
fn definition(agent: &AgentName, metadata: &AgentMetadata, fields: &Fields) -> String {
    let set = fields.with_prefix(PREFIX).filter(|(_, value)| !value.is_empty());
    let primitive = Primitive {
        id: fields.get("id").to_owned(),
        agent: agent.to_string(),
        parameters: set.map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
        operations: advised_operations(metadata).iter().map(Operation::from).collect(),
        ..Primitive::default()
    };
    primitive.to_text()
}
