//! Why a plan does something to a resource, in the words of an administrator.

use pengine::report::document::{PrimitiveStatus, ResourceAction, Verb};

use super::Plan;
use crate::links::service_id;

pub(super) const REQUESTED: &str = "you asked for it";
const REMOVED: &str = "it is removed";

pub(super) fn reason(plan: &Plan, action: &ResourceAction) -> Option<String> {
    let resource = service_id(&action.resource);
    if plan.removed.contains(resource) {
        return Some(REMOVED.to_owned());
    }
    if plan.returning.contains(&action.resource) {
        return Some("it needs a resource that is removed".to_owned());
    }
    let origin = plan.before().and_then(|before| before.nodes.iter().find(|node| Some(&node.name) == action.origin.as_ref()));
    let leaves = action.action == Verb::Stop || action.destination.as_ref().is_some_and(|to| Some(to) != action.origin.as_ref());
    match origin.filter(|_| leaves && !action.blocked) {
        Some(node) if plan.is_lost(&node.name) => return Some(loss_of(plan, &node.name)),
        Some(node) if node.standby => return Some(format!("{} is in standby", node.name)),
        _ => {}
    }
    if plan.rebalancing.as_ref().is_some_and(|rebalancing| rebalancing.resources.contains(resource)) {
        return Some("load balancing without stickiness".to_owned());
    }
    let is_requested = plan.requested.contains(resource);
    let Some(reason) = &action.reason else { return is_requested.then(|| REQUESTED.to_owned()) };
    let text = match reason.kind {
        "node_availability" if action.action == Verb::Stop => without_node(plan, action),
        // The scheduler sees a requested restart as a change of the definition.
        "definition_change" | "required" | "node_availability" if is_requested => REQUESTED,
        "node_availability" => "it can't stay on its node",
        "definition_change" | "parameters_changed" => "its configuration has changed",
        "required" => "it depends on a resource that starts or stops",
        "unrunnable" => "it depends on an action that is impossible",
        "unmigrateable" => "it depends on a resource that can't migrate",
        "multiply_active" => "it is active on several nodes",
        "no_quorum" | "quorum_freeze" => "the cluster has no quorum",
        _ => &reason.text,
    };
    Some(text.to_owned())
}

/// Why the resources of a lost node have to go.
pub(super) fn loss_of(plan: &Plan, node: &str) -> String {
    format!("{node} is {}", if plan.fenced.contains(node) { "fenced" } else { "down" })
}

/// The scheduler says only that the resource gets no node.
fn without_node(plan: &Plan, action: &ResourceAction) -> &'static str {
    let primitives = plan.before().map(|before| before.primitives()).unwrap_or_default();
    let is_meant = |primitive: &PrimitiveStatus| service_id(&primitive.name) == service_id(&action.resource);
    if primitives.iter().any(|primitive| primitive.orphaned && primitive.name == action.resource) {
        REMOVED
    } else if primitives.iter().any(|primitive| primitive.disabled && is_meant(primitive)) {
        "its target role is Stopped"
    } else if plan.goes_on_elsewhere(&action.resource) {
        "this node gets no instance"
    } else {
        "no node can run it"
    }
}
