//! What sbd is told about its node (IPC-20 to IPC-23).
//!
//! sbd would judge the real CIB with Pacemaker's scheduler, and reset a node whose daemon the cluster is still waiting for. So it gets a
//! CIB that has only our own judgement.

use super::cib::reply;
use super::cib_view::{FEATURE_SET, change_event};
use super::{IpcAnswer, IpcRequest};
use crate::session::real_now;
use crate::xml::element;

/// Whether sbd may keep a node running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fitness {
    /// The node is healthy.
    Fit,
    /// It has left the cluster gracefully, and its daemon is about to exit.
    Leaving,
    /// The other nodes may count it as lost.
    Unfit,
}

/// Answers sbd's query for the CIB.
#[must_use]
pub fn answer_for_sbd(request: &IpcRequest, fitness: Fitness) -> IpcAnswer {
    // sbd gives up an offline node at once. It would take a pending one, or a lost quorum, for a passing state.
    let (is_member, daemon, join) = match fitness {
        Fitness::Fit | Fitness::Leaving => ("true", "online", "member"),
        Fitness::Unfit => ("false", "offline", "down"),
    };
    // sbd looks for its host name, which may differ from the name of the node.
    let mut names = vec![request.node.clone(), crate::session::host_name()];
    names.dedup_by(|one, other| one.eq_ignore_ascii_case(other));
    let (mut nodes, mut states, now) = (String::new(), String::new(), real_now().to_string());
    for (id, name) in ["1", "2"].into_iter().zip(&names) {
        nodes += &element("node", &[("id", id), ("uname", name)], "");
        let state = [("id", id), ("uname", name), ("in_ccm", is_member), ("crmd", daemon), ("join", join), ("expected", join)];
        let shutdown = element("nvpair", &[("id", &format!("shutdown-{id}")), ("name", "shutdown"), ("value", &now)], "");
        let set = element("instance_attributes", &[("id", &format!("status-{id}"))], &shutdown);
        let attributes = (fitness == Fitness::Leaving).then(|| element("transient_attributes", &[("id", id)], &set));
        states += &element("node_state", &state, &attributes.unwrap_or_default());
    }
    let sections = [("crm_config", ""), ("nodes", &nodes), ("resources", ""), ("constraints", "")];
    let configuration = element("configuration", &[], &sections.map(|(name, content)| element(name, &[], content)).concat());
    let root = [
        ("validate-with", "pacemaker-3.0"),
        ("crm_feature_set", FEATURE_SET),
        ("admin_epoch", "0"),
        ("epoch", "1"),
        ("num_updates", "0"),
        ("have-quorum", "1"),
        ("dc-uuid", "1"),
    ];
    let cib = element("cib", &root, &(configuration + &element("status", &[], &states)));
    request.delivery(reply(request.payload(), Ok(&cib)))
}

/// The event that makes sbd query the CIB at once: a patch that doesn't fit its copy.
#[must_use]
pub fn reminder_for_sbd() -> String {
    let version = |name, epoch| element(name, &[("admin_epoch", "0"), ("epoch", epoch), ("num_updates", "0")], "");
    let versions = element("version", &[], &(version("source", "2") + &version("target", "3")));
    change_event(&element("diff", &[("format", "2")], &versions))
}

/// Answers a request to the launcher. `has_left`: the node has left the cluster gracefully, so sbd must not miss the daemon.
///
/// # Errors
///
/// The request is not supported.
pub fn launcher_answer(request: &IpcRequest, has_left: bool) -> Result<IpcAnswer, String> {
    let event = match request.payload().attr("crm_task").unwrap_or_default() {
        "ping" => {
            let (state, now) = (if has_left { "shutdown_complete" } else { "running" }, real_now().to_string());
            let data = [("crm_subsystem", "pacemakerd"), ("pacemakerd_state", state), ("crm-timestamp", &now), ("result", "ok")];
            let reference = request.payload().attr("reference").unwrap_or_default();
            let attributes = [("t", "pacemakerd"), ("subt", "response"), ("crm_task", "ping"), ("reference", reference)];
            Some(element("message", &attributes, &element("crm_xml", &[], &element("ping_response", &data, ""))))
        }
        "rm_node_cache" => None,
        task => return Err(format!("the request '{task}' for pacemakerd is not supported; use systemctl to stop pengined")),
    };
    Ok(request.after_ack(event))
}
