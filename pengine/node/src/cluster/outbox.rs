//! Joins the messages of a busy node. Each one wakes all nodes, and that costs more than reading it.

use crate::message::Batch;

/// How long after a message a busy node may send the next routine one, in milliseconds.
const GAP_MS: u64 = 20;
/// How many messages a node that has been quiet may send without a gap. That is enough to recover or move a group.
const BURST: u64 = 16;

/// What a node has not sent yet. To the other nodes that looks like a slow network.
#[derive(Debug, Clone, Default)]
pub(super) struct Outbox {
    held: Batch,
    /// When the messages so far would have been sent with a gap after each, in milliseconds.
    spaced_until_ms: u64,
}

impl Outbox {
    /// Adds a batch, which may be empty. Returns what must be sent now, in order.
    pub(super) fn pass(&mut self, batch: Batch, now_ms: u64, may_hold: bool) -> Vec<Batch> {
        let may_hold = may_hold && now_ms < self.not_before_ms() && batch.is_routine();
        let mut due = Vec::new();
        if self.held.term == batch.term {
            self.held.append(batch);
        } else {
            due.push(std::mem::replace(&mut self.held, batch));
        }
        if !may_hold {
            due.push(std::mem::take(&mut self.held));
        }
        due.retain(|batch| !batch.is_empty());
        if !due.is_empty() {
            self.spaced_until_ms = (self.spaced_until_ms.max(now_ms) + GAP_MS).min(now_ms + BURST * GAP_MS);
        }
        due
    }

    /// When the held messages are due, in milliseconds.
    pub(super) fn deadline(&self) -> Option<u64> {
        (!self.held.is_empty()).then_some(self.not_before_ms())
    }

    /// Routine messages wait until this moment, in milliseconds.
    fn not_before_ms(&self) -> u64 {
        self.spaced_until_ms.saturating_sub((BURST - 1) * GAP_MS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::Message;
    use crate::term::{NodeId, Term};

    fn batch(term: u64, messages: &[Message]) -> Batch {
        Batch {
            term: Some(Term { number: term, coordinator: NodeId(1), origin: 9 }),
            messages: messages.to_vec(),
            ..Batch::default()
        }
    }

    #[test]
    fn only_routine_messages_of_one_term_wait_and_keep_their_order() {
        let [a, b, c] = [1, 2, 3].map(|number| Message::ReportHandled { node: "n".to_owned(), number });
        let one = |term, message: &Message| batch(term, std::slice::from_ref(message));
        let mut outbox = Outbox::default();
        for _ in 0..BURST {
            assert_eq!(outbox.pass(one(1, &a), 100, true), [one(1, &a)]);
        }
        assert_eq!((outbox.pass(one(1, &b), 101, true), outbox.pass(one(1, &c), 102, true)), (vec![], vec![]));
        assert_eq!(outbox.deadline(), Some(100 + GAP_MS));
        assert_eq!(outbox.pass(batch(1, &[]), 100 + GAP_MS, true), [batch(1, &[b.clone(), c])]);

        assert_eq!(outbox.pass(one(1, &a), 121, true), []);
        assert_eq!(
            outbox.pass(one(1, &Message::ShutdownRequested), 122, true),
            [batch(1, &[a.clone(), Message::ShutdownRequested])]
        );
        assert_eq!(outbox.pass(one(1, &a), 123, true), []);
        assert_eq!(outbox.pass(one(2, &b), 124, false), [one(1, &a), one(2, &b)]);
        assert_eq!(outbox.deadline(), None);
        for _ in 0..BURST {
            assert_eq!(outbox.pass(one(2, &a), 124 + BURST * GAP_MS, true), [one(2, &a)]);
        }
    }
}
