//! Lets a daemon continue where a crashed one has stopped (NODE-51, NODE-54).

use pengine::CibError;
use pengine_controller::core::{Continuation, Progress, Tickets};

use super::ClusterNode;
use crate::message::{RecoveredState, Recovery};
use crate::recovery::{KnownTickets, Memo, MemoEntry};

impl ClusterNode {
    /// Takes up the work in the memo of a crashed daemon. Whether its state counts is decided when a term begins.
    pub(super) fn begin_recovery(&mut self, memo: Memo) -> Result<(), CibError> {
        let epoch_s = self.now.epoch_s;
        self.recovery = Recovery {
            state: RecoveredState::Nothing,
            start_state: self.details.start_state.take_if(|_| !memo.is_start_state_due),
            tickets: memo.tickets.clone().map(|known| KnownTickets { tickets: known.tickets.still_valid(epoch_s), ..known }),
        };
        self.unclaimed = memo.state.work.open_commands(0).map(|command| command.id).collect();
        self.requests.inherit(&memo.accepted);
        self.last_copy = memo.last_copy(self.replica.document(), epoch_s)?;
        let effects = self.memo.inherit(memo, self.now, self.worker.own_mut());
        self.handle_worker_effects(effects);
        Ok(())
    }

    /// What the node tells of the crashed daemon before a term.
    pub(super) fn recovery_to_offer(&self) -> Recovery {
        let Some(memo) = self.memo.inherited() else { return Recovery { start_state: None, ..self.recovery.clone() } };
        let state =
            if memo.is_given_up { RecoveredState::GivenUp } else { RecoveredState::Memo(Box::new(memo.state.for_cluster())) };
        Recovery { state, ..self.recovery.clone() }
    }

    /// A term has begun, in which the node continues the crashed daemon's work or doesn't.
    pub(super) fn finish_recovery(&mut self, continuation: Option<Continuation<'_>>) {
        self.last_copy = None;
        match (self.memo.inherited(), continuation) {
            (Some(memo), Some(continuation)) => {
                self.worker.own_mut().catch_up(self.now, &memo.state.work, continuation.handled(), self.replica.document());
                self.unclaimed.clear();
                self.memo.join();
            }
            // The node was fenced. The agents that still run are awaited, but their results are ignored, and probes follow.
            (Some(memo), None) => {
                self.worker.own_mut().drop_reports_of_monitors(&memo.state.work);
                self.memo.give_up_state();
            }
            // The term may have brought another document, so the memo needs a new snapshot.
            (None, _) if self.memo.has_joined() => self.memo.join(),
            (None, _) => {}
        }
    }

    /// What the memo lacks since the last input.
    pub(super) fn take_memo(&mut self) -> Option<MemoEntry> {
        let term = self.replica.last_term().map_or(0, |last| last.term.number);
        let progress = Progress { term, position: self.replica.applied_index().unwrap_or(0) };
        self.memo.note_cluster(progress, self.tickets_for_memo(), self.details.start_state.is_some(), self.requests.accepted());
        self.memo.take(self.replica.document(), self.replica.shared(), self.worker.own_mut())
    }

    fn tickets_for_memo(&self) -> Option<KnownTickets> {
        let tickets = self.replica.tickets();
        if self.memo.has_joined() && *tickets == Tickets::default() {
            return None;
        }
        if let Some(term) = self.replica.quorate_term() {
            return Some(KnownTickets { term, members: self.term_members.keys().copied().collect(), tickets: tickets.clone() });
        }
        // A term without quorum can only revoke.
        let mut known = self.memo.memo().tickets.clone()?;
        known.tickets.take_revocations_of(tickets);
        Some(known)
    }
}
