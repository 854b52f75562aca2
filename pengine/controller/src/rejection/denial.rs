//! Why a request of a remote node is refused.

use super::Rejection;

/// What names and values may have beside letters and digits. Nothing here is special between quotes, in a shell or in SQL. The agents of
/// PostgreSQL and MySQL need `|` and the parentheses.
pub(crate) const PUNCTUATION: &str = "_-.,:/@=+#%~^|()[]";
/// The longest delay for an attribute that other resources depend on. The health agents use 30 seconds.
pub(crate) const MAX_DELAY_S: u64 = 60;

/// What a remote node is not allowed to do.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum Denial {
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
    Malformed(Rejection),
}

impl Denial {
    pub(crate) fn of(self, remote: &str) -> Rejection {
        match self {
            Self::Malformed(refusal) => refusal,
            what => Rejection::DeniedToRemote(remote.to_owned(), Box::new(what)),
        }
    }
}

pub(crate) fn require(is_allowed: bool, otherwise: Denial) -> Result<(), Denial> {
    if is_allowed { Ok(()) } else { Err(otherwise) }
}
