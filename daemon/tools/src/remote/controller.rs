//! The IPC service of the controller (REMOTE-49).

use pengine::base_name;
use pengine::cib::ElementRef;
use pengine_control::{ExtendedRequest, NodeName, Reply, Request};

use super::meant_node;
use crate::crmadmin::controller_state;
use crate::session::{Session, ToolError, unexpected_reply};
use crate::xml::element;

/// The event that answers a request. None if it needs none.
pub(super) fn answer(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Result<Option<String>, ToolError> {
    let mut task = request.attr("crm_task").unwrap_or_default();
    let mut source = remote.to_owned();
    let data = match task {
        "hello" => return Ok(None),
        "node-info" => node_info(session, request, remote)?,
        "list-nodes" => {
            let state = |node: &NodeName| if node.online { "member" } else { "lost" };
            let entry =
                |node: &NodeName| element("node", &[("id", &node.id), ("uname", &node.name), ("in_ccm", state(node))], "");
            let nodes = session.nodes()?.0;
            element("nodes", &[], &nodes.iter().filter(|node| node.name != remote).map(entry).collect::<String>())
        }
        "lrm_delete" | "lrm_fail" => {
            change_history(session, request, remote)?;
            task = "lrm_invoke";
            element("node_state", &[], "")
        }
        "ping" => {
            let status = match session.ask(&Request::Status)? {
                Reply::Status(status) => status,
                other => return Err(unexpected_reply(other)),
            };
            let coordinator = status.nodes.iter().find(|node| node.dc).map(|node| node.name.as_str());
            let asked =
                request.attr("crm_host_to").or(coordinator).ok_or_else(|| ToolError::failed("no node decides just now"))?;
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

/// Describes the remote node itself, or the cluster node with the id that the request has.
fn node_info(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Result<String, ToolError> {
    let (nodes, has_quorum) = session.nodes()?;
    let quorum = ("have-quorum", if has_quorum { "true" } else { "false" });
    let Some(id) = request.id().filter(|&id| id != "0") else {
        return Ok(element(
            "node",
            &[quorum, ("id", remote), ("uname", remote), ("crmd", "member"), ("remote_node", "true")],
            "",
        ));
    };
    Ok(match nodes.iter().find(|node| node.id == id) {
        Some(node) => element(
            "node",
            &[quorum, ("id", id), ("uname", &node.name), ("crmd", if node.online { "member" } else { "lost" })],
            "",
        ),
        None => element("node", &[quorum], ""),
    })
}

fn change_history(session: &mut Session<'_>, request: ElementRef<'_>, remote: &str) -> Result<(), ToolError> {
    let operation = request.child("crm_xml").and_then(|arguments| arguments.child("rsc_op"));
    let resource = operation.and_then(|operation| operation.child("primitive")?.id());
    let resource = base_name(resource.ok_or_else(|| ToolError::usage("the request names no resource"))?).to_owned();
    let node = Some(meant_node(operation.and_then(|operation| operation.attr("on_node")), remote).to_owned());
    session.extended(&if request.attr("crm_task") == Some("lrm_fail") {
        ExtendedRequest::FailResource { resource, node }
    } else {
        ExtendedRequest::Refresh { resource, node }
    })
}
