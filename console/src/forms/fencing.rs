//! The page about fencing: the devices, who can fence whom, and what was fenced.

use axum::extract::State;
use maud::{Markup, html};
use pengine::cib::{ConfiguredResource, EditableCib, ElementRef};
use pengine::fencing::FenceSetup;
use pengine::{Cib, Settings};
use pengine_control::{Reply, Request};

use super::names::{devices, node_names, resource};
use super::options::{FENCING_ENABLED, is_on, switch};
use crate::access::Visitor;
use crate::app::{App, Shared};
use crate::clock::{now, time_element};
use crate::cluster::in_background;
use crate::document::{editable, working_copy};
use crate::layout::page;
use crate::links::{FENCING, form_path, node_path, service_path};
use crate::problem::Problem;
use crate::session::{Rights, Session};

/// The daemon gives its history of fencing as if it were this section of the CIB.
const HISTORY: &str = "fence_history";

pub(super) async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let document = working_copy(&app, &session).await?.text;
    let events = events(&app, &session).await;
    in_background(move || {
        let cib = editable(&document)?;
        let whole = Cib::parse(document).map_err(|error| Problem::Internal(error.to_string()))?;
        let setup = FenceSetup::read(&whole, &Settings { now: now(), ..Settings::default() });
        let is_enabled = is_on(&cib, FENCING_ENABLED);
        let content = html! {
            h1 { "Fencing" }
            p.about { "The cluster switches a lost node off before it starts that node's resources elsewhere. That prevents split brain." }
            @if !is_enabled {
                p.verdict.notable { "Fencing is off. If a node only loses its network, its resources also start elsewhere. That is split brain, and it can destroy data." }
                (switch(&session, &cib, FENCING_ENABLED, "Switch fencing on"))
            }
            h2 { "Who can fence whom" }
            (abilities(&cib, &setup))
            h2 { "Devices" }
            (device_list(&session, &cib))
            h2 { "What was fenced" }
            (history(events.as_ref()))
        };
        Ok(page(&session, FENCING, "Fencing", &content))
    })
    .await?
}

/// The ways to fence a node, in the order in which the cluster tries them.
pub(crate) fn ways(setup: &FenceSetup, target: &str) -> Vec<String> {
    let mut ways: Vec<String> = setup.ways(target).iter().map(|way| way.join(" and ")).collect();
    ways.extend((setup.falls_back_on_watchdog(target) && setup.watchdog_covers(target)).then(|| "its watchdog".to_owned()));
    ways
}

fn abilities(cib: &EditableCib, setup: &FenceSetup) -> Markup {
    let nodes = node_names(cib);
    let row = |target: &str| {
        let mut callers = nodes.clone();
        callers.retain(|&caller| caller != target && setup.can_be_fenced_by(target, &[caller]));
        // A level may have devices that only different nodes can use.
        let others: Vec<&str> = nodes.iter().copied().filter(|&other| other != target).collect();
        let is_possible = setup.can_be_fenced_by(target, &others);
        let ways = ways(setup, target);
        html! {
            tr.bad[!is_possible] {
                th scope="row" { a href=(node_path(target)) { (target) } }
                td {
                    @match callers.len() {
                        0 if is_possible => "several nodes together",
                        0 => "no other node",
                        count if count == others.len() && count > 2 => "each other node",
                        _ => (callers.join(", ")),
                    }
                }
                td { @if ways.is_empty() { "none" } @else { (ways.join(", or else ")) } }
                td { a href=(form_path("levels", Some(target))) aria-label={ "Levels of " (target) } { "Levels" } }
            }
        }
    };
    html! {
        div.scroll {
            table {
                thead { tr { @for title in ["Node", "Can be fenced by", "With the devices", "Order"] { th scope="col" { (title) } } } }
                tbody { @for node in &nodes { (row(node)) } }
            }
        }
        p.soft { "This follows from the configuration. Only fencing a node, from its page, proves that a device works." }
    }
}

fn device_list(session: &Session, cib: &EditableCib) -> Markup {
    let ids = devices(cib);
    html! {
        @if ids.is_empty() { p.soft { "The cluster has no fence device." } } @else {
            ul.sentences {
                @for id in ids {
                    li {
                        span { a href=(service_path(id)) { (id) } " " small { (resource(cib, id).and_then(|device| ConfiguredResource::of(device).agent()).unwrap_or_default()) } }
                        a href=(form_path("device", Some(id))) aria-label={ "Fencing settings of " (id) } { "Fencing settings" }
                    }
                }
            }
        }
        @if session.user.rights != Rights::Look {
            div.buttons {
                a.button href="/create/recipe/fencing" { "Add IPMI devices" }
                a.button href="/create/agent?name=fence" { "Add another device" }
            }
        }
    }
}

/// The history of fencing. `None` if the cluster doesn't tell it, or not to this user.
async fn events(app: &App, session: &Session) -> Option<EditableCib> {
    let request = Request::Cib { section: Some(HISTORY.to_owned()) };
    let Ok(Reply::Cib { xml, .. }) = app.cluster.ask(&session.user, request).await else { return None };
    let document =
        xml.starts_with(&format!("<{HISTORY}")).then(|| format!("<cib validate-with=\"none\"><configuration/>{xml}</cib>"))?;
    EditableCib::parse(&document).ok()
}

fn history(events: Option<&EditableCib>) -> Markup {
    let Some(events) = events.and_then(|document| document.root().child(HISTORY)) else {
        return html! { p.soft { "The console can't read the history of fencing of this cluster." } };
    };
    let events: Vec<ElementRef<'_>> = events.children().collect();
    let row = |event: ElementRef<'_>| {
        let text = |name| event.attr(name).unwrap_or_default();
        let ended = text("completed").parse().ok();
        html! {
            tr.bad[event.attr("failure").is_some()] {
                td { @match ended { Some(ended) => (time_element(ended)), None => "now" } }
                td { (text("target")) }
                td { (text("action")) }
                td { (text("client")) " on " (text("origin")) }
                td { @match (event.attr("failure"), ended) { (Some(why), _) => { "failed: " (why) }, (None, Some(_)) => "done", _ => "under way" } }
            }
        }
    };
    html! {
        @if events.is_empty() { p.soft { "The cluster remembers no fencing." } } @else {
            div.scroll tabindex="0" role="region" aria-label="What was fenced" {
                table {
                    thead { tr { @for title in ["When", "Node", "Action", "Asked by", "Result"] { th scope="col" { (title) } } } }
                    tbody { @for event in events.into_iter().rev() { (row(event)) } }
                }
            }
        }
    }
}
