//! A plan as HTML: the warnings, the summary, the picture of the nodes, and the steps.

use std::collections::BTreeSet;

use maud::{Markup, PreEscaped, html};
use pengine::base_name;
use pengine::outcome::Tense;
use pengine::report::document::Role;
use pengine::report::web;
use pengine_control::Forecast;
use pengine_controller::forecast::{kill_warnings, miss_heading, repair_warnings};

use super::downtime::Downtime;
use super::rows::{Kind, Row, rows, with_switches};
use super::{Plan, large, picture, summary, warnings};
use crate::icons::icon;
use crate::links::{form_path, node_path, service_path};

/// So many warnings of one kind are shown.
pub(super) const FEW: usize = 10;

/// The whole plan.
pub(crate) fn element(plan: &Plan) -> Markup {
    let removed: Vec<&str> = plan.stopping.iter().flat_map(|first| &first.removed).map(String::as_str).collect();
    html! {
        @if !removed.is_empty() {
            p.verdict.notable {
                "This removes resources that are running: " (removed.join(", ")) ". First they stop in their present order, and Apply waits for \
                 that. If one doesn't stop, nothing is removed."
            }
        }
        @match (&plan.forecast, &plan.stopping) {
            (Some(forecast), _) => (forecast_element(plan, forecast)),
            (None, None) => (transition(plan)),
            (None, Some(first)) => {
                (transition(first))
                @if !plan.actions().is_empty() || plan.misses_fence_device {
                    p { "When they are removed:" }
                    (transition(plan))
                }
            }
        }
    }
}

/// What the daemon says will happen, over all transitions.
fn forecast_element(plan: &Plan, forecast: &Forecast) -> Markup {
    let Forecast { actions, problems, assumptions, miss, .. } = forecast;
    let details = html! {
        ol { @for step in actions { li { (step) } } }
        // The graph counts on a start that a former primary's agent refuses.
        @if plan.stopping.is_none() && (miss.is_none() || forecast.repairs.is_empty()) { (PreEscaped(web::transition_section(plan.transition.as_ref()))) }
    };
    html! {
        @if let Some(first) = &plan.stopping { (warnings::element(first)) }
        (warnings::element(plan))
        @if let Some(miss) = miss { p.verdict.bad { (miss_heading(forecast)) ": " small { (miss) } } }
        @for problem in problems.iter().take(FEW) {
            p.verdict.notable { "Afterwards " (problem.text) "." @if !problem.cause.is_empty() { " " small { (problem.cause) } } }
        }
        @for warning in kill_warnings(forecast).chain(repair_warnings(forecast)) { p.verdict.notable { (warning) "." } }
        (steps(plan, &details))
        @if !assumptions.is_empty() {
            details { summary { "What this plan assumes" } ul { @for assumption in assumptions { li { (assumption) } } } }
        }
    }
}

/// The actions of one transition.
fn transition(plan: &Plan) -> Markup {
    html! { (warnings::element(plan)) (steps(plan, &PreEscaped(web::transition_section(plan.transition.as_ref())))) }
}

fn steps(plan: &Plan, details: &Markup) -> Markup {
    let single = rows(plan);
    if single.is_empty() {
        return standstill(plan);
    }
    let picture = picture::element(plan, &single);
    let rows = with_switches(plan, single);
    let has_losses = !plan.gone.is_empty()
        || plan.outcome.is_alarming()
        || rows.iter().any(|row| matches!(row.kind, Kind::Fence | Kind::ShutDown));
    html! {
        section.panel.outcome {
            h2.unseen { "The plan" }
            (outcome(plan))
            @if let Some(downtime) = summary::downtime(&rows, has_losses) { p #downtime { (icon("clock")) (downtime) } }
            @if let Some(caveat) = promotion_caveat(plan, &rows) { p.verdict.notable #promotions { (caveat) } }
            @if let Some(rebalancing) = &plan.rebalancing {
                p.verdict.notable #rebalancing { (rebalancing) " " a href=(form_path("defaults", None)) { "Resource defaults" } }
            }
            (picture)
            @if large::is_large(&rows) {
                (large::by_reason(&rows, |some, has_reasons| table(plan, some, has_reasons)))
            } @else {
                (table(plan, &Vec::from_iter(&rows), rows.iter().any(|row| row.reason.is_some())))
            }
            @if rows.iter().any(|row| matches!(row.downtime, Downtime::Estimated(_) | Downtime::Unknown)) {
                p.footnote { "Downtime is estimated from how long the same actions took before. It is unknown if the cluster has no record of that." }
            }
        }
        details { summary { "All steps" } (details) }
    }
}

fn outcome(plan: &Plan) -> Markup {
    let is_alarming = plan.outcome.is_alarming();
    html! { p #summary .verdict[is_alarming] .bad[is_alarming] { (plan.outcome.to_text(Tense::Future)) } (overrides(plan)) }
}

/// The label of a change says what it begins, but not what else it ends.
fn overrides(plan: &Plan) -> Markup {
    html! { @for ended in &plan.outcome.ended { p.soft { "This ends " (ended.name()) "." } } }
}

/// What to say if nothing happens. The warnings have said enough if there is no fence device.
fn standstill(plan: &Plan) -> Markup {
    html! {
        @if plan.before().is_some_and(|status| status.maintenance_mode) {
            p.verdict.notable { "Maintenance mode is on, so the cluster starts, stops and moves nothing." }
        } @else if !plan.misses_fence_device && !plan.outcome.is_alarming() {
            p.verdict.calm { "Nothing starts, stops or moves now." }
        }
        @if plan.outcome.is_alarming() { (outcome(plan)) } @else { (overrides(plan)) }
    }
}

/// A column that would say nothing is left out.
fn table(plan: &Plan, rows: &[&Row], has_reasons: bool) -> Markup {
    let has_downtime = rows.iter().any(|row| row.downtime != Downtime::None);
    html! {
        div.scroll {
            table.plan.full {
                thead {
                    tr {
                        th scope="col" { "Step" }
                        @if has_downtime { th scope="col" { "Expected downtime" } }
                        @if has_reasons { th scope="col" { "Reason" } }
                    }
                }
                tbody {
                    @for row in rows {
                        tr.bad[row.kind == Kind::Fence] {
                            td { (step(plan, row)) }
                            @if has_downtime { td.downtime.soft[row.downtime.is_harmless()] { @if row.resource.is_some() { (row.downtime) } } }
                            @if has_reasons { td.soft { (row.reason.as_deref().unwrap_or_default()) } }
                        }
                    }
                }
            }
        }
    }
}

fn step(plan: &Plan, row: &Row) -> Markup {
    html! {
        strong { (row.kind.word()) } " "
        @match &row.resource {
            None => a href=(node_path(&row.node)) { (row.node) },
            Some(resource) => {
                @if plan.new_services.contains(resource) { (resource) } @else { a href=(service_path(resource)) { (resource) } }
                @match &row.target {
                    Some(target) => { " from " (row.node) " to " (target) }
                    None if row.node.is_empty() => {}
                    None => { " on " (row.node) }
                }
            }
        }
        @if let Some(remark) = &row.remark { " " small { "(" (remark) ")" } }
        @if row.is_blocked { " " strong { "(can't be done)" } }
    }
}

/// The plan takes promotion scores for fixed, but an agent sets one when its instance has started.
fn promotion_caveat(plan: &Plan, rows: &[Row]) -> Option<String> {
    let primitives = plan.before()?.primitives();
    let promoted: BTreeSet<&str> = primitives
        .iter()
        .filter(|primitive| primitive.role == Role::Promoted)
        .map(|primitive| base_name(&primitive.name))
        .collect();
    let started = rows.iter().filter(|row| row.kind == Kind::Start).find(|row| promoted.contains(row.subject()))?;
    Some(format!(
        "Once {} runs on {}, its agent may give it a promotion score. If that node is preferred, for example after an earlier switch, \
         the primary then moves there, with downtime.",
        started.subject(),
        started.node
    ))
}
