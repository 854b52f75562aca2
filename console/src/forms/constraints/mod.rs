//! Colocations, orders and locations: their list, their sentences and their forms.

mod colocation;
mod location;
mod order;
mod strength;

use axum::extract::{Query, State};
use maud::{Markup, html};
use pengine::cib::{EditableCib, ElementId, ElementRef, names_in};
use serde::Deserialize;

use super::form::{Extra, Field, Form, Mistake, Section};
use super::links::new_link;
use super::names::{self, name_field, new_id};
use super::removal;
use super::values::Values;
use crate::access::Visitor;
use crate::app::Shared;
use crate::cluster::in_background;
use crate::document::{editable, working_copy};
use crate::layout::page;
use crate::links::{CONSTRAINTS, EDIT, form_path};
use crate::problem::Problem;
use crate::session::{Rights, Session};

pub(super) use colocation::Colocation;
pub(super) use location::Location;
pub(super) use order::Order;

/// A longer list gets a filter.
const FEW: usize = 20;

/// A kind of constraints that has a form.
struct Kind {
    element: &'static str,
    /// Its name, also in the path of its form.
    name: &'static str,
    heading: &'static str,
    about: &'static str,
    /// Says what a constraint means. `None` if the form can't hold it.
    sentence: fn(ElementRef<'_>) -> Option<String>,
}

const KINDS: [&Kind; 3] = [&colocation::KIND, &order::KIND, &location::KIND];

fn all(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("constraints").into_iter().flat_map(ElementRef::children)
}

/// The constraints that the list shows.
#[derive(Debug, Deserialize)]
pub(super) struct Filter {
    /// A part of the id, or of the name of a service or node.
    #[serde(default)]
    name: String,
}

impl Filter {
    fn takes(&self, constraint: ElementRef<'_>) -> bool {
        let part = self.name.trim().to_lowercase();
        names_in(constraint).chain(constraint.id()).chain(constraint.attr("node")).any(|name| name.to_lowercase().contains(&part))
    }

    fn form(&self, shown: usize, all: usize) -> Markup {
        html! {
            @if all > FEW || !self.name.is_empty() {
                form.buttons method="get" action=(CONSTRAINTS) role="search" {
                    input type="search" name="name" value=(self.name) aria-label="Part of the name of a resource, node or constraint" placeholder="Part of a name";
                    button { "Filter" }
                    @if shown < all { span.soft { (shown) " of " (all) " constraints" } a href=(CONSTRAINTS) { "Show all" } }
                }
            }
        }
    }
}

pub(super) async fn list(
    Visitor(session): Visitor,
    State(app): State<Shared>,
    Query(filter): Query<Filter>,
) -> Result<Markup, Problem> {
    let document = working_copy(&app, &session).await?.text;
    in_background(move || {
        let cib = editable(&document)?;
        let shown: Vec<_> = all(&cib).filter(|&constraint| filter.takes(constraint)).collect();
        let others: Vec<_> = shown.iter().copied().filter(|at| KINDS.iter().all(|kind| kind.element != at.name())).collect();
        let content = html! {
            h1 { "Constraints" }
            (filter.form(shown.len(), all(&cib).count()))
            @for kind in KINDS {
                @let found: Vec<_> = shown.iter().copied().filter(|constraint| constraint.name() == kind.element).collect();
                h2 { (kind.heading) }
                p.about { (kind.about) }
                (sentences(&session, &found))
                div.buttons { (kind.new_link(&session, None)) }
            }
            @if !others.is_empty() { h2 { "Others" } (sentences(&session, &others)) }
        };
        Ok(page(&session, CONSTRAINTS, "Constraints", &content))
    })
    .await?
}

/// The constraints that name a resource, or what it is a part of.
pub(super) fn of_service(session: &Session, cib: &EditableCib, service: ElementRef<'_>) -> Markup {
    let family: Vec<ElementRef<'_>> = std::iter::successors(Some(service), |at| at.parent()).collect();
    let found: Vec<_> = all(cib).filter(|&at| names_in(at).any(|id| family.iter().any(|own| own.id() == Some(id)))).collect();
    let chosen = family.iter().find(|at| matches!(at.name(), "clone" | "master" | "bundle")).unwrap_or(&service).id();
    html! { (sentences(session, &found)) div.buttons { @for kind in KINDS { (kind.new_link(session, chosen)) } } }
}

fn sentences(session: &Session, constraints: &[ElementRef<'_>]) -> Markup {
    let entry = |constraint: ElementRef<'_>| {
        let id = constraint.id().unwrap_or_default();
        let kind = KINDS.into_iter().find(|kind| kind.element == constraint.name());
        html! {
            @if let Some((kind, sentence)) = kind.and_then(|kind| Some((kind, (kind.sentence)(constraint)?))) {
                span { (sentence) " " small { (id) } }
                @if session.user.rights != Rights::Look {
                    a href=(form_path(kind.name, Some(id))) aria-label={ "Change " (id) } { "Change" }
                }
            } @else {
                @let resources = names_in(constraint).collect::<Vec<_>>().join(", ");
                span { (id) @if !resources.is_empty() { ", for " (resources) "," } " has no form. The " a href=(EDIT) { "text" } " has it." }
            }
            (removal::button(session, id))
        }
    };
    html! {
        @if constraints.is_empty() { p.soft { "None." } } @else {
            ul.sentences { @for &constraint in constraints { li { (entry(constraint)) } } }
        }
    }
}

/// A constraint that a form can hold, or a new one.
struct Constraint {
    kind: &'static Kind,
    element: Option<ElementId>,
}

impl Kind {
    fn find(&'static self, cib: &EditableCib, id: Option<&str>) -> Option<Constraint> {
        let is_meant = |at: &ElementRef<'_>| at.name() == self.element && at.id() == id && (self.sentence)(*at).is_some();
        let element = if id.is_some() { Some(all(cib).find(is_meant)?.element_id()) } else { None };
        Some(Constraint { kind: self, element })
    }

    fn new_link(&self, session: &Session, service: Option<&str>) -> Markup {
        html! { @if session.user.rights != Rights::Look { (new_link(self.name, service, &format!("New {}", self.name))) } }
    }
}

impl Constraint {
    fn element<'c>(&self, cib: &'c EditableCib) -> Option<ElementRef<'c>> {
        self.element.map(|id| cib.element(id))
    }

    fn attribute<'c>(&self, cib: &'c EditableCib, name: &str) -> Option<&'c str> {
        self.element(cib)?.attr(name)
    }

    /// The field for an attribute that names a resource.
    fn service(&self, cib: &EditableCib, field: &str, label: &str, attribute: &str) -> Field {
        Field::one_of(field, label, self.attribute(cib, attribute), "choose one", &names::services(cib)).needed()
    }

    fn form(&self, cib: &EditableCib, mut sections: Vec<Section>) -> Form {
        let Kind { name, about, .. } = self.kind;
        let Some(id) = self.attribute(cib, "id") else {
            sections.push(Section::new("Name of the constraint", vec![vec![name_field()]]));
            return Form::new(format!("New {name}"), *about, CONSTRAINTS, sections);
        };
        Form { extra: Some(Extra::Delete(id.to_owned())), ..Form::new(format!("The {name} {id}"), *about, CONSTRAINTS, sections) }
    }

    /// Sets and removes attributes. A new constraint is made first, with an id like `usual_id`.
    fn set(
        &self,
        cib: &mut EditableCib,
        values: &Values,
        usual_id: &str,
        attributes: &[(&str, Option<&str>)],
    ) -> Result<ElementId, Mistake> {
        let element = match self.element {
            Some(element) => element,
            None => {
                let (id, section) = (new_id(&mut names::ids(cib), values, usual_id)?, cib.section_mut("constraints"));
                cib.tree_mut().add_child_with(section, self.kind.element, &[("id", &id)])
            }
        };
        set_attributes(cib, element, attributes);
        Ok(element)
    }

    /// The change as a sentence without subject.
    fn label(&self, cib: &EditableCib, element: ElementId) -> String {
        let element = cib.element(element);
        let (verb, id) = (if self.element.is_some() { "Change" } else { "Add" }, element.id().unwrap_or_default());
        format!("{verb} the {} {id}: {}", self.kind.name, (self.kind.sentence)(element).unwrap_or_default())
    }
}

fn set_attributes(cib: &mut EditableCib, element: ElementId, attributes: &[(&str, Option<&str>)]) {
    for &(name, value) in attributes {
        match value {
            Some(value) => cib.tree_mut().set(element, name, value),
            None => cib.tree_mut().unset(element, name),
        }
    }
}

/// The words for a role: after "must", and as a verb of its own.
fn role_words(role: Option<&str>) -> (&'static str, &'static str) {
    match role {
        Some("Promoted" | "Master") => ("be promoted", "is promoted"),
        Some("Unpromoted" | "Slave") => ("be unpromoted", "is unpromoted"),
        Some("Stopped") => ("be stopped", "is stopped"),
        _ => ("run", "runs"),
    }
}
