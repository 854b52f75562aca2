//! `fence_sbd` only writes a message to a disk. It reports success even if no sbd reads that message (STON-52).

use pengine::cib::ElementRef;
use pengine_control::{Problem, ProblemKind};

use super::fence_setup;
use crate::core::RemoteState;
use crate::core::context::Context;

pub(super) const SBD_AGENT: &str = "fence_sbd";

/// Whether a node's last daemon found no sbd with disks. sbd starts and stops with corosync, so that holds as long as the daemon runs.
/// A cluster node that was never seen is taken to be set up like the online ones. A remote daemon tells it at each connection.
pub(super) fn lacks_sbd(context: &Context, node: &str) -> bool {
    if context.is_remote(node) {
        return context.remote(node).is_some_and(RemoteState::lacks_sbd);
    }
    let told = |node: &str| context.shared.fencing.daemon(node).map(|daemon| daemon.lacks_sbd);
    let all_lack_it = || context.members.online().members.iter().all(|member| told(&member.name) == Some(true));
    told(node).unwrap_or_else(all_lack_it)
}

pub(super) fn reason(node: &str) -> String {
    format!("no sbd with disks runs on {node}, so nobody would read the message to reset it")
}

/// A problem for each online node that a device of `fence_sbd` is meant to fence, and can't.
pub(in crate::core) fn problems(context: &Context) -> Vec<Problem> {
    let mut resources = context.document.cib().section("resources").into_iter().flat_map(ElementRef::descendants);
    if !resources.any(|resource| resource.attr("type") == Some(SBD_AGENT)) {
        return Vec::new();
    }
    let devices = fence_setup(context);
    let mut problems = Vec::new();
    let members = context.members.online().members.iter().map(|member| member.name.as_str());
    let remotes = RemoteState::all(context.document.cib()).filter(|remote| remote.is_up()).map(RemoteState::name);
    for node in members.clone().chain(remotes).filter(|node| lacks_sbd(context, node)) {
        let is_of_sbd = |id: &&str| {
            members.clone().filter_map(|caller| devices.as_called_by(id, caller, node)).any(|used| used.device.agent == SBD_AGENT)
        };
        if let Some(device) = devices.ways(node).iter().flatten().map(AsRef::as_ref).find(is_of_sbd) {
            let daemon = if context.is_remote(node) { "pengine-remoted" } else { "corosync" };
            problems.push(Problem {
                kind: ProblemKind::Other,
                subject: node.to_owned(),
                text: format!("{device} can't fence {node}"),
                cause: reason(node),
                remedy: format!(
                    "set SBD_DEVICE and run 'systemctl enable sbd' on {node}. Then restart {daemon} there, which moves its resources"
                ),
            });
        }
    }
    problems
}
