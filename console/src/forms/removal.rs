//! Deletes an element, or takes a group or clone apart.

use axum::extract::{Path, State};
use axum::response::Redirect;
use maud::{Markup, html};
use pengine::cib::edit::{is_resource, keep_switches};
use pengine::cib::{ElementId, ElementRef};
use pengine::crm_language::{element, remove};
use pengine_controller::rejection::{Unstoppable, stops_before_removal};

use crate::access::Posted;
use crate::app::{App, Shared};
use crate::change::collect;
use crate::document::{editable, replacement, working_copy};
use crate::fields::Fields;
use crate::layout::token_field;
use crate::links::{path_below, service_id};
use crate::problem::Problem;
use crate::session::{Rights, Session};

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
    post(session, &path_below("/dissolve", id), "Take it apart, and keep its resources")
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

/// The daemon stops what runs before it removes it.
async fn plan(app: &App, session: &Session, id: &str, parts: Parts) -> Result<Redirect, Problem> {
    let copy = working_copy(app, session).await?;
    let mut cib = editable(&copy.text)?;
    let found = element(&cib, id).ok_or_else(|| Problem::Missing(format!("There is no '{id}' in the configuration.")))?;
    let inner = found.descendants().skip(1).filter(|part| parts == Parts::Go && is_resource(part.name()));
    let all: Vec<String> = [id].into_iter().chain(inner.filter_map(ElementRef::id)).map(str::to_owned).collect();
    let view = app.cluster.fresh_view(&session.user).await?;
    let running = view.status.resources.iter().filter(|found| found.node.is_some() && stops_before_removal(&found.agent));
    let running = running.map(|found| (service_id(&found.id), found.managed, found.blocked));
    if let Some(found) = Unstoppable::among(running.filter(|(service, ..)| all.iter().any(|part| part == service))) {
        return Err(Problem::Invalid(format!(
            "Nothing was deleted. The cluster can't stop {}, because it is {}. It would go on running without the cluster.",
            Vec::from_iter(found.primitives).join(", "),
            if found.are_blocked { "blocked by a failure" } else { "unmanaged or in maintenance" }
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
        members.into_iter().for_each(|member| keep_switches(cib.tree_mut(), whole, member));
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
