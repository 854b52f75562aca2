//! The memo: what a daemon notes for the next one, in case it crashes (NODE-51, NODE-54).
//!
//! It is a recovery log: a snapshot, followed by its changes. A reboot or a graceful shutdown ends it.

mod migration;
mod writer;

use std::collections::BTreeSet;
use std::time::Duration;

use pengine::CibError;
use pengine_control::AgentRequest;
use pengine_controller::core::{Document, LastCopy, NodeMemo, NodeNote, Settings, Tickets};
use serde::{Deserialize, Serialize};

pub use self::migration::Migration;
pub(crate) use self::writer::MemoWriter;
use crate::term::NodeId;

/// After so long without a daemon, people may have started services by hand.
const FRESH_FOR: Duration = Duration::from_secs(30);

/// How many bytes of changes may follow a snapshot. They grow with it, so that a change costs the same in a cluster of any size.
#[must_use]
pub fn room_after(snapshot_bytes: usize) -> usize {
    1024 * 1024 + 2 * snapshot_bytes
}

/// What a daemon notes for the next one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Memo {
    /// The name of the node. It is empty if there is nothing to continue.
    name: String,
    id: Option<String>,
    has_cluster: bool,
    /// See [`ReportCount::series`](pengine_controller::core::ReportCount::series).
    pub series: String,
    /// The node's state and its work.
    pub state: NodeMemo,
    /// A term has begun without the state, so only the work counts.
    #[serde(rename = "node", with = "as_presence")]
    pub(crate) is_given_up: bool,
    pub(crate) tickets: Option<KnownTickets>,
    /// The configuration doesn't have the node's start state yet (NODE-38).
    pub(crate) is_start_state_due: bool,
    pub(crate) accepted: Vec<AcceptedUpdate>,
}

/// Stores a flag as an object or null, as 0.1.3 has done with `node`.
mod as_presence {
    use serde::de::IgnoredAny;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(flag: &bool, serializer: S) -> Result<S::Ok, S::Error> {
        flag.then(serde_json::Map::new).serialize(serializer)
    }

    pub(super) fn deserialize<'d, D: Deserializer<'d>>(deserializer: D) -> Result<bool, D::Error> {
        Ok(Option::<IgnoredAny>::deserialize(deserializer)?.is_some())
    }
}

/// The tickets of a cluster, with the last term that had quorum.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct KnownTickets {
    pub(crate) term: u64,
    pub(crate) members: BTreeSet<NodeId>,
    pub(crate) tickets: Tickets,
}

/// An update that the node has acknowledged by itself, and that has yet to reach a coordinator (EXEC-16).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptedUpdate {
    pub(crate) request: AgentRequest,
    pub(crate) key: Option<String>,
}

/// What one event adds to the memo.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemoEntry {
    /// It replaces all earlier entries.
    Snapshot(Box<Memo>),
    /// The changes of the node, and those of its accepted updates.
    Changes(Vec<NodeNote>, Option<UpdateChanges>),
}

/// How the list of accepted updates has changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum UpdateChanges {
    /// The whole list, as version 0.1.3 has stored it.
    All(Vec<AcceptedUpdate>),
    /// The places of those that have left the list, in their order, and those that follow the rest.
    #[allow(missing_docs)]
    Some { removed: Vec<usize>, added: Vec<AcceptedUpdate> },
}

impl UpdateChanges {
    /// None if the lists are the same.
    pub(super) fn between(old: &[AcceptedUpdate], new: &[AcceptedUpdate]) -> Option<Self> {
        let mut rest = new.iter().peekable();
        let removed = Vec::from_iter((0..old.len()).filter(|&place| rest.next_if_eq(&&old[place]).is_none()));
        let added = Vec::from_iter(rest.cloned());
        (!removed.is_empty() || !added.is_empty()).then_some(Self::Some { removed, added })
    }

    fn apply(self, updates: Vec<AcceptedUpdate>) -> Vec<AcceptedUpdate> {
        match self {
            Self::All(all) => all,
            Self::Some { removed, added } => {
                let kept = updates.into_iter().enumerate().filter(|(place, _)| removed.binary_search(place).is_err());
                kept.map(|(_, update)| update).chain(added).collect()
            }
        }
    }
}

impl Memo {
    /// The memo that some entries add up to, for a daemon that starts so long after the last one.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn of(entries: impl IntoIterator<Item = MemoEntry>, absence: Duration) -> Result<Self, CibError> {
        let (mut memo, mut notes) = (Self::default(), Vec::new());
        for entry in entries {
            match entry {
                MemoEntry::Snapshot(snapshot) => (memo, notes) = (*snapshot, Vec::new()),
                MemoEntry::Changes(further, accepted) => {
                    notes.extend(further);
                    if let Some(changes) = accepted {
                        memo.accepted = changes.apply(memo.accepted);
                    }
                }
            }
        }
        memo.state.replay(&memo.name, notes)?;
        memo.state.is_old |= absence > FRESH_FOR;
        Ok(memo)
    }

    /// The name of its node.
    #[must_use]
    pub fn node(&self) -> &str {
        &self.name
    }

    /// Whether that node is in a cluster.
    #[must_use]
    pub fn has_cluster(&self) -> bool {
        self.has_cluster
    }

    /// Whether a daemon with these settings continues the one that wrote it.
    pub(crate) fn is_for(&self, settings: &Settings) -> bool {
        self.name == settings.node && self.has_cluster == settings.has_cluster && self.id.as_ref() == Some(&settings.node_id)
    }

    /// The cluster as the crashed daemon saw it last, with the configuration of `saved`. None if tools can't rely on that.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn last_copy(&self, saved: &Document, epoch_s: i64) -> Result<Option<LastCopy>, CibError> {
        let mut copy = self.state.last_copy(&self.name, saved)?.filter(|_| !self.is_given_up);
        if let (Some(copy), Some(known)) = (&mut copy, &self.tickets) {
            copy.document.set_tickets(&known.tickets.clone().still_valid(epoch_s).states);
        }
        Ok(copy)
    }

    /// The fence devices that are started on the node. No agent can tell that.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn started_devices(&self) -> Result<Vec<String>, CibError> {
        self.state.started_devices(&self.name)
    }
}
