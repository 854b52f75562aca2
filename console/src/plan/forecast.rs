//! The daemon's forecast as HTML. The engine's plans add the reasons, and how long each service is away.

use maud::{Markup, PreEscaped, html};
use pengine::report::document::{PlannedAction, PrimitiveStatus, ResourceAction, Role, Verb};
use pengine::report::web;
use pengine_control::{Forecast, Step, StepKind};

use super::element::{FEW, reason, standstill, table, time_without};
use super::{Plan, warnings};
use crate::links::{node_path, service_id, service_path};

pub(super) fn element(plan: &Plan, forecast: &Forecast) -> Markup {
    let Forecast { summary, actions, problems, assumptions, miss, .. } = forecast;
    html! {
        @if let Some(first) = &plan.stopping { (warnings::element(first)) }
        (warnings::element(plan))
        @if let Some(miss) = miss { p.verdict.bad { "The change would be saved, but not carried out: " (miss) "." } }
        @for problem in problems.iter().take(FEW) {
            p.verdict.notable { "Afterwards " (problem.text) "." @if !problem.cause.is_empty() { " " small { (problem.cause) } } }
        }
        @if summary.is_empty() {
            (standstill(plan))
        } @else {
            (table(summary, |step| step.action.as_str(), |step| row(plan, step)))
            details {
                summary { "All steps" }
                ol { @for step in actions { li { (step) } } }
                @if plan.stopping.is_none() { (PreEscaped(web::transition_section(plan.transition.as_ref()))) }
            }
        }
        @if !assumptions.is_empty() { p.soft { "This plan assumes: " (assumptions.join("; ")) "." } }
    }
}

fn row(plan: &Plan, step: &Step) -> Markup {
    let planned = plan.stopping.as_deref().into_iter().chain([plan]).find_map(|plan| {
        let action = plan.actions().iter().find(|action| match (action, &step.resource) {
            (PlannedAction::Node(action), None) => action.node == step.node,
            (PlannedAction::Resource(action), Some(service)) => {
                service_id(&action.resource) == service
                    && [&action.origin, &action.destination].contains(&&Some(step.node.clone()))
            }
            _ => false,
        });
        Some((plan, action?))
    });
    // The first plan may stop a service that a later one starts.
    let is_outdated = |plan: &Plan, action: &ResourceAction| {
        action.action == Verb::Stop && step.action != StepKind::Stop && !plan.returning.contains(&action.resource)
    };
    let loses_primary = || {
        let is_primary =
            |at: &&PrimitiveStatus| at.role == Role::Promoted && step.resource.as_deref() == Some(service_id(&at.name));
        step.action == StepKind::Promote && plan.running_on(&plan.cut_off()).iter().any(is_primary)
    };
    let (time, why) = match planned {
        _ if loses_primary() => (Some("no primary until this is done".to_owned()), Some("its primary is cut off".to_owned())),
        Some((plan, PlannedAction::Resource(action))) if is_outdated(plan, action) => (None, None),
        Some((plan, PlannedAction::Resource(action))) => (time_without(plan, &action.resource), reason(plan, action)),
        Some((_, PlannedAction::Node(action))) => (None, Some(action.reason.text.clone())),
        None => (None, None),
    };
    html! {
        tr.notable[step.resource.is_none()] {
            td { strong { (step.action.as_str()) } " " (subject(plan, step)) }
            td { (time.unwrap_or_default()) }
            td { (why.unwrap_or_default()) }
        }
    }
}

fn subject(plan: &Plan, Step { resource, node, target, .. }: &Step) -> Markup {
    let Some(service) = resource else { return html! { a href=(node_path(node)) { (node) } } };
    html! {
        @if plan.new_services.contains(service) { (service) } @else { a href=(service_path(service)) { (service) } }
        @match target {
            Some(target) => { " from " (node) " to " (target) }
            None => { " on " (node) }
        }
    }
}
