//! What holds for a node after each event. Only debug builds check it.

use super::{ClusterNode, Term};
use crate::interface::Output;

impl ClusterNode {
    pub(super) fn check_invariants(&self) {
        // A daemon that aborts leaves its work unfinished.
        if !cfg!(debug_assertions) || self.effects.contains(&Output::Abort) {
            return;
        }
        self.replica.check_invariants();
        match self.term() {
            Some(term) => self.check_term(term),
            None => {
                debug_assert!(self.coordinator.is_none(), "nobody decides between two terms");
                debug_assert_eq!(self.replica.pending_version(), None, "no change outlasts its term");
            }
        }
    }

    fn check_term(&self, term: Term) {
        debug_assert_eq!(self.replica.last_term().map(|last| last.term), Some(term), "the copy follows the present term");
        debug_assert!(self.replica.applied_index().is_some(), "a node in a term knows the state");
        debug_assert!(self.term_members.keys().all(|id| self.view.members.contains(id)), "each member gets the messages");
        debug_assert_eq!(self.term_members.get(&self.id), Some(&self.settings.run_id), "this daemon is a member");
        debug_assert!(self.term_members.contains_key(&term.coordinator), "the coordinator is a member");
        debug_assert_eq!(self.coordinator.is_some(), term.coordinator == self.id, "only the coordinator decides");
        let Some(coordinator) = &self.coordinator else { return };
        let (decided, copied) = (coordinator.core().document().version(), self.replica.version());
        debug_assert!((decided.admin_epoch, decided.epoch) >= (copied.admin_epoch, copied.epoch), "no copy is ahead of the core");
        let has_sent_all = self.is_term_established() && self.outbox.deadline().is_none() && self.heartbeats.have_all_returned();
        if has_sent_all {
            debug_assert_eq!(decided, copied, "the core has sent each change of the document");
            debug_assert_eq!(coordinator.core().saving(), self.replica.pending_version(), "all nodes save the same change");
        }
    }
}
