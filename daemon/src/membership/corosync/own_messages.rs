//! Messages of this node that have not come back.
//!
//! A node acts on its own messages only when they come back from the group. If the node leaves the others, corosync ends here,
//! and loses the messages that it still has. From then on the node receives its messages directly, beginning with the lost
//! ones.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use pengine_node::Input;
use pengine_node::term::{NodeId, View};

use crate::inbox::Inbox;

/// Clones share their state.
#[derive(Debug, Clone)]
pub(super) struct OwnMessages {
    pub(super) id: NodeId,
    pub(super) inbox: Inbox,
    state: Arc<Mutex<State>>,
}

#[derive(Debug, Default)]
struct State {
    /// Parts of messages that have not come back, oldest first.
    unreturned: VecDeque<Vec<u8>>,
    place: MessagePlace,
}

#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
enum MessagePlace {
    #[default]
    InGroup,
    /// Corosync is ending.
    Leaving,
    Alone,
}

impl OwnMessages {
    pub(super) fn new(id: NodeId, inbox: Inbox) -> Self {
        Self { id, inbox, state: Arc::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds a part of an outgoing message. Returns whether corosync must send it.
    pub(super) fn add(&self, part: &[u8]) -> bool {
        let mut state = self.state();
        if state.place == MessagePlace::Alone {
            self.inbox.send_blocking(Input::MessagePart(self.id, part.to_vec()));
            return false;
        }
        state.unreturned.push_back(part.to_vec());
        true
    }

    /// Passes an event of the group on to the node.
    pub(super) fn forward(&self, event: Input) {
        if matches!(&event, Input::MessagePart(from, _) if *from == self.id) {
            self.state().unreturned.pop_front();
        }
        self.inbox.send_blocking(event);
    }

    /// Corosync is about to end, so its errors don't matter.
    pub(super) fn leave(&self) {
        self.state().place = MessagePlace::Leaving;
    }

    pub(super) fn is_in_group(&self) -> bool {
        self.state().place == MessagePlace::InGroup
    }

    /// Corosync has ended. The node is alone, and gets its lost messages.
    pub(super) fn continue_alone(&self) {
        let mut state = self.state();
        state.place = MessagePlace::Alone;
        for part in std::mem::take(&mut state.unreturned) {
            self.inbox.send_blocking(Input::MessagePart(self.id, part));
        }
        self.inbox.send_blocking(Input::ViewChanged(View { members: [self.id].into(), quorum: false }));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::inbox::Incoming;

    #[test]
    fn lost_own_messages_are_delivered_after_leaving() {
        let (inbox, mut receiver) = Inbox::new();
        let (id, other) = (NodeId(1), NodeId(2));
        let own_messages = OwnMessages::new(id, inbox);
        assert!(["a", "b", "c"].iter().all(|part| own_messages.add(part.as_bytes())));
        own_messages.forward(Input::MessagePart(id, b"a".to_vec()));
        own_messages.forward(Input::MessagePart(other, b"x".to_vec()));
        own_messages.leave();
        assert!(own_messages.add(b"d") && !own_messages.is_in_group());
        own_messages.continue_alone();
        assert!(!own_messages.add(b"e"));
        let mut heard = String::new();
        while let Ok(Incoming::Input(event)) = receiver.inputs.try_recv() {
            match event {
                Input::MessagePart(_, part) => heard.push_str(&String::from_utf8(part).unwrap()),
                Input::ViewChanged(_) => heard.push('|'),
                _ => unreachable!(),
            }
        }
        assert_eq!(heard, "axbcd|e");
    }
}
