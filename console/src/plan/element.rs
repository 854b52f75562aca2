//! A plan as HTML: what is lost, what happens to each service and why, and the steps.

use maud::{Markup, PreEscaped, html};
use pengine::interruption::Interruption;
use pengine::report::document::PrimitiveStatus;
use pengine::report::document::{NodeAction, NodeVerb, PlannedAction, ResourceAction};
use pengine::report::web;

use super::{Plan, warnings};
use crate::links::{node_path, service_id, service_path};

/// How many actions are shown at once.
const SHOWN: usize = 60;

/// With more actions, a line sums them up.
pub(super) const FEW: usize = 10;

/// How many actions of each kind there are, such as "Move: 12, Start: 3".
fn count<'v>(verbs: impl Iterator<Item = &'v str>) -> String {
    let mut kinds: Vec<(&str, usize)> = Vec::new();
    for kind in verbs {
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, count)) => *count += 1,
            None => kinds.push((kind, 1)),
        }
    }
    kinds.iter().map(|(kind, count)| format!("{kind}: {count}")).collect::<Vec<_>>().join(", ")
}

/// The table of a plan, with a line that sums up a long one.
pub(super) fn table<'a, A>(actions: &'a [A], verb: impl Fn(&'a A) -> &'a str, row: impl Fn(&A) -> Markup) -> Markup {
    html! {
        @if actions.len() > FEW { p { (count(actions.iter().map(verb))) } }
        div.scroll {
            table.plan.full {
                thead { tr { th scope="col" { "What happens" } th scope="col" { "Without the service" } th scope="col" { "Reason" } } }
                tbody { @for action in actions.iter().take(SHOWN) { (row(action)) } }
                @if actions.len() > SHOWN {
                    tbody { tr { td colspan="3" { "And " (actions.len() - SHOWN) " more actions; see the steps." } } }
                }
            }
        }
    }
}

/// The whole plan.
pub(crate) fn element(plan: &Plan) -> Markup {
    let removed: Vec<&str> = plan.stopping.iter().flat_map(|first| &first.removed).map(String::as_str).collect();
    html! {
        @if !removed.is_empty() {
            p.verdict.notable {
                "This removes services that are running: " (removed.join(", ")) ". First they stop in their present order, and Apply waits for \
                 that. If one doesn't stop, nothing is removed."
            }
        }
        @match (&plan.forecast, &plan.stopping) {
            (Some(forecast), _) => (super::forecast::element(plan, forecast)),
            (None, None) => (step(plan)),
            (None, Some(first)) => {
                (step(first))
                @if !plan.actions().is_empty() || plan.misses_fence_device {
                    p { "When they are removed:" }
                    (step(plan))
                }
            }
        }
    }
}

/// The actions of one transition.
fn step(plan: &Plan) -> Markup {
    let actions = plan.actions();
    html! {
        (warnings::element(plan))
        @if actions.is_empty() {
            (standstill(plan))
        } @else {
            (table(actions, verb, |action| row(plan, action)))
            details { summary { "All steps" } (PreEscaped(web::transition_section(plan.transition.as_ref()))) }
        }
    }
}

/// What to say if nothing happens. The warnings have said enough if there is no fence device.
pub(super) fn standstill(plan: &Plan) -> Markup {
    html! {
        @if plan.before().is_some_and(|status| status.maintenance_mode) {
            p.verdict.notable { "Maintenance mode is on, so the cluster starts, stops and moves nothing." }
        } @else if !plan.misses_fence_device {
            p.verdict.(if plan.losses.lost.is_empty() { "good" } else { "notable" }) { "Nothing starts, stops or moves now." }
        }
    }
}

fn row(plan: &Plan, action: &PlannedAction) -> Markup {
    match action {
        PlannedAction::Node(action) => html! { tr.notable { td { (node_action(action)) } td {} td { (action.reason.text) } } },
        PlannedAction::Resource(action) => html! {
            tr {
                td { (resource_action(plan, action)) }
                td { @if let Some(time) = time_without(plan, &action.resource) { (time) } }
                td { @if let Some(reason) = reason(plan, action) { (reason) } }
            }
        },
    }
}

/// Why something happens to a service.
pub(super) fn reason(plan: &Plan, action: &ResourceAction) -> Option<String> {
    if plan.removed.contains(service_id(&action.resource)) {
        return Some("it is removed".to_owned());
    }
    if plan.returning.contains(&action.resource) {
        return Some("it needs a service that is removed".to_owned());
    }
    let reason = action.reason.as_ref()?;
    if reason.kind != "node_availability" {
        return Some(reason.text.clone());
    }
    // The plan says only that the service gets no node.
    let before = plan.before()?;
    let is_meant = |at: &PrimitiveStatus| service_id(&at.name) == service_id(&action.resource);
    let is_disabled = before.primitives().iter().any(|at| at.disabled && is_meant(at));
    let is_removed = before.primitives().iter().any(|at| at.orphaned && at.name == action.resource);
    let from = before.nodes.iter().find(|node| Some(&node.name) == action.origin.as_ref());
    Some(match from {
        _ if is_removed => "it is removed".to_owned(),
        _ if is_disabled => "it has been told to stop".to_owned(),
        Some(node) if node.standby => format!("{} is in standby", node.name),
        _ if plan.goes_on_elsewhere(&action.resource) => "this node gets no instance".to_owned(),
        _ => "no node can run it".to_owned(),
    })
}

/// For how long a service is away, if it is.
pub(super) fn time_without(plan: &Plan, resource: &str) -> Option<String> {
    let service = service_id(resource);
    let text = match plan.interruptions.iter().find(|at| at.resource == resource) {
        _ if plan.returning.contains(resource) => "until the removal is done",
        Some(Interruption { duration_ms: None, .. }) if plan.goes_on_elsewhere(resource) => "other instances go on",
        Some(interruption) => return Some(interruption_text(interruption)),
        None if !plan.losses.fallen.contains(service) => return None,
        None if plan.losses.lost.contains(service) => "it is down, and stays away",
        None => "it is down until this is done",
    };
    Some(text.to_owned())
}

fn interruption_text(interruption: &Interruption) -> String {
    let unknown = || if interruption.duration_ms.is_some() { "a moment; not measured yet" } else { "it stays away" }.to_owned();
    interruption.to_text().unwrap_or_else(unknown)
}

fn node_action(action: &NodeAction) -> Markup {
    let node = html! { a href=(node_path(&action.node)) { (action.node) } };
    match action.action {
        NodeVerb::Fence => html! { strong { "Fence" } " " (node) " (" (action.fencing.as_deref().unwrap_or_default()) ")" },
        NodeVerb::Shutdown => html! { strong { "Shut down" } " " (node) },
    }
}

fn resource_action(plan: &Plan, action: &ResourceAction) -> Markup {
    let ResourceAction { resource, .. } = action;
    html! {
        strong { (action.action.as_str()) } " "
        @if plan.new_services.contains(service_id(resource)) { (resource) } @else { a href=(service_path(resource)) { (resource) } }
        @match (&action.origin, &action.destination) {
            (Some(from), Some(to)) if from != to => { " from " (from) " to " (to) }
            (_, Some(at)) | (Some(at), None) => { " on " (at) }
            (None, None) => {}
        }
        @if action.blocked { " " strong { "(can't be done)" } }
    }
}

fn verb(action: &PlannedAction) -> &str {
    match action {
        PlannedAction::Node(NodeAction { action: NodeVerb::Fence, .. }) => "Fence",
        PlannedAction::Node(NodeAction { action: NodeVerb::Shutdown, .. }) => "Shut down",
        PlannedAction::Resource(action) => action.action.as_str(),
    }
}
