//! `fence_sbd` only writes a message to a disk. It reports success even if no sbd reads that message (STON-52).

use pengine::cib::ElementRef;
use pengine_control::{Problem, ProblemKind};

use super::fence_setup;
use crate::core::RemoteState;
use crate::core::calls::agents::permanent_attribute;
use crate::core::context::Context;

pub(super) const SBD_AGENT: &str = "fence_sbd";
/// The node attribute by which a person vouches for the sbd of a remote node whose daemon doesn't tell.
const VOUCHED: &str = "runs-sbd";

/// Why the success of `fence_sbd` would prove nothing for a node.
#[derive(Debug, Clone, Copy)]
pub(super) enum MissingSbd {
    OnClusterNode,
    OnRemoteNode,
    /// The remote daemon has not said whether sbd runs, and nobody has vouched for it.
    Unknown,
}

impl MissingSbd {
    /// Judges by the node's last daemon. sbd starts and stops with corosync, so its finding holds as long as the daemon runs.
    /// A cluster node that was never seen is taken to be set up like the online ones. A remote daemon looks at each connection.
    pub(super) fn of(context: &Context, node: &str) -> Option<Self> {
        if context.is_remote(node) {
            return Self::of_remote_node(context, node);
        }
        let told = |node: &str| context.shared.fencing.daemon(node).map(|daemon| daemon.lacks_sbd);
        let all_lack_it = || context.members.online().members.iter().all(|member| told(&member.name) == Some(true));
        told(node).unwrap_or_else(all_lack_it).then_some(Self::OnClusterNode)
    }

    fn of_remote_node(context: &Context, node: &str) -> Option<Self> {
        match context.remote(node).and_then(RemoteState::runs_sbd) {
            Some(true) => None,
            Some(false) => Some(Self::OnRemoteNode),
            None if permanent_attribute(context.document.cib(), node, VOUCHED) == Some("true") => None,
            None => Some(Self::Unknown),
        }
    }

    pub(super) fn reason(self, node: &str) -> String {
        match self {
            Self::OnClusterNode | Self::OnRemoteNode => {
                format!("no sbd with disks runs on {node}, so nobody would read the message to reset it")
            }
            Self::Unknown => {
                format!("{node} has not said that it runs sbd, so perhaps nobody would read the message to reset it")
            }
        }
    }

    fn remedy(self, node: &str) -> String {
        let daemon = match self {
            Self::OnClusterNode => "corosync",
            Self::OnRemoteNode => "pengine-remoted",
            Self::Unknown => {
                return format!(
                    "run the current pengine-remoted on {node}. Or check that sbd watches its disks there, and run \
                     'pengine node attribute set {node} {VOUCHED}=true'"
                );
            }
        };
        format!("set SBD_DEVICE and run 'systemctl enable sbd' on {node}. Then restart {daemon} there, which moves its resources")
    }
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
    let remotes =
        RemoteState::all(context.document.cib()).filter(|remote| remote.is_up() && !remote.is_guest()).map(RemoteState::name);
    for node in members.clone().chain(remotes) {
        let Some(missing) = MissingSbd::of(context, node) else { continue };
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
