//! Deletes an element, or takes a group or clone apart.

use axum::extract::{Path, State};
use axum::response::Redirect;
use maud::{Markup, html};
use pengine::cib::edit::{Sets, is_resource, pairs_named};
use pengine::cib::{EditableCib, ElementId, ElementRef, is_true};
use pengine::crm_language::{element, remove};
use pengine_control::ResourceStatus;

use crate::access::Posted;
use crate::app::{App, Shared};
use crate::change::collect;
use crate::document::{editable, replacement, working_copy};
use crate::fields::Fields;
use crate::layout::token_field;
use crate::links::{path_below, service_id};
use crate::problem::Problem;
use crate::session::{Rights, Session};

const META: &str = "meta_attributes";

/// A meta attribute, and whether a value of it holds a service back.
type Switch = (&'static str, fn(&str) -> bool);
const STATES: [Switch; 3] = [
    ("target-role", |role| role.eq_ignore_ascii_case("stopped")),
    ("is-managed", |value| !is_true(value)),
    ("maintenance", is_true),
];

/// What happens to the resources in a group, clone or bundle that is removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Parts {
    Go,
    Stay,
}

/// The button that deletes an element.
pub(crate) fn button(session: &Session, id: &str) -> Markup {
    post(session, &path_below("/delete", id), "Delete")
}

pub(super) fn dissolution_button(session: &Session, id: &str) -> Markup {
    post(session, &path_below("/dissolve", id), "Take it apart, and keep its services")
}

fn post(session: &Session, path: &str, text: &str) -> Markup {
    html! {
        @if session.user.rights != Rights::Look {
            form.inline method="post" action=(path) { (token_field(session)) button.danger { (text) } }
        }
    }
}

pub(super) async fn delete(
    State(app): State<Shared>,
    Path(id): Path<String>,
    Posted(session, _): Posted<Fields>,
) -> Result<Redirect, Problem> {
    plan(&app, &session, &id, Parts::Go).await
}

pub(super) async fn dissolve(
    State(app): State<Shared>,
    Path(id): Path<String>,
    Posted(session, _): Posted<Fields>,
) -> Result<Redirect, Problem> {
    plan(&app, &session, &id, Parts::Stay).await
}

/// A member that leaves a stopped or unmanaged group or clone stays stopped or unmanaged.
pub(super) fn keep_state(cib: &mut EditableCib, whole: ElementId, member: ElementId) {
    for (name, is_meant) in STATES {
        let around = std::iter::successors(Some(cib.element(whole)), |at| at.parent());
        let value = around
            .flat_map(|owner| pairs_named(owner, META, name))
            .filter_map(|pair| pair.attr("value"))
            .find(|value| is_meant(value));
        if let Some(value) = value.map(str::to_owned) {
            Sets::of(cib.tree_mut(), member, META).set(name, Some(&value));
        }
    }
}

/// The daemon stops what runs before it removes it.
async fn plan(app: &App, session: &Session, id: &str, parts: Parts) -> Result<Redirect, Problem> {
    let copy = working_copy(app, session).await?;
    let mut cib = editable(&copy.text)?;
    let found = element(&cib, id).ok_or_else(|| Problem::Missing(format!("There is no '{id}' in the configuration.")))?;
    let inner = found.descendants().skip(1).filter(|part| parts == Parts::Go && is_resource(part.name()));
    let all: Vec<String> = [id].into_iter().chain(inner.filter_map(ElementRef::id)).map(str::to_owned).collect();
    let view = app.cluster.fresh_view(&session.user).await?;
    let stays = |at: &&ResourceStatus| !at.managed && all.iter().any(|part| part == service_id(&at.id));
    if let Some((part, node)) =
        view.status.resources.iter().filter(stays).find_map(|at| Some((service_id(&at.id), at.node.as_ref()?)))
    {
        return Err(Problem::Invalid(format!(
            "Nothing was deleted. {part} is active on {node}, and the cluster can't stop it: it is unmanaged, blocked or in maintenance. \
             It would go on running without the cluster."
        )));
    }
    let is_listed =
        |level: &ElementRef<'_>| level.attr("devices").is_some_and(|devices| devices.split(',').any(|device| device == id));
    if let Some(level) = cib.section("fencing-topology").into_iter().flat_map(ElementRef::children).find(is_listed) {
        let node = level.attr("target").unwrap_or("some nodes");
        return Err(Problem::Invalid(format!("Nothing was deleted. First take {id} out of the fencing levels of {node}.")));
    }
    if parts == Parts::Stay {
        let (whole, members) = (found.element_id(), found.children().filter(|part| is_resource(part.name())));
        let members: Vec<ElementId> = members.map(ElementRef::element_id).collect();
        members.into_iter().for_each(|member| keep_state(&mut cib, whole, member));
    }
    let removed = remove(&mut cib, &all).map_err(|error| Problem::Missing(error.to_string()))?;
    let others: Vec<&str> = removed.iter().map(String::as_str).filter(|other| *other != id).collect();
    let label = match (parts, others.join(", ")) {
        (Parts::Go, others) if others.is_empty() => format!("Delete {id}"),
        (Parts::Go, others) => format!("Delete {id}, and with it {others}"),
        (Parts::Stay, others) if others.is_empty() => format!("Take {id} apart"),
        (Parts::Stay, others) => format!("Take {id} apart, and delete {others}"),
    };
    Ok(collect(session, replacement(label, copy, &cib)))
}
