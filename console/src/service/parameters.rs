//! The parameters of a service, with what its agent says about them.

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use axum::response::Redirect;
use maud::{Markup, html};
use pengine::agent::{AgentMetadata, AgentParameter, Secrecy, ValueType};
use pengine::cib::ElementRef;
use pengine::crm_language::set_value;

use crate::access::Posted;
use crate::agents;
use crate::app::Shared;
use crate::change::collect;
use crate::document::{editable, replacement, working_copy};
use crate::fields::Fields;
use crate::layout::token_field;
use crate::links::service_path;
use crate::problem::Problem;
use crate::session::{Rights, Session};

/// The prefix of the names of fields with parameters.
pub(crate) const PREFIX: &str = "p:";
/// The prefix of the names of fields with the values that the user saw at first.
const OLD_PREFIX: &str = "old:";

/// The parameters that are set, and a form that changes them.
pub(super) fn form(session: &Session, definition: ElementRef<'_>) -> Markup {
    let lists = definition.children_named("instance_attributes").flat_map(|list| list.children_named("nvpair"));
    let set: BTreeMap<&str, &str> = lists.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value")?))).collect();
    let agent = pengine_host::agents::agent_of(definition);
    let metadata = agent.as_ref().map(agents::metadata);
    let known = metadata.as_ref().and_then(|metadata| metadata.as_ref().ok());
    let id = definition.id().unwrap_or_default();
    html! {
        @if let Some(agent) = &agent { p { "Agent: " code { (agent) } @if let Some(known) = known { ". " (known.summary) } } }
        @if let Some(Err(problem)) = &metadata { p.soft { (problem) "." } }
        @if session.user.rights == Rights::Look {
            dl { @for (name, value) in &set { dt { (name) } dd { (shown(known, name, value)) } } }
        } @else {
            form method="post" action={ (service_path(id)) "/parameters" } {
                (token_field(session))
                @for (name, value) in &set { (field(name, value, parameter(known, name))) }
                @if let Some(known) = known {
                    details {
                        summary { "Other parameters" }
                        @for other in known.parameters.iter().filter(|other| !set.contains_key(other.name.as_str()) && !other.deprecated) {
                            (field(&other.name, "", Some(other)))
                        }
                    }
                }
                div.buttons { button { "Show the plan" } }
            }
        }
    }
}

fn parameter<'m>(known: Option<&'m AgentMetadata>, name: &str) -> Option<&'m AgentParameter> {
    known.and_then(|known| known.parameters.iter().find(|parameter| parameter.name == name))
}

/// A value for somebody who may only look. Secrets are hidden.
fn shown<'v>(known: Option<&AgentMetadata>, name: &str, value: &'v str) -> &'v str {
    if is_secret(name, parameter(known, name)) { "(hidden)" } else { value }
}

fn is_secret(name: &str, parameter: Option<&AgentParameter>) -> bool {
    Secrecy::of(name, parameter.is_some_and(|parameter| parameter.private)).is_hidden()
}

/// A field for a parameter. An empty one means the default of the agent; an empty secret stays as it is.
pub(crate) fn field(name: &str, value: &str, parameter: Option<&AgentParameter>) -> Markup {
    let field = format!("{PREFIX}{name}");
    let default = parameter.and_then(|parameter| parameter.default.as_deref()).filter(|default| !default.is_empty());
    let is_secret = is_secret(name, parameter);
    let choices: Vec<&str> = match parameter.map(|parameter| &parameter.value) {
        Some(ValueType::Choice(choices)) => choices.iter().map(String::as_str).collect(),
        Some(ValueType::Boolean) => vec!["true", "false"],
        _ => Vec::new(),
    };
    html! {
        label for=(field) {
            (name)
            @if parameter.is_some_and(|parameter| parameter.required) { " " small { "(needed)" } }
        }
        @if !choices.is_empty() && (value.is_empty() || choices.contains(&value)) {
            select #(field) name=(field) {
                option value="" { @match default { Some(default) => { "default: " (default) }, None => "default" } }
                @for choice in choices { option selected[choice == value] { (choice) } }
            }
        } @else if is_secret {
            input #(field) name=(field) type="password" autocomplete="new-password" placeholder=[(!value.is_empty()).then_some("unchanged")];
        } @else {
            input #(field) name=(field) value=(value) placeholder=[default.map(|default| format!("default: {default}"))];
        }
        @if !is_secret { input type="hidden" name={ (OLD_PREFIX) (name) } value=(value); }
        @if let Some(parameter) = parameter { small { (parameter.summary) } }
    }
}

/// Names a changed parameter for the plan and the log. The form shows no old value of a secret, and its new one must not appear either.
fn change_text(name: &str, new: &str, is_secret: bool) -> String {
    if is_secret || new.is_empty() { name.to_owned() } else { format!("{name}={new}") }
}

/// Collects the new values as one change.
pub(super) async fn change(
    State(app): State<Shared>,
    Path(id): Path<String>,
    Posted(session, fields): Posted<Fields>,
) -> Result<Redirect, Problem> {
    let copy = working_copy(&app, &session).await?;
    let mut cib = editable(&copy.text)?;
    let invalid = |error: pengine::crm_language::EditError| Problem::Invalid(error.to_string());
    let mut changed = Vec::new();
    for (name, new) in fields.with_prefix(PREFIX) {
        let old = fields.with_prefix(OLD_PREFIX).find(|(at, _)| *at == name).map(|(_, value)| value);
        // What the user left alone stays as it is now. Somebody else may have changed it meanwhile.
        if old.unwrap_or_default() == new {
            continue;
        }
        let path = format!("{id}.params.{name}");
        set_value(&mut cib, &path, (!new.is_empty()).then_some(new)).map_err(invalid)?;
        changed.push(change_text(name, new, old.is_none()));
    }
    if changed.is_empty() {
        return Ok(Redirect::to(&format!("{}?unchanged=true", service_path(&id))));
    }
    Ok(collect(&session, replacement(format!("Change {id}: {}", changed.join(", ")), copy, &cib)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_of_a_secret_has_no_old_value_so_its_new_one_is_not_told() {
        let secret = AgentParameter {
            name: "token".to_owned(),
            required: false,
            unique: false,
            reloadable: false,
            private: true,
            value: ValueType::Text,
            default: None,
            summary: String::new(),
            description: String::new(),
            deprecated: false,
            successor: None,
        };
        let form = field("token", "hidden", Some(&secret)).into_string();
        assert!(!form.contains(OLD_PREFIX) && !form.contains("hidden"), "{form}");
        assert_eq!([change_text("token", "new", true), change_text("ip", "new", false)], ["token", "ip=new"]);
    }
}
