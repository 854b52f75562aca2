//! What a daemon notes for the next one, in case it crashes (NODE-51, NODE-54). A reboot or a graceful shutdown ends it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::core::{Document, NodeMemo, Settings, SharedChange, SharedState, StateChange, Tickets};
use crate::term::NodeId;
use crate::worker::Worker;

/// What a daemon notes for the next one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Memo {
    /// The name of the node. It is empty if there is nothing to continue.
    name: String,
    has_cluster: bool,
    pub(crate) node: NodeMemo,
    pub(crate) tickets: Option<KnownTickets>,
    /// The configuration doesn't have the node's start state yet (NODE-38).
    pub(crate) is_start_state_due: bool,
}

/// The tickets of a cluster, with the last term that had quorum.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct KnownTickets {
    pub(crate) term: u64,
    pub(crate) members: BTreeSet<NodeId>,
    pub(crate) tickets: Tickets,
}

impl Memo {
    /// Whether a daemon with these settings continues the one that wrote it.
    pub(crate) fn is_for(&self, settings: &Settings) -> bool {
        self.name == settings.node && self.has_cluster == settings.has_cluster
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The document doesn't have the node's state yet, so the earlier daemon's notes stay.
    Joining,
    Member,
    Over,
}

/// Keeps a memo up to date. Most events don't concern it, and cost next to nothing.
#[derive(Debug, Clone)]
pub(crate) struct MemoWriter {
    /// The memo as it is now. The owner sets the tickets and the start state.
    pub(crate) memo: Memo,
    /// The memo that was given out last.
    written: Memo,
    stage: Stage,
    has_state_changed: bool,
    has_work_changed: bool,
}

impl MemoWriter {
    /// Begins with the memo of a crashed daemon, if there is one.
    pub(crate) fn new(settings: &Settings, earlier: Option<Memo>) -> Self {
        let written = earlier.unwrap_or_default();
        let memo = Memo { name: settings.node.clone(), has_cluster: settings.has_cluster, ..written.clone() };
        Self { memo, written, stage: Stage::Joining, has_state_changed: false, has_work_changed: false }
    }

    /// Whether the cluster has taken the node in since the daemon's start.
    pub(crate) fn has_joined(&self) -> bool {
        self.stage != Stage::Joining
    }

    pub(crate) fn note_state_change(&mut self, change: &StateChange) {
        if self.stage == Stage::Joining
            && matches!(change, StateChange::Members { membership, .. } if membership.has(&self.memo.name))
        {
            self.stage = Stage::Member;
        }
        self.has_state_changed |= self.memo.node.is_outdated_by(change, &self.memo.name);
        self.has_work_changed = true;
    }

    pub(crate) fn note_shared_change(&mut self, change: &SharedChange) {
        self.has_state_changed |= NodeMemo::is_outdated_by_shared(change);
        self.has_work_changed = true;
    }

    /// The node has left in order or was fenced, so the next daemon begins anew.
    pub(crate) fn end(&mut self) {
        self.stage = Stage::Over;
    }

    /// The memo, if it has changed.
    pub(crate) fn take(
        &mut self,
        document: &Document,
        shared: &SharedState,
        worker: &Worker,
        is_coordinator: bool,
    ) -> Option<Memo> {
        let Memo { name, node, is_start_state_due, .. } = &mut self.memo;
        let operations = worker.open_operations();
        self.has_work_changed |= operations != node.operations;
        node.operations = operations;
        let (has_state_changed, has_work_changed) =
            (std::mem::take(&mut self.has_state_changed), std::mem::take(&mut self.has_work_changed));
        match self.stage {
            Stage::Over => self.memo = Memo::default(),
            _ if !has_work_changed && *is_start_state_due == self.written.is_start_state_due => return None,
            // Without the memo of an earlier daemon, there is nothing to note yet.
            Stage::Joining if node.operations == self.written.node.operations => return None,
            Stage::Joining => {}
            Stage::Member => {
                if has_state_changed {
                    node.note_state(name, document, shared);
                }
                node.note_work(name, document, shared, is_coordinator);
            }
        }
        (self.memo != self.written).then(|| {
            self.written = self.memo.clone();
            self.memo.clone()
        })
    }
}
