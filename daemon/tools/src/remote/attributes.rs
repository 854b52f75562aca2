//! The IPC service for transient attributes (REMOTE-48).

use pengine::cib::{ElementRef, is_true, parse_interval_ms};
use pengine_control::{AgentRequest, Dampening, ExtendedRequest, Lifetime, NodeValue};

use super::{Answered, ack, meant_node};
use crate::session::{Session, ToolError};
use crate::xml::element;

/// Matches the attributes that count failures and keep their times.
const FAILURES: &str = "^(fail-count|last-failure)-";

pub(super) fn answer(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Answered {
    let answered = if request.attr("task") == Some("query") {
        query(session, request, remote)
    } else if request.child("op").is_some() {
        // Newer tools send several updates at once.
        request.children_named("op").try_for_each(|update| change(session, update, remote)).map(|()| ack(0))
    } else {
        change(session, request, remote).map(|()| ack(0))
    };
    answered.map_or_else(|error| (ack(error.status), Some(error)), |answer| (answer, None))
}

fn name_in(request: ElementRef<'_>) -> Result<String, ToolError> {
    request.attr("attr_name").map(str::to_owned).ok_or_else(|| ToolError::usage("the request names no attribute"))
}

fn query(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Result<String, ToolError> {
    let name = name_in(request)?;
    let values =
        session.values(AgentRequest::GetAttribute { name: name.clone(), node: None, lifetime: Some(Lifetime::Reboot) })?;
    let of_node = |NodeValue { node, value }: &NodeValue| element("node", &[("attr_host", node), ("attr_value", value)], "");
    let nodes = match request.attr("attr_host") {
        _ if values.is_empty() => return Ok(element("answer", &[("t", "attrd"), ("subt", "query")], "")),
        None => values.iter().map(of_node).collect(),
        named => {
            let node = meant_node(named, remote);
            let value = values.iter().find(|value| value.node.eq_ignore_ascii_case(node));
            value.map_or_else(|| element("node", &[("attr_host", node)], ""), of_node)
        }
    };
    Ok(element("answer", &[("t", "attrd"), ("subt", "query"), ("attr_name", &name)], &nodes))
}

fn change(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Result<(), ToolError> {
    let node = Some(meant_node(request.attr("attr_host"), remote).to_owned());
    let (task, lifetime) = (request.attr("task").unwrap_or_default(), Lifetime::Reboot);
    let mut value = request.attr("attr_value").map(str::to_owned);
    match (task, request.attr("attr_regex"), request.attr("attr_resource")) {
        ("refresh", ..) => session.extended(&ExtendedRequest::ReleaseAttributes)?,
        ("clear-failure", _, Some(resource)) => {
            session.make_change(AgentRequest::ClearFailCount { resource: resource.to_owned(), node })?;
        }
        ("clear-failure", _, None) => {
            session.extended(&ExtendedRequest::SetMatchingAttributes {
                pattern: FAILURES.to_owned(),
                value: None,
                node,
                lifetime,
            })?;
        }
        ("update" | "update-both", Some(pattern), _) => {
            session.extended(&ExtendedRequest::SetMatchingAttributes { pattern: pattern.to_owned(), value, node, lifetime })?;
        }
        ("update" | "update-both" | "update-delay", None, _) => {
            let name = name_in(request)?;
            if task == "update-delay" {
                value = session.value(AgentRequest::GetAttribute {
                    name: name.clone(),
                    node: node.clone(),
                    lifetime: Some(lifetime),
                })?;
            }
            let delay_ms = request.attr("attr_dampening").and_then(parse_interval_ms);
            let dampening = delay_ms.map(|delay_ms| Dampening { delay_ms: delay_ms.into(), anew: task != "update" });
            let private = request.attr("attr_is_private").is_some_and(is_true);
            session.make_change(AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening })?;
        }
        _ => return Err(ToolError::usage(format_args!("the request '{task}' for attributes is not supported"))),
    }
    if request.attr("attr_sync_point") == Some("cluster") {
        session.extended(&ExtendedRequest::AwaitCluster)?;
    }
    Ok(())
}
