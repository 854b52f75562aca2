//! `fence_sbd` only writes a message to a disk. It reports success even if no sbd reads that message (STON-52).

pub(super) use pengine::fencing::SBD_AGENT;
use pengine::fencing::{LACKS_SBD, remote_runs_sbd};
use pengine_control::{Problem, ProblemKind};

use super::fence_setup;
use crate::core::RemoteState;
use crate::core::attributes::{set_transient_attribute, transient_attribute};
use crate::core::context::Context;
use crate::verdict::MissingSbd;

/// Judges by the node's last daemon. sbd starts and stops with corosync, so its finding holds as long as the daemon runs.
/// A cluster node that was never seen is taken to be set up like the online ones. A remote daemon looks at each connection.
pub(super) fn on_node(context: &Context, node: &str) -> Option<MissingSbd> {
    if context.is_remote(node) {
        return on_remote_node(context, node);
    }
    let told = |node: &str| context.shared.fencing.daemon(node).map(|daemon| daemon.lacks_sbd);
    let all_lack_it = || context.members.online().members.iter().all(|member| told(&member.name) == Some(true));
    told(node).unwrap_or_else(all_lack_it).then_some(MissingSbd::OnClusterNode)
}

fn on_remote_node(context: &Context, node: &str) -> Option<MissingSbd> {
    match remote_runs_sbd(context.document.cib(), node) {
        Some(true) => None,
        Some(false) => Some(MissingSbd::OnRemoteNode),
        None => Some(MissingSbd::Unknown),
    }
}

fn has_sbd_device(context: &Context) -> bool {
    let catalog = context.document.catalog();
    let devices = catalog.fence_devices.iter().filter_map(|id| catalog.element_of(id));
    let mut definitions = devices.chain(catalog.templates.iter().copied());
    definitions.any(|element| context.document.cib().element(element).attr("type") == Some(SBD_AGENT))
}

/// Puts the findings of the online cluster nodes into the CIB, because an audit reads nothing else.
pub(in crate::core) fn record(context: &mut Context) {
    let is_needed = has_sbd_device(context);
    if !is_needed && !context.document.may_have_attribute(LACKS_SBD) {
        return;
    }
    for node in Vec::from_iter(context.members.online().members.iter().map(|member| member.name.clone())) {
        let value = on_node(context, &node).filter(|_| is_needed).map(|_| "true");
        if transient_attribute(context.document.cib(), &node, LACKS_SBD) != value {
            set_transient_attribute(context, &node, LACKS_SBD, value);
        }
    }
}

/// A problem for each online node that a device of `fence_sbd` is meant to fence, and can't.
pub(in crate::core) fn problems(context: &Context) -> Vec<Problem> {
    if !has_sbd_device(context) {
        return Vec::new();
    }
    let devices = fence_setup(context);
    let mut problems = Vec::new();
    let members = context.members.online().members.iter().map(|member| member.name.as_str());
    let remotes =
        RemoteState::all(context.document.cib()).filter(|remote| remote.is_up() && !remote.is_guest()).map(RemoteState::name);
    for node in members.clone().chain(remotes) {
        let Some(missing) = on_node(context, node) else { continue };
        let is_of_sbd = |id: &&str| {
            members.clone().filter_map(|caller| devices.as_called_by(id, caller, node)).any(|used| used.device.agent == SBD_AGENT)
        };
        if let Some(device) = devices.ways(node).iter().flatten().map(AsRef::as_ref).find(is_of_sbd) {
            problems.push(Problem {
                kind: ProblemKind::Other,
                subject: node.to_owned(),
                text: format!("{device} can't fence {node}"),
                cause: missing.reason(node),
                remedy: missing.remedy(node),
            });
        }
    }
    problems
}
