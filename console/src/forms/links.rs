//! The links from the page of a resource or node to its forms.

use maud::{Markup, html};
use pengine::cib::{ConfiguredResource, EditableCib};

use super::constraints;
use super::names::resource;
use crate::links::{encoded, form_path};
use crate::session::{Rights, Session};

pub(crate) fn form_link(kind: &str, id: Option<&str>, text: &str) -> Markup {
    html! { a.button href=(form_path(kind, id)) { (text) } }
}

/// A link to the form for something new, in which a service is chosen.
pub(super) fn new_link(kind: &str, service: Option<&str>, text: &str) -> Markup {
    let query = service.map(|service| format!("?service={}", encoded(service))).unwrap_or_default();
    html! { a.button href={ (form_path(kind, None)) (query) } { (text) } }
}

/// The constraints of a resource, and the links to all its forms.
pub(crate) fn of_service(session: &Session, cib: &EditableCib, id: &str) -> Markup {
    let Some(element) = resource(cib, id) else { return html! {} };
    let is_outermost = element.parent().is_some_and(|parent| parent.name() == "resources");
    let may_be_cloned = is_outermost && matches!(element.name(), "primitive" | "group") && session.user.rights != Rights::Look;
    let forms = [
        (element.name() == "group", "group", "Members"),
        (ConfiguredResource::of(element).is_fence_device(), "device", "Fencing settings"),
        (element.name() == "primitive", "operations", "Operations"),
        (true, "meta", "Meta attributes"),
        (element.name() == "primitive", "needs", "Needed capacities"),
    ];
    html! {
        section { h2 { "Constraints" } (constraints::of_service(session, cib, element)) }
        section {
            h2 { "Settings" }
            div.buttons {
                @for (_, kind, text) in forms.into_iter().filter(|(has_it, ..)| *has_it) { (form_link(kind, Some(id), text)) }
                @if may_be_cloned { (new_link("clone", Some(id), "Make a clone of it")) }
            }
        }
    }
}
