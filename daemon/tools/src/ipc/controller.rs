//! The IPC service of the controller (REMOTE-49, IPC-17).

use pengine::base_name;
use pengine::cib::ElementRef;
use pengine_control::{NodeName, Request};

use super::{IpcOrigin, IpcRequest};
use crate::crm_resource::top_resources;
use crate::crmadmin::{COORDINATOR_PATIENCE, await_coordinator, controller_state, coordinator, status};
use crate::session::{Session, ToolError};
use crate::xml::element;

/// The event that answers a request. None if it needs none.
pub(super) fn answer(session: &mut Session<'_>, tool: &IpcRequest) -> Result<Option<String>, ToolError> {
    let (request, is_remote) = (tool.payload(), tool.origin == IpcOrigin::Remote);
    let mut task = request.attr("crm_task").unwrap_or_default();
    let mut source = tool.node.clone();
    let data = match task {
        "hello" => return Ok(None),
        "node-info" => node_info(session, tool)?,
        "rm_node_cache" if !is_remote => {
            let name = match request.attr("uname") {
                Some(name) => name.to_owned(),
                None => crate::stonith_admin::name_of_id(session, request.id().unwrap_or_default())?,
            };
            return crate::crm_node::remove(session, &name).map(|()| None);
        }
        "probe_again" if !is_remote => {
            let node = request.child("crm_xml").and_then(|arguments| arguments.children().next()?.attr("on_node"));
            let cib = session.cib()?;
            for resource in top_resources(&cib).filter_map(ElementRef::id) {
                session.perform(&Request::Refresh { resource: resource.to_owned(), node: node.map(str::to_owned) })?;
            }
            String::new()
        }
        "list-nodes" => {
            let state = |node: &NodeName| if node.online { "member" } else { "lost" };
            let entry =
                |node: &NodeName| element("node", &[("id", &node.id), ("uname", &node.name), ("in_ccm", state(node))], "");
            let nodes = session.nodes()?.0;
            element(
                "nodes",
                &[],
                &nodes.iter().filter(|node| !is_remote || node.name != tool.node).map(entry).collect::<String>(),
            )
        }
        "lrm_delete" | "lrm_fail" => {
            change_history(session, tool)?;
            task = "lrm_invoke";
            element("node_state", &[], "")
        }
        "ping" => {
            let named = request.attr("crm_host_to");
            let status = if named.is_some() { status(session)? } else { await_coordinator(session, COORDINATOR_PATIENCE)? };
            let asked = named.or_else(|| coordinator(&status)).unwrap_or_default();
            let (name, state) = controller_state(&status.nodes, status.transition.state, asked)?;
            name.clone_into(&mut source);
            let subsystem = request.attr("crm_sys_to").unwrap_or("crmd");
            element("ping_response", &[("crm_subsystem", subsystem), ("crmd_state", state), ("result", "ok")], "")
        }
        _ => return Err(ToolError::usage(format_args!("the request '{task}' for the controller is not supported"))),
    };
    let reference = request.attr("reference").unwrap_or_default();
    let attributes = [("t", "crmd"), ("subt", "response"), ("crm_task", task), ("reference", reference), ("src", &source)];
    Ok(Some(element("message", &attributes, &element("crm_xml", &[], &data))))
}

/// Describes the tool's own node, or the cluster node with the id that the request has.
fn node_info(session: &mut Session<'_>, tool: &IpcRequest) -> Result<String, ToolError> {
    let (nodes, has_quorum) = session.nodes()?;
    let quorum = ("have-quorum", if has_quorum { "true" } else { "false" });
    let (node, is_remote) = match tool.payload().id().filter(|&id| id != "0") {
        Some(id) => (nodes.iter().find(|node| node.id == id), false),
        None => (nodes.first(), tool.origin == IpcOrigin::Remote),
    };
    let Some(NodeName { name, id, online }) = node else { return Ok(element("node", &[quorum], "")) };
    let (state, is_remote) = (if *online { "member" } else { "lost" }, is_remote.to_string());
    Ok(element("node", &[quorum, ("id", id), ("uname", name), ("crmd", state), ("remote_node", &is_remote)], ""))
}

fn change_history(session: &mut Session<'_>, tool: &IpcRequest) -> Result<(), ToolError> {
    let request = tool.payload();
    let operation = request.child("crm_xml").and_then(|arguments| arguments.child("rsc_op"));
    let resource = operation.and_then(|operation| operation.child("primitive")?.id());
    let resource = base_name(resource.ok_or_else(|| ToolError::usage("the request names no resource"))?).to_owned();
    let node = Some(tool.meant_node(operation.and_then(|operation| operation.attr("on_node"))).to_owned());
    session.perform(&if request.attr("crm_task") == Some("lrm_fail") {
        Request::FailResource { resource, node }
    } else {
        Request::Refresh { resource, node }
    })
}
