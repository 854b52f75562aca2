//! Every failure of a node, a service or the quorum, one after the other, on a copy of the cluster.

use std::collections::HashSet;

use axum::extract::State;
use axum::response::Redirect;
use maud::{Markup, html};
use pengine::audit::{Assumption, End, Scenario, ScenarioReport};
use pengine::report::scenario_text;

use crate::access::{Posted, Visitor};
use crate::app::Shared;
use crate::audits::Results;
use crate::clock::time_element;
use crate::fields::Fields;
use crate::layout::{page, token_field};
use crate::links::service_path;
use crate::problem::Problem;
use crate::session::Session;

pub(super) const PATH: &str = "/audit";

pub(super) async fn start(State(app): State<Shared>, Posted(session, _): Posted<Fields>) -> Result<Redirect, Problem> {
    let (document, version) = app.cluster.document(&session.user).await?;
    app.audits.start(&session.user, document, version);
    Ok(Redirect::to(PATH))
}

pub(super) async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let job = app.audits.newest(&session.user);
    let present = app.cluster.fresh_view(&session.user).await?.status.version;
    let content = html! {
        h1 { "Every failure" }
        @match &job {
            None => {
                p { "The console tries each failure of a node, a resource and the quorum on a copy of the cluster, and shows which resources survive. \
                     For a large cluster this takes some minutes." }
                (start_button(&session, "Try every failure"))
            }
            Some(job) => @match job.results() {
                None => {
                    @let (done, all) = job.progress();
                    p data-reload="1000" role="status" { progress max=(all.max(1)) value=(done) {} " " (done) " of " (all) " failures tried" }
                    noscript { p { "Load the page again to see the progress." } }
                }
                Some(_) if (job.version.admin_epoch, job.version.epoch) != (present.admin_epoch, present.epoch) => {
                    p.verdict.notable { "The configuration has changed since the failures were tried at " (time_element(job.begun)) ", so that result no longer holds." }
                    (start_button(&session, "Try again"))
                }
                Some(found) => { p { "Tried with the cluster as it was at " (time_element(job.begun)) "." } (results(found)) (start_button(&session, "Try again")) }
            }
        }
    };
    Ok(page(&session, PATH, "Every failure", &content))
}

fn start_button(session: &Session, text: &str) -> Markup {
    html! { form method="post" action=(PATH) { (token_field(session)) div.buttons { button.main { (text) } } } }
}

/// The results: services are rows, failures of nodes are columns. The single points of failure come first, with their causes.
fn results(Results { verdict, idle }: &Results) -> Markup {
    let report = &verdict.report;
    let without_quorum = report.scenarios.iter().find(|at| at.scenario == Scenario::QuorumLoss);
    let columns: Vec<Column<'_>> = report.scenarios.iter().filter_map(Column::of).collect();
    let restless: Vec<&ScenarioReport> = report.scenarios.iter().filter(|at| at.end != End::Settled).collect();
    let sound = report.scenarios.iter().filter(|at| at.is_sound()).count();
    let is_dense = columns.len() > 8;
    let mut rows: Vec<(&String, Vec<Fate>)> =
        report.services.iter().map(|service| (service, columns.iter().map(|column| column.fate_of(service)).collect())).collect();
    rows.sort_by_key(|(_, fates)| !fates.contains(&Fate::Lost));
    html! {
        @if let Some(risk) = verdict.split_brain_text() { p.verdict.bad { (risk) } }
        @match report.scenarios.len() - sound {
            _ if !verdict.anything_runs => p.verdict.bad { "No resource is running, so the audit could not test how resources \
                survive failures." },
            0 if !verdict.unpromoted.is_empty() => p.verdict.bad { "These resources have no primary even without a failure: " (verdict.unpromoted.join(", ")) },
            0 if !verdict.unfenced_storage.is_empty() => {},
            0 => p.verdict.good {
                (if idle.is_empty() { "Every resource" } else { "Every resource that runs" })
                " survives each single failure" @if verdict.without_fencing { ", but only if a lost node is really off" } ". " (report.scenarios.len()) " failures were tried."
            },
            1 => p.verdict.notable { "One of " (report.scenarios.len()) " failures would do lasting harm." },
            harmful => p.verdict.notable { (harmful) " of " (report.scenarios.len()) " failures would do lasting harm." },
        }
        @if !verdict.weak_points.is_empty() {
            h2 { "Single points of failure" }
            ul { @for point in &verdict.weak_points { li { (point.to_text()) "." @for cause in &point.causes { " " (cause) } } } }
        }
        @if !idle.is_empty() {
            p.verdict.notable {
                "These resources don't run even without a failure, so nothing was tried with them: "
                @for (at, service) in idle.iter().enumerate() { @if at > 0 { ", " } a href=(service_path(service)) { (service) } }
            }
        }
        @if !verdict.idle_causes.is_empty() {
            details { summary { "Why they don't run" } @for cause in &verdict.idle_causes { p { (cause) } } }
        }
        @for plan in &verdict.stuck_plans { p.verdict.notable { "If " (scenario_text(&plan.scenario)) ":" @for cause in &plan.causes { " " (cause) } } }
        @for warning in &verdict.warnings { p.verdict.notable { "Warning: " (warning) "." } }
        p { "What happens to each resource if one of these nodes fails: " @if !is_dense { "● it stays, " } "→ it moves, ○ it stops and is no longer needed, ✖ it is lost." @if is_dense { " An empty place means that it stays." } }
        div.scroll {
            table.board.(if is_dense { "dense" } else { "wide" }) {
                thead { tr { th scope="col" { "Resource" } @for column in &columns { th scope="col" { @if is_dense { small { (column.node) } } @else { (column.node) } } } } }
                tbody {
                    @for (service, fates) in &rows {
                        tr {
                            th scope="row" { a href=(service_path(service)) { (service) } }
                            @for (column, fate) in columns.iter().zip(fates) { (cell(column.node, *fate, is_dense)) }
                        }
                    }
                }
            }
        }
        @if let Some(at) = without_quorum.filter(|at| !at.lost.is_empty()) {
            p { "If the quorum is lost, " (at.lost.len()) " of " (report.services.len()) " resources stop until it is back." }
        }
        @if !restless.is_empty() {
            h2 { "Failures after which the cluster never comes to rest" }
            ul { @for at in restless { li { (scenario_text(&at.scenario)) } } }
        }
        @if !verdict.assumptions.is_empty() {
            h2 { "What the audit assumes" }
            ul { @for assumption in &verdict.assumptions { li { (assumption_text(assumption)) } } }
        }
    }
}

/// The library's text for the quorum names an option that only the command line has.
fn assumption_text(assumption: &Assumption) -> String {
    match assumption {
        Assumption::Quorum { needed, nodes } if *nodes != 2 || *needed != 1 => {
            format!("Quorum requires {needed} of the {nodes} nodes.")
        }
        other => other.to_string(),
    }
}

/// A failure of a node, and what happens to the services.
struct Column<'r> {
    node: &'r str,
    survives: HashSet<&'r str>,
    lost: HashSet<&'r str>,
    moved: HashSet<&'r str>,
}

impl<'r> Column<'r> {
    fn of(report: &'r ScenarioReport) -> Option<Self> {
        let Scenario::NodeFailure { node } = &report.scenario else { return None };
        let lost = report.lost.iter().chain(&report.demoted).map(String::as_str).collect();
        let survives = report.survives.iter().map(String::as_str).collect();
        Some(Self { node, survives, lost, moved: report.moved.iter().map(|moved| moved.service.as_str()).collect() })
    }

    fn fate_of(&self, service: &str) -> Fate {
        match () {
            () if self.lost.contains(service) => Fate::Lost,
            () if self.moved.contains(service) => Fate::Moves,
            () if self.survives.contains(service) => Fate::Stays,
            () => Fate::Stops,
        }
    }
}

/// What happens to a service if a node fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fate {
    Stays,
    Moves,
    /// It ends, and nobody needs it any more, such as the connection to the failed node.
    Stops,
    Lost,
}

fn cell(node: &str, fate: Fate, is_dense: bool) -> Markup {
    let (class, sign, text) = match fate {
        Fate::Stays if is_dense => return html! { td {} },
        Fate::Stays => ("started", "●", "stays"),
        Fate::Moves => ("changing", "→", "moves"),
        Fate::Stops => ("stopped", "○", "stops"),
        Fate::Lost => ("lost", "✖", "is lost"),
    };
    html! { td class=(class) data-node={ "if " (node) " fails" } title={ (text) " if " (node) " fails" } { span aria-hidden="true" { (sign) } b { (text) } } }
}
