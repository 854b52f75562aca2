//! Finds out which nodes are online.

#[cfg(feature = "corosync")]
mod corosync;
#[cfg(any(test, feature = "corosync"))]
pub(crate) mod record_sync;
mod standalone;

use std::future::Future;
use std::io;

#[cfg(feature = "corosync")]
pub use corosync::{Corosync, CorosyncError, Outgoing};
use pengine_controller::core::{Member, Membership};
use pengine_node::Input;
pub use standalone::{Standalone, node_id};

use crate::inbox::Inbox;

/// The saved inputs of the other nodes.
pub(crate) trait InputSource: std::fmt::Debug + Send + Sync {
    /// Those near a span of time, from each node that answers. This blocks.
    fn inputs(&self, since: Option<i64>, until: Option<i64>) -> Vec<pengine_control::NodeInputs>;
}

/// Sends new lines of the record to the other nodes. It never waits.
pub(crate) type RecordSharing = Box<dyn Fn(Vec<String>) + Send>;

/// Tells which nodes are online.
pub trait MembershipSource: Send {
    /// Its name, for logs.
    fn name(&self) -> &'static str;

    /// Waits for the next membership. The first comes at once, and then one comes with each change.
    ///
    /// After an error nothing more comes.
    fn next(&mut self) -> impl Future<Output = io::Result<Membership>> + Send;
}

/// Sends each membership to the node. After an error this node counts as alone and without quorum.
pub async fn watch(mut source: impl MembershipSource, local: Member, inbox: Inbox) {
    loop {
        let (membership, is_last) = match source.next().await {
            Ok(membership) => (membership, false),
            Err(error) => {
                tracing::error!("{} doesn't tell any more which nodes are there: {error}", source.name());
                (Membership { members: vec![local.clone()], quorum: false }, true)
            }
        };
        tracing::info!(members = membership.members.len(), quorum = membership.quorum, "membership by {}", source.name());
        inbox.send(Input::MembershipChanged(membership)).await;
        if is_last {
            return;
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::inbox::Incoming;

    /// Returns two memberships, and then an error.
    struct Brief(Vec<Membership>);

    impl MembershipSource for Brief {
        fn name(&self) -> &'static str {
            "brief"
        }

        async fn next(&mut self) -> io::Result<Membership> {
            self.0.pop().ok_or_else(|| io::ErrorKind::ConnectionReset.into())
        }
    }

    #[tokio::test]
    async fn each_membership_is_told_and_the_end_is_no_secret() {
        let member = |name: &str| Member { name: name.to_owned(), id: name.to_owned() };
        let alone = Membership { members: vec![member("alice")], quorum: true };
        let both = Membership { members: vec![member("alice"), member("bob")], quorum: true };
        let (inbox, mut receiver) = Inbox::new();
        watch(Brief(vec![both.clone(), alone.clone()]), member("alice"), inbox).await;
        let lost = Membership { quorum: false, ..alone.clone() };
        for expected in [alone, both, lost] {
            let Some(Incoming::Input(told)) = receiver.inputs.recv().await else { unreachable!() };
            assert_eq!(told, Input::MembershipChanged(expected));
        }
    }
}
