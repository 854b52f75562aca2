//! What the nodes of a term can do. This is the only place that knows what each version of the protocol has brought.

use pengine_control::{Change, NodeChange};
use serde::{Deserialize, Serialize};

use super::OLDEST_PROTOCOL;
use super::wire::WITH_REMOTES;
use crate::core::{Ask, Call, Document, FencingChange, SharedChange, has_remote_states};

/// The version of the protocol that has brought access control lists.
const ACLS: u32 = 3;

/// What the nodes of a release can do, where the version of the protocol doesn't tell. Later releases have higher numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
pub(super) struct Release(u32);

impl Release {
    pub(super) const V0_1_2: Self = Self(2);
    pub(super) const V0_1_3: Self = Self(3);
    pub(super) const OURS: Self = Self::V0_1_3;

    /// Whether its daemon tells sbd at once when the node becomes unfit (IPC-21).
    pub(super) fn tells_sbd_at_once(self) -> bool {
        self >= Self::V0_1_3
    }
}

/// What the nodes of a term can do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Capabilities {
    /// The newest version of the protocol that all of them speak.
    protocol: u32,
    /// The coordinator has at least version 5, and keeps the state that all nodes have. Older members ignore what it sends for that.
    has_shared_state: bool,
    /// The oldest release among them.
    release: Release,
}

impl Default for Capabilities {
    fn default() -> Self {
        Self::new(OLDEST_PROTOCOL, false, Release::default())
    }
}

impl Capabilities {
    pub(super) fn new(protocol: u32, has_shared_state: bool, release: Release) -> Self {
        Self { protocol, has_shared_state, release }
    }

    pub(super) fn has_shared_state(self) -> bool {
        self.has_shared_state
    }

    /// Whether a majority is enough to save a change. An older node with a full disk mistakes its old configuration for a new one at
    /// its next start.
    pub(super) fn may_save_by_majority(self) -> bool {
        self.protocol >= 2
    }

    /// Whether a node keeps the entry of a pending operation when its result comes.
    pub(super) fn keeps_pending_entries(self) -> bool {
        self.protocol < 5
    }

    /// Whether nodes report that their disks no longer have a configuration which was given up.
    pub(super) fn reports_withdrawals(self) -> bool {
        self.protocol >= 6
    }

    /// Whether all nodes know the wait for a crashed daemon.
    pub(super) fn awaits_daemons(self) -> bool {
        self.protocol >= 6
    }

    /// Whether the cluster keeps the state of a node whose daemon has crashed, so that the next daemon continues with it (NODE-53).
    pub(super) fn keeps_states(self) -> bool {
        self.awaits_daemons() && self.release >= Release::V0_1_3
    }

    /// Whether each node sends a message as soon as it has begun a term.
    pub(super) fn announces_terms(self) -> bool {
        self.release >= Release::V0_1_2
    }

    /// Whether all nodes can run remote nodes.
    pub(super) fn runs_remotes(self) -> bool {
        self.protocol >= WITH_REMOTES
    }

    /// The oldest version of the protocol that a node with this document can work with. An older coordinator would take the services
    /// of remote nodes for stopped, and start them a second time.
    pub(super) fn oldest_protocol_for(document: &Document) -> u32 {
        if has_remote_states(document.cib()) { WITH_REMOTES } else { OLDEST_PROTOCOL }
    }

    /// Whether all nodes can read a change of the shared state.
    pub(super) fn can_share(self, change: &SharedChange) -> bool {
        match change {
            SharedChange::Removals(_) | SharedChange::Restart { .. } => self.protocol >= 6,
            SharedChange::Fencing(FencingChange::WatchdogExpired(_)) => self.release >= Release::V0_1_2,
            SharedChange::DueRestarts(_) => self.keeps_states(),
            _ => true,
        }
    }

    /// Whether a call can be sent to the coordinator. `is_limited`: access control lists apply to it, which an older one would ignore.
    pub(super) fn understand(self, call: &Call, is_limited: bool) -> bool {
        let of_change = |change: &Change| match change {
            Change::Several { .. } => 4,
            Change::Ticket { .. } => 3,
            Change::Node { change: NodeChange::ConfirmOff, .. } => 2,
            _ => 1,
        };
        let since = match &call.what {
            Ask::Status | Ask::Cib { .. } | Ask::FencingHistory | Ask::Follow | Ask::Agent(_) | Ask::Metrics => 1,
            Ask::Verdict => 2,
            Ask::Change(change) => of_change(change),
            Ask::Preview(change) => of_change(change).max(2),
            Ask::Outcome { .. } | Ask::Unsupported { .. } => 4,
            Ask::Configurations
            | Ask::Refresh { .. }
            | Ask::RestartOn { .. }
            | Ask::FailResource { .. }
            | Ask::SetMatchingAttributes { .. }
            | Ask::ReleaseAttributes
            | Ask::AwaitCluster
            | Ask::Fence(_)
            | Ask::ClearFencingHistory { .. } => {
                if !self.has_shared_state {
                    return false;
                }
                1
            }
            Ask::Move(_) => 6,
            Ask::RemoteShutdown => WITH_REMOTES,
        };
        self.protocol >= if is_limited { since.max(ACLS) } else { since }
    }
}
