//! The page with the buttons that break a practice cluster, and mend it.

use std::collections::BTreeSet;

use axum::Router;
use axum::extract::State;
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::routing::get;
use maud::{Markup, html};
use pengine::pengine_command;
use pengine_practice::{Controls, Incident};
use serde::Deserialize;

use crate::access::{Posted, Visitor, WithToken};
use crate::app::{App, Shared};
use crate::layout::{page, token_field};
use crate::links::{PRACTICE, service_id};
use crate::problem::Problem;
use crate::session::{Rights, Secret, Session};

/// Stands between a service and its node in a form. The id of a service has no spaces.
const ON: &str = " on ";

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(PRACTICE, get(show).post(cause))
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Deed {
    PowerOff,
    PowerOn,
    Crash,
    Break,
    Mend,
}

#[derive(Debug, Deserialize)]
struct Order {
    #[serde(default)]
    token: Secret,
    deed: Deed,
    /// A node, or a service on a node.
    subject: String,
}

impl WithToken for Order {
    fn token(&self) -> &Secret {
        &self.token
    }
}

impl Order {
    fn incident(self) -> Option<Incident> {
        let place = self.subject.split_once(ON).map(|(service, node)| (service.to_owned(), node.to_owned()));
        match self.deed {
            Deed::PowerOff => Some(Incident::NodeFails { node: self.subject }),
            Deed::PowerOn => Some(Incident::NodeReturns { node: self.subject }),
            Deed::Crash => place.map(|(service, node)| Incident::ServiceCrashes { service, node }),
            Deed::Break => place.map(|(service, node)| Incident::ServiceBreaks { service, node }),
            Deed::Mend => place.map(|(service, node)| Incident::ServiceIsMended { service, node }),
        }
    }
}

fn controls(app: &App) -> Result<&Controls, Problem> {
    let text = "This console shows a real cluster, so it breaks nothing. 'pengine console --practice' opens a practice cluster.";
    app.practice.as_ref().ok_or_else(|| Problem::Missing(text.to_owned()))
}

/// Lets something happen, and shows the overview, where the cluster reacts.
async fn cause(State(app): State<Shared>, Posted(session, order): Posted<Order>) -> Result<Response, Problem> {
    let controls = controls(&app)?;
    if session.user.rights == Rights::Look {
        return Err(Problem::Forbidden("You may look, but not change anything."));
    }
    let incident = order.incident().ok_or_else(|| Problem::Invalid("Choose a resource on a node.".to_owned()))?;
    Ok(match controls.cause(incident).await {
        Ok(()) => Redirect::to("/").into_response(),
        // The page was old, and the new one has what the user needs next.
        Err(error) => content(&app, &session, Some(format!("Nothing has happened: {error}."))).await?.into_response(),
    })
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    content(&app, &session, None).await
}

async fn content(app: &App, session: &Session, notice: Option<String>) -> Result<Markup, Problem> {
    let controls = controls(app)?;
    let view = app.cluster.fresh_view(&session.user).await?;
    let (damage, resources) = (controls.damage(), &view.status.resources);
    let may_change = session.user.rights != Rights::Look;
    let running: BTreeSet<(&str, &str)> =
        resources.iter().filter_map(|resource| Some((service_id(&resource.id), resource.node.as_deref()?))).collect();
    let is_seen = |service: &str| resources.iter().any(|resource| service_id(&resource.id) == service);
    let button = |deed: &str, subject: &str, text: &str| {
        html! {
            @if may_change {
                form.inline method="post" action=(PRACTICE) {
                    (token_field(session))
                    input type="hidden" name="subject" value=(subject);
                    button name="deed" value=(deed) aria-label={ (text) ": " (subject) } { (text) }
                }
            }
        }
    };
    let content = html! {
        h1 { "Break something" }
        @if let Some(notice) = notice { p.verdict.notable role="alert" { (notice) } }
        p { "These things happen at once and without a plan, as failures do. The overview then shows how the cluster reacts, and the history says why." }
        @if !may_change { p { "You may look, but not change anything." } }
        div.columns {
            section {
                h2 { "Nodes" }
                table.breakable {
                    @for node in &view.status.nodes {
                        tr {
                            th scope="row" { (node.name) }
                            @if damage.nodes.contains(&node.name) {
                                td { "has no power" } td { (button("power-on", &node.name, "Switch it on")) }
                            } @else if node.online {
                                td { "runs" } td { (button("power-off", &node.name, "Cut the power")) }
                            } @else {
                                td colspan="2" { "is offline" }
                            }
                        }
                    }
                }
            }
            section {
                h2 { "Resources" }
                table.breakable {
                    @for (service, node) in damage.services.iter().filter(|(service, _)| is_seen(service)) {
                        tr {
                            th scope="row" { (service) }
                            td { "is broken on " (node) }
                            td { (button("mend", &[service, ON, node].concat(), "Fix it")) }
                        }
                    }
                }
                @if running.is_empty() {
                    p.soft { "No resource runs, so none can fail." }
                } @else if may_change {
                    form method="post" action=(PRACTICE) {
                        (token_field(session))
                        label for="victim" { "Resource" }
                        select #victim name="subject" {
                            @for (service, node) in running { option value={ (service) (ON) (node) } { (service) (ON) (node) } }
                        }
                        div.buttons {
                            button name="deed" value="crash" { "Crash it once" }
                            button name="deed" value="break" { "Break it on this node" }
                        }
                        p.soft { "The cluster learns of a failure only if the resource has a monitor. After a crash, the resource can start again. A broken one can't start on this node until you fix it." }
                    }
                }
            }
        }
        h2 { "In a terminal" }
        p { "Commands reach this cluster only with its socket. Without it, they ask the real daemon of this machine." }
        pre {
            (pengine_command(&["--socket", &controls.socket().to_string_lossy(), "status"])) "\n"
            (pengine_command(&["history", &controls.inputs().to_string_lossy()]))
        }
    };
    Ok(page(session, PRACTICE, "Break something", &content))
}
