//! Lets a daemon continue where a crashed one has stopped (NODE-51, NODE-54).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{ClusterNode, NodeId};
use crate::core::{Continuation, NodeMemo, OlderMemo, Progress, StartState, Tickets};
use crate::node::{KnownTickets, Memo, MemoEntry};

/// What a daemon has from the memo of a crashed one, and tells before each term.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Inheritance {
    /// Until the cluster has taken the node in.
    pub(super) state: Option<NodeMemo>,
    /// The same for a term with older nodes.
    #[serde(rename = "node")]
    pub(super) older: Option<OlderMemo>,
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
            state: None,
            older: None,
            start_state: self.details.start_state.take_if(|_| !memo.is_start_state_due),
            tickets: memo
                .tickets
                .clone()
                .map(|known| KnownTickets { tickets: known.tickets.still_valid(self.now.epoch_s), ..known }),
        };
        self.unclaimed = memo.state.work.open_commands(0).map(|command| command.id).collect();
        self.requests.inherit(&memo.accepted);
        let last_copy = memo.last_copy(self.replica.document(), self.now.epoch_s);
        debug_assert!(last_copy.is_ok(), "the memo was parsed when it was read");
        self.last_copy = last_copy.unwrap_or_default();
        let effects = self.memo.inherit(memo, self.now, self.worker.own_mut());
        self.handle_worker_effects(effects);
    }

    /// What the node tells of its inheritance before a term.
    pub(super) fn inheritance(&self) -> Inheritance {
        let Some(memo) = self.memo.inherited() else { return Inheritance { start_state: None, ..self.inheritance.clone() } };
        let state = memo.older.is_none().then(|| memo.state.for_cluster());
        Inheritance { state, older: Some(self.for_older_nodes(memo)), ..self.inheritance.clone() }
    }

    fn for_older_nodes(&self, memo: &Memo) -> OlderMemo {
        let older =
            memo.older.clone().map_or_else(|| OlderMemo::of(&self.settings.node, &memo.state, self.replica.document()), Ok);
        debug_assert!(older.is_ok(), "the memo was parsed when it was read");
        older.unwrap_or_default().with_work_of(&memo.state)
    }

    /// A term has begun in which the node continues, or in which the coordinator has its memo for older nodes, or neither.
    pub(super) fn settle_inheritance(&mut self, continuation: Option<Continuation<'_>>, older: Option<&OlderMemo>) {
        self.last_copy = None;
        match (self.memo.inherited(), continuation) {
            (Some(memo), Some(continuation)) => {
                self.worker.own_mut().catch_up(self.now, &memo.state.work, continuation.handled(), self.replica.document());
                self.unclaimed.clear();
            }
            (Some(memo), None) => {
                self.worker.own_mut().drop_reports_of_monitors(&memo.state.work);
                for command in older.into_iter().flat_map(OlderMemo::commands) {
                    self.unclaimed.remove(&command.id);
                }
                return self.memo.give_up_state(self.for_older_nodes(memo));
            }
            (None, _) if self.memo.has_joined() => {}
            (None, _) => return,
        }
        self.memo.join();
    }

    pub(super) fn updated_memo(&mut self, wants_snapshot: bool) -> Option<MemoEntry> {
        let tickets = self.replica.tickets();
        let known = if self.memo.has_joined() && *tickets == Tickets::default() {
            None
        } else if let Some(term) = self.replica.quorate_term() {
            Some(KnownTickets { term, members: self.term_members.keys().copied().collect(), tickets: tickets.clone() })
        } else {
            let mut known = self.memo.memo().tickets.clone();
            known.iter_mut().for_each(|known| known.tickets.take_revocations_of(tickets));
            known
        };
        let term = self.replica.last_term().map_or(0, |last| last.term.number);
        let progress = Progress { term, position: self.replica.position().unwrap_or(0) };
        self.memo.note_cluster(progress, known, self.details.start_state.is_some(), self.requests.accepted());
        self.memo.take(wants_snapshot, self.replica.document(), self.replica.shared(), self.worker.own_mut())
    }
}
