//! Shows the state of a cluster as XML.

use crate::cib::TimeZone;
use crate::report::document::status::{
    BundleStatus, ClusterStatus, CollectiveStatus, FailedAction, NodeAttributes, NodeFailCounts, NodeStatus, NodeType,
    PrimitiveStatus, ResourceStatus,
};
use crate::report::nodes::Health;
use crate::report::resources::PendingState;

use super::writer::{Document, Element};

/// The feature set of nodes whose software is too old to report one.
const UNKNOWN_FEATURE_SET: &str = "<3.15.1";

/// Writes the sections of a status.
pub(super) fn write(document: &mut Document, status: &ClusterStatus, zone: &TimeZone) {
    document.nest(Element::new("nodes"), |document| status.nodes.iter().for_each(|at| document.empty(node(at))));
    let mut resources = status.with_connections().peekable();
    if resources.peek().is_some() {
        document.nest(Element::new("resources"), |document| resources.for_each(|at| resource(document, at)));
    }
    if let Some(nodes) = status.node_attributes.as_ref().filter(|nodes| !nodes.is_empty()) {
        document.nest(Element::new("node_attributes"), |document| nodes.iter().for_each(|at| attributes(document, at)));
    }
    if let Some(nodes) = status.fail_counts.as_ref().filter(|_| status.nodes.iter().any(|node| node.online)) {
        document.nest(Element::new("node_history"), |document| nodes.iter().for_each(|at| fail_counts(document, at, zone)));
    }
    if let Some(failed) = status.failed_actions.as_ref().filter(|failed| !failed.is_empty()) {
        document.nest(Element::new("failures"), |document| failed.iter().for_each(|at| document.empty(failure(at, zone))));
    }
}

pub(super) fn node(node: &NodeStatus) -> Element<'static> {
    let health = match node.health {
        Health::Green => "green",
        Health::Yellow => "yellow",
        Health::Red => "red",
    };
    let is_member = node.kind == NodeType::Member;
    let feature_set = node.feature_set.as_deref().unwrap_or(UNKNOWN_FEATURE_SET);
    Element::new("node")
        .with("name", &node.name)
        .with("id", &node.id)
        .with("online", node.online)
        .with("standby", node.standby)
        .with("standby_onfail", node.standby_on_fail)
        .with("maintenance", node.maintenance)
        .with("pending", node.pending)
        .with("unclean", node.unclean)
        .with("health", health)
        .with_some("feature_set", (is_member && node.online && node.expected_up).then_some(feature_set))
        .with("shutdown", node.shutting_down)
        .with("expected_up", node.expected_up)
        .with("is_dc", node.is_dc)
        .with("resources_running", node.resources_running)
        .with("type", if is_member { "member" } else { "remote" })
        .with_some("id_as_resource", node.launcher.as_ref())
}

pub(super) fn resource(document: &mut Document, resource: &ResourceStatus) {
    match resource {
        ResourceStatus::Primitive(status) => primitive(document, status),
        ResourceStatus::Group(status) => collective(document, group_element(status), status),
        ResourceStatus::Clone(status) => collective(document, clone_element(status), status),
        ResourceStatus::Bundle(status) => bundle(document, status),
    }
}

pub(super) fn primitive(document: &mut Document, status: &PrimitiveStatus) {
    // A monitor doesn't change the role. All other unfinished actions stand in its place.
    let (monitoring, changing) = match status.pending {
        Some(PendingState::Monitoring) => (status.pending, None),
        pending => (None, pending),
    };
    let element = Element::new("resource")
        .with("id", &status.name)
        .with("resource_agent", &status.agent)
        .with("role", changing.map_or(status.role.as_str(), PendingState::as_str))
        .with_some("target_role", status.target_role.as_ref())
        .with("active", status.active)
        .with("orphaned", status.orphaned)
        .with("removed", status.orphaned)
        .with("blocked", status.blocked)
        .with("maintenance", status.maintenance)
        .with("managed", status.managed)
        .with("failed", status.failed)
        .with("failure_ignored", status.failure_ignored)
        .with("nodes_running_on", status.nodes.len())
        .with_some("pending", monitoring.map(PendingState::as_str))
        .with_some("locked_to", status.locked_to.as_ref());
    document.nest(element, |document| {
        for node in &status.nodes {
            let element = Element::new("node").with("name", &node.name).with("id", &node.id);
            document.empty(element.with("cached", node.online));
        }
    });
}

fn group_element(status: &CollectiveStatus) -> Element<'static> {
    Element::new("group")
        .with("id", &status.id)
        .with("number_resources", status.members.len())
        .with("maintenance", status.maintenance)
        .with("managed", status.managed)
        .with("disabled", status.disabled)
}

fn clone_element(status: &CollectiveStatus) -> Element<'static> {
    // The target role of what is cloned counts for the clone too.
    let of_instance = || match status.members.first()? {
        ResourceStatus::Primitive(instance) => instance.target_role.as_ref(),
        ResourceStatus::Group(instance) => instance.target_role.as_ref(),
        ResourceStatus::Clone(_) | ResourceStatus::Bundle(_) => None,
    };
    Element::new("clone")
        .with("id", &status.id)
        .with("multi_state", status.promotable)
        .with("unique", status.unique)
        .with("maintenance", status.maintenance)
        .with("managed", status.managed)
        .with("disabled", status.disabled)
        .with("failed", status.failed)
        .with("failure_ignored", status.failure_ignored)
        .with_some("target_role", status.target_role.as_ref().or_else(of_instance))
}

fn collective(document: &mut Document, element: Element<'_>, status: &CollectiveStatus) {
    document.nest(element, |document| status.members.iter().for_each(|member| resource(document, member)));
}

fn bundle(document: &mut Document, status: &BundleStatus) {
    let element = Element::new("bundle")
        .with("id", &status.id)
        .with("type", &status.technology)
        .with("image", &status.image)
        .with("unique", status.unique)
        .with("maintenance", status.maintenance)
        .with("managed", status.managed)
        .with("failed", status.failed);
    document.nest(element, |document| {
        for replica in &status.replicas {
            document.nest(Element::new("replica").with("id", replica.number), |document| {
                replica.resources.iter().for_each(|part| resource(document, part));
            });
        }
    });
}

pub(super) fn attributes(document: &mut Document, node: &NodeAttributes) {
    document.nest(Element::new("node").with("name", &node.node), |document| {
        for attribute in &node.attributes {
            let element = Element::new("attribute").with("name", &attribute.name).with("value", &attribute.value);
            document.empty(element.with_some("expected", attribute.expected));
        }
    });
}

fn fail_counts(document: &mut Document, node: &NodeFailCounts, zone: &TimeZone) {
    document.nest(Element::new("node").with("name", &node.node), |document| {
        for failure in &node.failures {
            let element = Element::new("resource_history")
                .with("id", &failure.resource)
                // Pacemaker says so even if the resource is no longer configured.
                .with("orphan", false)
                .with("removed", false)
                .with("migration-threshold", failure.migration_threshold.value())
                .with("fail-count", failure.fail_count.value())
                .with_some("last-failure", failure.last_failure.map(|time| zone.date_text(time)));
            document.empty(element);
        }
    });
}

pub(super) fn failure(failed: &FailedAction, zone: &TimeZone) -> Element<'static> {
    let element = Element::new("failure")
        .with(if failed.has_key { "op_key" } else { "id" }, &failed.key)
        .with("node", &failed.node)
        .with("exitstatus", &failed.exit_text)
        .with("exitreason", failed.exit_reason.as_deref().unwrap_or("none"))
        .with("exitcode", failed.exit_status)
        .with("call", failed.call.map_or_else(|| "unknown".to_owned(), |call| call.to_string()))
        .with("status", &failed.execution_status);
    let Some(changed) = failed.last_change.filter(|&time| time > 0) else { return element };
    element
        .with("last-rc-change", zone.text_with_offset(changed))
        .with_some("queued", failed.queue_time_ms)
        .with_some("exec", failed.execution_time_ms)
        .with("interval", failed.interval_ms)
        .with("task", &failed.operation)
}
