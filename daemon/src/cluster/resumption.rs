//! Lets a daemon continue where a crashed one has stopped (NODE-51, NODE-54).

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{ClusterNode, NodeId};
use crate::core::{CallId, NodeMemo, StartState, Tickets};
use crate::node::{KnownTickets, Memo, MemoWriter};

/// What a daemon has from the memo of a crashed one, and tells before each term.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Inheritance {
    /// Until the cluster has taken the node in.
    pub(super) node: Option<NodeMemo>,
    /// The start state that the crashed daemon has set already. It counts again if the node was fenced meanwhile.
    pub(super) start_state: Option<StartState>,
    pub(super) tickets: Option<KnownTickets>,
}

/// The tickets of a cluster whose daemons have all crashed, from the memos of those that are back. None while a node is missing
/// that may have revoked one (NODE-22).
pub(super) fn tickets_after_crash(known: &BTreeMap<NodeId, &KnownTickets>) -> Option<Tickets> {
    let last = known.values().max_by_key(|known| (known.term, &known.tickets))?;
    if !last.members.iter().all(|member| known.contains_key(member)) {
        return None;
    }
    let mut tickets = last.tickets.clone();
    known.values().for_each(|theirs| tickets.take_revocations_of(&theirs.tickets));
    Some(tickets)
}

impl ClusterNode {
    /// Continues with the memo of an earlier daemon. Must be the last call before the first event.
    pub(super) fn resume(&mut self, memo: Memo) {
        if !memo.is_for(&self.settings) {
            return;
        }
        self.inheritance = Inheritance {
            node: Some(memo.node.clone()),
            start_state: self.details.start_state.take_if(|_| !memo.is_start_state_due),
            tickets: memo
                .tickets
                .clone()
                .map(|known| KnownTickets { tickets: known.tickets.still_valid(self.now.epoch_s), ..known }),
        };
        self.unclaimed = memo.node.operations.commands().map(|command| command.id).collect();
        let effects = self.worker.resume(self.now, memo.node.operations.clone());
        self.handle_worker_effects(effects);
        self.memo = MemoWriter::new(&self.settings, Some(memo));
    }

    /// What the node tells of its inheritance before a term.
    pub(super) fn inheritance(&mut self) -> Inheritance {
        if self.memo.has_joined() {
            (self.inheritance.node, self.inheritance.start_state) = (None, None);
        }
        self.inheritance.clone()
    }

    /// A coordinator waits for these inherited commands, so from now on they are like any others.
    pub(super) fn note_claimed(&mut self, commands: &BTreeSet<CallId>) {
        self.unclaimed.retain(|id| !commands.contains(id));
    }

    pub(super) fn updated_memo(&mut self) -> Option<Memo> {
        let (memo, tickets) = (&mut self.memo, self.replica.tickets());
        memo.memo.is_start_state_due = self.details.start_state.is_some();
        if memo.has_joined() && *tickets == Tickets::default() {
            memo.memo.tickets = None;
        } else if let Some(term) = self.replica.quorate_term() {
            let members = self.term_members.keys().copied().collect();
            memo.memo.tickets = Some(KnownTickets { term, members, tickets: tickets.clone() });
        } else if let Some(known) = memo.memo.tickets.as_mut() {
            known.tickets.take_revocations_of(tickets);
        }
        memo.take(self.replica.document(), self.replica.shared(), self.worker.own(), self.coordinator.is_some())
    }
}
