//! Says why `fence_sbd` can't fence a node, and what helps (STON-52).

use pengine::fencing::RUNS_SBD;

/// Why the success of `fence_sbd` would prove nothing for a node.
#[derive(Debug, Clone, Copy)]
pub(crate) enum MissingSbd {
    OnClusterNode,
    OnRemoteNode,
    /// The remote daemon has not said whether sbd runs, and nobody has vouched for it.
    Unknown,
}

impl MissingSbd {
    pub(crate) fn reason(self, node: &str) -> String {
        match self {
            Self::OnClusterNode | Self::OnRemoteNode => {
                format!("no sbd with disks runs on {node}, so nobody would read the message to reset it")
            }
            Self::Unknown => {
                format!("{node} has not said that it runs sbd, so perhaps nobody would read the message to reset it")
            }
        }
    }

    pub(crate) fn remedy(self, node: &str) -> String {
        let daemon = match self {
            Self::OnClusterNode => "corosync",
            Self::OnRemoteNode => "pengine-remoted",
            Self::Unknown => {
                return format!(
                    "run the current pengine-remoted on {node}, which tells that at its next connection. Or check that sbd watches \
                     its disks there, and run 'pengine node attribute set {node} {RUNS_SBD}=true'"
                );
            }
        };
        format!("set SBD_DEVICE and run 'systemctl enable sbd' on {node}. Then restart {daemon} there, which moves its resources")
    }
}
