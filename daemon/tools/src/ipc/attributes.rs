//! The IPC service for transient attributes (REMOTE-48, IPC-16).

use pengine::cib::{ElementRef, is_true, parse_interval_ms};
use pengine::record::remembers_failures;
use pengine_control::{AgentRequest, Dampening, Lifetime, NodeValue, Request};

use super::{Answered, IpcOrigin, IpcRequest, ack};
use crate::document::transient_attributes;
use crate::session::{Session, ToolError};
use crate::xml::element;

/// How the attributes begin that count failures and keep their times.
const FAILURES: [&str; 2] = ["fail-count-", "last-failure-"];

pub(super) fn answer(session: &mut Session<'_>, tool: &IpcRequest) -> Answered {
    let request = tool.payload();
    let answered = if request.attr("task") == Some("query") {
        query(session, request, tool)
    } else if request.child("op").is_some() {
        // Newer tools send several updates at once.
        request.children_named("op").try_for_each(|update| change(session, update, tool)).map(|()| ack(0))
    } else {
        change(session, request, tool).map(|()| ack(0))
    };
    answered.map_or_else(|error| (ack(error.status), Some(error)), |answer| (answer, None))
}

fn name_in(request: ElementRef<'_>) -> Result<String, ToolError> {
    request.attr("attr_name").map(str::to_owned).ok_or_else(|| ToolError::usage("the request names no attribute"))
}

fn query(session: &mut Session<'_>, request: ElementRef<'_>, tool: &IpcRequest) -> Result<String, ToolError> {
    let name = name_in(request)?;
    let values =
        session.values(AgentRequest::GetAttribute { name: name.clone(), node: None, lifetime: Some(Lifetime::Reboot) })?;
    let of_node = |NodeValue { node, value }: &NodeValue| element("node", &[("attr_host", node), ("attr_value", value)], "");
    let nodes = match request.attr("attr_host") {
        _ if values.is_empty() => return Ok(element("answer", &[("t", "attrd"), ("subt", "query")], "")),
        None => values.iter().map(of_node).collect(),
        named => {
            let node = tool.meant_node(named);
            let value = values.iter().find(|value| value.node.eq_ignore_ascii_case(node));
            value.map_or_else(|| element("node", &[("attr_host", node)], ""), of_node)
        }
    };
    Ok(element("answer", &[("t", "attrd"), ("subt", "query"), ("attr_name", &name)], &nodes))
}

fn change(session: &mut Session<'_>, request: ElementRef<'_>, tool: &IpcRequest) -> Result<(), ToolError> {
    let node = Some(tool.meant_node(request.attr("attr_host")).to_owned());
    let (task, lifetime) = (request.attr("task").unwrap_or_default(), Lifetime::Reboot);
    let mut value = request.attr("attr_value").map(str::to_owned);
    if request.attr("attr_set_type").is_some_and(|kind| kind != "instance_attributes") {
        return Err(ToolError::usage("only permanent utilization attributes are supported"));
    }
    match (task, request.attr("attr_regex")) {
        // The controller has removed the node.
        ("peer-remove", _) if tool.origin != IpcOrigin::Remote => {}
        ("refresh", _) => session.perform(&Request::ReleaseAttributes)?,
        ("clear-failure", _) => clear_failures(session, request, tool)?,
        ("update" | "update-both", Some(pattern)) => {
            session.perform(&Request::SetMatchingAttributes { pattern: pattern.to_owned(), value, node, lifetime })?;
        }
        ("update" | "update-both" | "update-delay", None) => {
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
        session.perform(&Request::AwaitCluster)?;
    }
    Ok(())
}

/// Deletes fail counts. What the request doesn't name stands for all, but a remote node means only itself.
fn clear_failures(session: &mut Session<'_>, request: ElementRef<'_>, tool: &IpcRequest) -> Result<(), ToolError> {
    let named = request.attr("attr_host");
    let node = (named.is_some() || tool.origin == IpcOrigin::Remote).then(|| tool.meant_node(named));
    let interval_ms = request.attr("attr_clear_interval").and_then(parse_interval_ms).unwrap_or(0);
    let end = request.attr("attr_clear_operation").map(|operation| format!("#{operation}_{interval_ms}"));
    let is_meant = |name: &str| {
        let of_resource = match request.attr("attr_resource") {
            Some(resource) => remembers_failures(name, resource),
            None => FAILURES.iter().any(|begin| name.starts_with(begin)),
        };
        of_resource && end.as_ref().is_none_or(|end| name.ends_with(end))
    };
    // Access control knows this request as a cleanup.
    if let (Some(resource), Some(node), None) = (request.attr("attr_resource"), node, &end) {
        let request = AgentRequest::ClearFailCount { resource: resource.to_owned(), node: Some(node.to_owned()) };
        return session.make_change(request).map(drop);
    }
    let cib = session.cib()?;
    let mut pairs = transient_attributes(&cib).into_keys().filter(|(_, name)| is_meant(name));
    pairs.try_for_each(|(owner, name)| match node {
        Some(node) if !node.eq_ignore_ascii_case(owner) => Ok(()),
        _ => session.set_transient(owner, name, None),
    })
}
