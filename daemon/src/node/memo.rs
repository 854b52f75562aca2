//! What a daemon notes for the next one, in case it crashes (NODE-51, NODE-54). A reboot or a graceful shutdown ends it.

use std::collections::BTreeSet;
use std::time::Duration;

use pengine::CibError;
use pengine_control::AgentRequest;
use serde::{Deserialize, Serialize};

use crate::core::{Document, LastCopy, NodeMemo, NodeNote, OlderMemo, Settings, Tickets};
use crate::term::NodeId;

/// After so long without a daemon, people may have started services by hand.
const FRESH_FOR: Duration = Duration::from_secs(30);

/// What a daemon notes for the next one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Memo {
    /// The name of the node. It is empty if there is nothing to continue.
    pub(super) name: String,
    /// The id of the node. Version 0.1.2 doesn't note it.
    pub(super) id: Option<String>,
    pub(super) has_cluster: bool,
    /// See [`ReportCount::series`](crate::core::ReportCount::series).
    pub(crate) series: String,
    pub(crate) state: NodeMemo,
    /// With this, the node joins as under version 0.1.2, and only the work in `state` counts.
    #[serde(rename = "node")]
    pub(crate) older: Option<OlderMemo>,
    pub(crate) tickets: Option<KnownTickets>,
    /// The configuration doesn't have the node's start state yet (NODE-38).
    pub(crate) is_start_state_due: bool,
    pub(crate) accepted: Vec<AcceptedUpdate>,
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
    pub(crate) fn of(entries: impl IntoIterator<Item = MemoEntry>, absence: Duration) -> Result<Self, CibError> {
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

    /// Whether a daemon with these settings continues the one that wrote it.
    pub(crate) fn is_for(&self, settings: &Settings) -> bool {
        self.name == settings.node
            && self.has_cluster == settings.has_cluster
            && self.id.as_ref().is_none_or(|id| *id == settings.node_id)
    }

    /// The cluster as the crashed daemon saw it last, with the configuration of `saved`. None if tools can't rely on that.
    pub(crate) fn last_copy(&self, saved: &Document, epoch_s: i64) -> Result<Option<LastCopy>, CibError> {
        let mut copy = self.state.last_copy(&self.name, saved)?.filter(|_| self.older.is_none());
        if let (Some(copy), Some(known)) = (&mut copy, &self.tickets) {
            copy.document.set_tickets(&known.tickets.clone().still_valid(epoch_s).states);
        }
        Ok(copy)
    }

    pub(crate) fn started_devices(&self) -> Result<Vec<String>, CibError> {
        self.state.started_devices(&self.name)
    }
}
