//! Forms for the parts of a configuration. Each one ends in a plan.

mod clone;
mod constraints;
mod fencing;
mod form;
mod group;
mod levels;
mod links;
mod names;
mod operations;
mod options;
mod pairs;
mod removal;
mod values;
mod view;

use axum::Router;
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use constraints::{Colocation, Location, Order};
pub(crate) use fencing::ways as fencing_ways;
use form::{Form, Mistake};
pub(crate) use links::{form_link, of_service as service_links};
use maud::Markup;
pub(crate) use options::switch_fencing_on;
use pairs::Pairs;
use pengine::cib::EditableCib;
pub(crate) use removal::button as removal_button;
use serde::Deserialize;
use values::Values;

use crate::access::{Posted, Visitor};
use crate::app::Shared;
use crate::change::offer;
use crate::cluster::in_background;
use crate::document::{copy_to_change, editable, replacement, working_copy};
use crate::fields::Fields;
use crate::links::{CONSTRAINTS, FENCING, OPTIONS};
use crate::problem::Problem;

pub(crate) fn routes() -> Router<Shared> {
    Router::new()
        .route(CONSTRAINTS, get(constraints::list))
        .route(OPTIONS, get(options::show))
        .route(FENCING, get(fencing::show))
        .route("/forms/{kind}", get(show).post(submit))
        .route("/forms/{kind}/{id}", get(show).post(submit))
        .route("/delete/{id}", post(removal::delete))
        .route("/dissolve/{id}", post(removal::dissolve))
}

/// A part of the configuration that a form makes or changes.
trait Subject {
    /// The form, filled with what the configuration has.
    fn form(&self, cib: &EditableCib) -> Form;

    /// Makes the change. Returns it as a sentence without subject.
    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake>;
}

/// Which form is meant. Without an id, it makes something new or is for the whole cluster.
#[derive(Debug, Deserialize)]
struct Address {
    kind: String,
    id: Option<String>,
}

impl Address {
    fn subject(&self, cib: &EditableCib) -> Result<Box<dyn Subject>, Problem> {
        fn boxed(subject: Option<impl Subject + 'static>) -> Option<Box<dyn Subject>> {
            subject.map(|subject| Box::new(subject) as Box<dyn Subject>)
        }
        let id = self.id.as_deref();
        let subject = match (self.kind.as_str(), id) {
            ("colocation", _) => boxed(Colocation::find(cib, id)),
            ("order", _) => boxed(Order::find(cib, id)),
            ("location", _) => boxed(Location::find(cib, id)),
            ("group", _) => boxed(group::Group::find(cib, id)),
            ("clone", None) => boxed(Some(clone::NewClone)),
            ("operations", Some(id)) => boxed(operations::Operations::find(cib, id)),
            ("levels", Some(node)) => boxed(levels::Levels::find(cib, node)),
            (kind, _) => boxed(Pairs::find(cib, kind, id)),
        };
        let name = id.map(|id| format!(" for '{id}'")).unwrap_or_default();
        subject.ok_or_else(|| {
            Problem::Missing(format!("There is no such form{name}. Perhaps somebody has changed the configuration."))
        })
    }
}

/// Shows a form. A link may fill some of its fields.
async fn show(
    Visitor(session): Visitor,
    State(app): State<Shared>,
    Path(address): Path<Address>,
    Query(given): Query<Fields>,
) -> Result<Markup, Problem> {
    let document = working_copy(&app, &session).await?.text;
    in_background(move || {
        let cib = editable(&document)?;
        let form = address.subject(&cib)?.form(&cib);
        Ok(view::page(&session, &form, &Values::read(&form, &given), None))
    })
    .await?
}

async fn submit(
    State(app): State<Shared>,
    Path(address): Path<Address>,
    Posted(session, fields): Posted<Fields>,
) -> Result<Response, Problem> {
    let copy = copy_to_change(&app, &session).await?;
    let (form, values, draft) = in_background(move || {
        let mut cib = editable(&copy.text)?;
        let subject = address.subject(&cib)?;
        let form = subject.form(&cib);
        let values = Values::read(&form, &fields);
        let label = values.check(&form).and_then(|()| subject.apply(&mut cib, &values));
        Ok::<_, Problem>((form, values, label.map(|label| replacement(label, copy, &cib))))
    })
    .await??;
    let mistake = match draft {
        Ok(draft) => match offer(&app, &session, draft).await? {
            Ok(plan) => return Ok(plan.into_response()),
            Err(reason) => Mistake::general(reason),
        },
        Err(mistake) => mistake,
    };
    Ok(view::page(&session, &form, &values, Some(&mistake)).into_response())
}
