//! Why a request of a remote node is refused.

use pengine_control::Refusal;

use super::attributes::{MAX_DELAY_S, PUNCTUATION};

/// What a remote node is not allowed to do.
#[derive(Debug, thiserror::Error)]
pub(super) enum Denial {
    #[error("make dry runs")]
    DryRun,
    #[error("fence nodes, or confirm that they are off")]
    Fencing,
    #[error("make this request")]
    Request,
    #[error("start, stop, restart, manage or unmanage resources")]
    ResourceCommand,
    #[error("move or ban a resource that it doesn't run")]
    ForeignMove,
    #[error("clean up other nodes' history or fail counts of a resource that it doesn't run")]
    ForeignCleanup,
    #[error("report failures on another node")]
    ForeignFailure,
    #[error("change another node's attributes by a name pattern")]
    ForeignPattern,
    #[error("set attributes of a node that the cluster doesn't have")]
    UnknownNode,
    #[error("change '{0}', because the cluster itself depends on it")]
    Reserved(String),
    #[error("change '{0}' for other nodes, because that affects resources that it doesn't run")]
    Foreign(String),
    #[error(
        "make '{0}' private or give it a long delay ({MAX_DELAY_S} seconds at most, and none for standby and the like), because that applies to all nodes"
    )]
    Sharing(String),
    #[error(
        "use this name or value, because agents on other nodes may pass it to a shell. It may have only letters, digits and \
         {PUNCTUATION}, and a value may also have spaces"
    )]
    Characters,
    #[error("change utilization, except to whole numbers for itself and for the primitives that it runs outside of bundles")]
    Utilization,
    #[error(
        "make this change. It may change only node attributes, its agents' cluster properties, and the bans and utilization of its own \
         resources"
    )]
    Configuration,
    /// Nobody could make the request.
    #[error(transparent)]
    Malformed(Refusal),
}

impl Denial {
    pub(super) fn of(self, remote: &str) -> Refusal {
        match self {
            Self::Malformed(refusal) => refusal,
            what => Refusal::Invalid {
                reason: format!("the remote node {remote} is not allowed to {what}. Run the command on a cluster node"),
            },
        }
    }
}

pub(super) fn require(is_allowed: bool, otherwise: Denial) -> Result<(), Denial> {
    if is_allowed { Ok(()) } else { Err(otherwise) }
}
