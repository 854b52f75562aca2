//! The parameters of a service, with what its agent says about them.

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use axum::response::{IntoResponse, Redirect, Response};
use maud::{Markup, html};
use pengine::agent::{AgentMetadata, AgentParameter, SecretNames, ValueType};
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{element, set_value};
use pengine_host::agents::addresses;

use crate::access::Posted;
use crate::agents;
use crate::app::Shared;
use crate::change::offer;
use crate::cluster::in_background;
use crate::document::{copy_to_change, editable, replacement};
use crate::fields::{Fields, contested};
use crate::layout::{page, token_field};
use crate::links::service_path;
use crate::problem::Problem;
use crate::session::{Rights, Session};

/// The prefix of the names of fields with parameters.
pub(crate) const PREFIX: &str = "p:";
/// The prefix of the names of fields with the values that the user saw at first.
const OLD_PREFIX: &str = "old:";

/// The parameters that are set, and a form that changes them. `typed` is a form that comes back.
pub(super) fn form(session: &Session, definition: ElementRef<'_>, typed: Option<&Fields>) -> Markup {
    let mut set = values(definition);
    let seen: BTreeMap<&str, &str> = typed.into_iter().flat_map(|typed| typed.with_prefix(OLD_PREFIX)).collect();
    let typed: BTreeMap<&str, &str> = typed.into_iter().flat_map(|typed| typed.with_prefix(PREFIX)).collect();
    for (name, _) in typed.iter().filter(|(_, value)| !value.is_empty()) {
        set.entry(name).or_default();
    }
    let agent = pengine_host::agents::agent_of(definition);
    let metadata = agent.as_ref().map(agents::metadata);
    let known = metadata.as_ref().and_then(|metadata| metadata.as_ref().ok());
    let secrets = secrets(definition, known);
    let id = definition.id().unwrap_or_default();
    html! {
        @if let Some(agent) = &agent { p { "Agent: " code { (agent) } @if let Some(known) = known { ". " (known.summary) } } }
        @if let Some(Err(problem)) = &metadata { p.soft { (problem) "." } }
        @if session.user.rights == Rights::Look {
            dl { @for (name, value) in &set { dt { (name) } dd { @if secrets.hides(name) { "(hidden)" } @else { (secrets.shown(name, value)) } } } }
        } @else {
            form method="post" action={ (service_path(id)) "/parameters" } {
                (token_field(session))
                @for (name, value) in &set {
                    @let changed = typed.get(name).filter(|&typed| seen.get(name) != Some(typed));
                    (changed_field(name, value, changed.unwrap_or(value), parameter(known, name), &secrets))
                }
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

fn values(definition: ElementRef<'_>) -> BTreeMap<&str, &str> {
    let lists = definition.children_named("instance_attributes").flat_map(|list| list.children_named("nvpair"));
    lists.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value")?))).collect()
}

fn parameter<'m>(known: Option<&'m AgentMetadata>, name: &str) -> Option<&'m AgentParameter> {
    known.and_then(|known| known.parameters.iter().find(|parameter| parameter.name == name))
}

/// The secret parameters of a resource. Its history knows them even if its agent isn't installed on this machine.
fn secrets(definition: ElementRef<'_>, known: Option<&AgentMetadata>) -> SecretNames {
    let cib = std::iter::successors(Some(definition), |element| element.parent()).last().unwrap_or(definition);
    SecretNames::default().with_agent(known).with_history(cib)
}

/// A field for a parameter. An empty one means the default of the agent; an empty secret stays as it is.
pub(crate) fn field(name: &str, value: &str, parameter: Option<&AgentParameter>) -> Markup {
    let marked = parameter.is_some_and(|parameter| parameter.private).then_some(name);
    changed_field(name, value, value, parameter, &SecretNames::default().with_marked(marked))
}

/// The same with a value that is typed, and not saved yet.
fn changed_field(name: &str, old: &str, value: &str, parameter: Option<&AgentParameter>, secrets: &SecretNames) -> Markup {
    let field = format!("{PREFIX}{name}");
    let default = parameter.and_then(|parameter| parameter.default.as_deref()).filter(|default| !default.is_empty());
    let is_secret = secrets.hides(name);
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
            input #(field) name=(field) type="password" autocomplete="new-password" placeholder=[(!old.is_empty()).then_some("unchanged")];
        } @else {
            input #(field) name=(field) value=(value) placeholder=[default.map(|default| format!("default: {default}"))];
        }
        @if !is_secret { input type="hidden" name={ (OLD_PREFIX) (name) } value=(old); }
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
) -> Result<Response, Problem> {
    let copy = copy_to_change(&app, &session).await?;
    let document = copy.text.clone();
    let mut cib = editable(&document)?;
    let agent = element(&cib, &id).and_then(pengine_host::agents::agent_of);
    let known = in_background(move || agents::metadata(&agent?).ok()).await?;
    let reason = match set_parameters(&mut cib, &id, &fields, known.as_ref()) {
        Ok(changed) if changed.is_empty() => {
            return Ok(Redirect::to(&format!("{}?unchanged=true", service_path(&id))).into_response());
        }
        Ok(changed) => {
            match offer(&app, &session, replacement(format!("Change {id}: {}", changed.join(", ")), copy, &cib)).await? {
                Ok(plan) => return Ok(plan.into_response()),
                Err(reason) => reason,
            }
        }
        Err(reason) => reason,
    };
    in_background(move || {
        let cib = editable(&document)?;
        let definition = element(&cib, &id).ok_or_else(|| Problem::Invalid(reason.clone()))?;
        let title = format!("Parameters of {id}");
        let content = html! {
            h1 { (title) }
            p.verdict.bad role="alert" { (reason) @if has_typed_secret(&fields) { " Type the password again, too." } }
            (form(&session, definition, Some(&fields)))
            p { a href=(service_path(&id)) { "Back" } }
        };
        Ok(page(&session, "", &title, &content).into_response())
    })
    .await?
}

/// The value that the user saw at first. A secret has none.
fn old_value<'f>(fields: &'f Fields, name: &str) -> Option<&'f str> {
    fields.with_prefix(OLD_PREFIX).find(|(at, _)| *at == name).map(|(_, value)| value)
}

fn has_typed_secret(fields: &Fields) -> bool {
    fields.with_prefix(PREFIX).any(|(name, value)| !value.is_empty() && old_value(fields, name).is_none())
}

/// Sets the parameters that the user has changed, and names them. An error is a sentence for the user.
fn set_parameters(
    cib: &mut EditableCib,
    id: &str,
    fields: &Fields,
    known: Option<&AgentMetadata>,
) -> Result<Vec<String>, String> {
    let mistake = |cib: &EditableCib| element(cib, id).and_then(addresses::mistake);
    let old_mistake = mistake(cib);
    let secrets = element(cib, id).map(|definition| secrets(definition, known)).unwrap_or_default();
    let mut changed = Vec::new();
    for (name, new) in fields.with_prefix(PREFIX) {
        let old = old_value(fields, name);
        // What the user left alone stays as it is now. Somebody else may have changed it meanwhile.
        if old.unwrap_or_default() == new {
            continue;
        }
        let present = element(cib, id).and_then(|definition| values(definition).get(name).copied()).unwrap_or_default();
        if old.is_some_and(|old| old != present) && present != new {
            return Err(contested(name, &secrets.shown(name, present)));
        }
        if new.is_empty() && known.zip(parameter(known, name)).is_some_and(|(known, parameter)| known.is_needed(parameter)) {
            return Err(format!("The agent needs {name}."));
        }
        set_value(cib, &format!("{id}.params.{name}"), (!new.is_empty()).then_some(new)).map_err(|error| format!("{error}."))?;
        changed.push(change_text(name, new, old.is_none() || secrets.hides(name)));
    }
    mistake(cib).filter(|new| Some(new) != old_mistake.as_ref()).map_or(Ok(changed), |mistake| Err(format!("{mistake}.")))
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
