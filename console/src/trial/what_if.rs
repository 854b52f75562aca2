//! What would the cluster do if something failed?

use axum::extract::{Query, State};
use maud::{Markup, html};
use pengine::audit::Premises;
use pengine::outcome::{Prediction, Situation};
use pengine::search::{Events, ResourceFailure, WhyNot};
use pengine::simulate::Injections;
use pengine::{Cib, Settings};
use pengine_control::{Change, NodeChange, Reply, Request};
use pengine_controller::forecast::of_prediction;
use pengine_controller::scenario::{Question, QuestionError};

use crate::access::Visitor;
use crate::app::Shared;
use crate::clock::now;
use crate::cluster::{in_background, off_topic};
use crate::diagnosis::passages;
use crate::document::editable;
use crate::layout::page;
use crate::overview::{Board, Service, ServiceState};
use crate::plan::{self, Plan, PlannedFor};
use crate::problem::Problem;

pub(super) const PATH: &str = "/what-if";

/// What can happen to a node.
const EVENTS: [(&str, &str); 4] =
    [("", "as it is"), ("fails", "loses power"), ("leaves", "is shut down"), ("standby", "goes into standby")];

/// With more nodes than that, their fields are narrow.
const FEW: usize = 8;

/// The name of the field for quorum.
const QUORUM: &str = "quorum";
/// The name of the field for an expectation.
const EXPECTED: &str = "expect";
/// Stands between a resource and the node where it fails. The id of a resource has no spaces.
const ON: &str = " on ";

pub(super) async fn show(
    Visitor(session): Visitor,
    State(app): State<Shared>,
    Query(chosen): Query<Vec<(String, String)>>,
) -> Result<Markup, Problem> {
    let view = app.cluster.view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let value = |name: &str| chosen.iter().find(|(at, _)| at == name).map(|(_, value)| value.as_str()).unwrap_or_default();
    let with = |event: &str| -> Vec<String> {
        let nodes = chosen.iter().filter(|(_, at)| at == event).filter_map(|(name, _)| name.strip_prefix("node:"));
        nodes.map(str::to_owned).collect()
    };
    let failing = value("service").trim();
    let (resource, node) = failing.split_once(ON).map_or((failing, None), |(resource, node)| (resource, Some(node.trim())));
    let parts = parts_of(&board, resource);
    let can_fail = matches!(parts[..], [only] if places(&board, only).any(|own| node.is_none_or(|node| node == own)));
    let is_unknown = !failing.is_empty() && !can_fail;
    let loses_quorum = !value(QUORUM).is_empty();
    let mut events = Events::default();
    events.injections = Injections { node_fail: with("fails"), node_down: with("leaves"), ..Injections::default() };
    if can_fail {
        events.resource_failures.push(ResourceFailure { resource: parts[0].id.clone(), node: node.map(str::to_owned) });
    }
    let standby = with("standby");
    let expected = value(EXPECTED).trim().to_owned();
    let is_asked = events != Events::default() || !standby.is_empty() || loses_quorum || !expected.is_empty();
    let plan = if is_asked {
        let standby = standby.into_iter().map(|node| Change::Node { node, change: NodeChange::Standby { on: true } });
        let document = match app.cluster.ask(&session.user, Request::Outcome { changes: standby.collect() }).await? {
            Reply::Cib { xml, .. } => xml,
            other => return Err(off_topic(other)),
        };
        let plan = in_background(move || {
            let document = if loses_quorum { without_quorum(&document)? } else { document };
            let answer = (!expected.is_empty()).then(|| why_not(&document, &expected, events.clone())).transpose()?;
            let prediction = predict(&document, events.clone())?;
            // The first transition is drawn with the votes that are left.
            let quorum = prediction.start.root().attr("have-quorum").map(str::to_owned);
            let plan = Plan::of(&document, Injections { quorum, ..prediction.injections.clone() }, PlannedFor::Now)?;
            let plan = plan.without_nodes(events.injections.node_fail).with_forecast(Some(of_prediction(&prediction)));
            Ok::<_, Problem>((plan, answer, prediction.unnoticed_text()))
        });
        let (plan, answer, unnoticed) = plan.await??;
        Some(html! {
            @match answer {
                Some(Ok((answer, cib))) => section #expectation { h2 { "Your expectation" } (passages(&session, &answer.passages(), &cib)) },
                Some(Err(error)) => p.verdict.notable role="alert" { (error) },
                None => {},
            }
            h2 { "What the cluster would do" }
            @for sentence in unnoticed { p.verdict.bad { (sentence) } }
            (plan::element(&plan))
        })
    } else {
        None
    };
    let content = html! {
        h1 { "What if …" }
        p { "Try failures on a copy. Nothing happens to the cluster." }
        form action=(PATH) {
            div.fields.many[board.nodes.len() > FEW] {
                @for node in &board.nodes {
                    @let field = format!("node:{}", node.name);
                    div {
                        label for=(field) { (node.name) }
                        select #(field) name=(field) {
                            @for (event, text) in EVENTS { option value=(event) selected[value(&field) == event] { (text) } }
                        }
                    }
                }
                div {
                    label for="service" { "A resource fails" }
                    input #service name="service" list="services" value=(failing) placeholder="none";
                    datalist #services { @for service in &board.services { (choices(&board, service)) } }
                }
                div {
                    label for=(QUORUM) { "Quorum" }
                    select #(QUORUM) name=(QUORUM) {
                        option value="" { "as it is" }
                        option value="lost" selected[value(QUORUM) == "lost"] { "is lost" }
                    }
                }
                div {
                    label for=(EXPECTED) { "I expect" }
                    input #(EXPECTED) name=(EXPECTED) value=(value(EXPECTED)) placeholder="such as: web on alice";
                }
            }
            div.buttons { button.main { "Try it" } a href=(super::audit::PATH) { "Try every failure" } }
        }
        @if is_unknown { p.verdict.notable role="alert" { (no_failure(resource, node, &parts)) } }
        @if !is_asked && !chosen.is_empty() && !is_unknown { p { "Choose something that fails." } }
        @if let Some(plan) = plan { (plan) }
    };
    Ok(page(&session, PATH, "What if", &content))
}

fn predict(document: &str, events: Events) -> Result<Prediction, Problem> {
    let situation =
        Situation::recorded(plan::parse(document)?, Settings { now: now(), ..Settings::default() }, Premises::default());
    let prediction = Question::default().with_events(events).predict(&situation);
    prediction.map_err(|error| Problem::Invalid(error.to_string()))
}

/// The answer to an expectation with the CIB that it is for, or the mistake in the expectation.
fn why_not(document: &str, expected: &str, events: Events) -> Result<Result<(WhyNot, Cib), QuestionError>, Problem> {
    let (cib, settings) = (plan::parse(document)?, Settings { now: now(), ..Settings::default() });
    let question = Question::default().expect(expected).with_events(events);
    Ok(question.answer(&cib, &settings).map(|answer| (answer, cib)))
}

/// The same document without quorum.
fn without_quorum(document: &str) -> Result<String, Problem> {
    let mut cib = editable(document)?;
    let root = cib.root().element_id();
    cib.tree_mut().set(root, "have-quorum", "0");
    Ok(cib.to_xml())
}

/// The services that a name means: one service, or those of a group, clone or bundle.
fn parts_of<'b>(board: &'b Board, name: &str) -> Vec<&'b Service> {
    let own: Vec<&Service> = board.services.iter().filter(|service| service.id == name).collect();
    if !own.is_empty() {
        return own;
    }
    board.services.iter().filter(|service| service.collective.as_deref() == Some(name)).collect()
}

/// Why nothing fails, and what to choose.
fn no_failure(name: &str, node: Option<&str>, parts: &[&Service]) -> Markup {
    html! {
        @match parts {
            [] => { "There is no resource '" (name) "'." },
            [_] => { "'" (name) "' doesn't run" @if let Some(node) = node { " on " (node) } ", so it can't fail." },
            _ => {
                "'" (name) "' has several resources. Choose the one that fails: "
                @for (at, part) in parts.iter().enumerate() {
                    @if at > 0 { ", " }
                    a href={ (PATH) "?" (form_urlencoded::Serializer::new(String::new()).append_pair("service", &part.id).finish()) } { (part.id) }
                }
            }
        }
    }
}

/// The nodes that a service runs on.
fn places<'b>(board: &'b Board, service: &'b Service) -> impl Iterator<Item = &'b str> {
    service.places.iter().map(|(column, _)| board.nodes[*column].name.as_str())
}

/// The ways to name a service. If it has several instances, each of them can fail.
fn choices(board: &Board, service: &Service) -> Markup {
    html! {
        @if service.places.len() < 2 { option { (service.id) } } @else {
            @for (node, (_, place)) in places(board, service).zip(&service.places) {
                option value={ (service.id) (ON) (node) } { @if place.state == ServiceState::Promoted { "the primary" } }
            }
        }
    }
}
