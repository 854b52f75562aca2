//! Takes the events of corosync's services to the listener. While no event waits, a message goes straight to the node.
//! That saves waking the listener.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use pengine_node::Input;

use super::CorosyncEvent;
use super::own_messages::OwnMessages;
use super::quorum_sync::GroupEvent;

/// Both ends of a queue.
pub(super) fn event_queue(own_messages: OwnMessages) -> (EventSender, EventReceiver) {
    let ((sender, receiver), unfinished) = (mpsc::channel(), Arc::<AtomicUsize>::default());
    (EventSender { sender, unfinished: Arc::clone(&unfinished), own_messages }, EventReceiver { receiver, unfinished, taken: 0 })
}

#[derive(Clone)]
pub(super) struct EventSender {
    sender: mpsc::Sender<CorosyncEvent>,
    /// How many events are in the queue, or are held by the listener.
    unfinished: Arc<AtomicUsize>,
    own_messages: OwnMessages,
}

impl EventSender {
    /// Passes an event on. Returns whether somebody still listens.
    pub(super) fn send(&self, event: CorosyncEvent) -> bool {
        match event {
            CorosyncEvent::Group(GroupEvent::Message(from, part)) if self.unfinished.load(Ordering::SeqCst) == 0 => {
                self.own_messages.forward(Input::MessagePart(from, part));
                true
            }
            event => {
                self.unfinished.fetch_add(1, Ordering::SeqCst);
                self.sender.send(event).is_ok()
            }
        }
    }
}

pub(super) struct EventReceiver {
    receiver: mpsc::Receiver<CorosyncEvent>,
    unfinished: Arc<AtomicUsize>,
    taken: usize,
}

impl EventReceiver {
    /// The next event. No message overtakes it before [`Self::finish_taken`].
    pub(super) fn take(&mut self, wait: Duration) -> Result<CorosyncEvent, RecvTimeoutError> {
        self.receiver.recv_timeout(wait).inspect(|_| self.taken += 1)
    }

    /// Says that the listener has passed on all events that it has taken.
    pub(super) fn finish_taken(&mut self) {
        self.unfinished.fetch_sub(std::mem::take(&mut self.taken), Ordering::SeqCst);
    }
}

#[cfg(test)]
mod tests {
    use pengine_node::term::NodeId;

    use super::*;
    use crate::inbox::Inbox;

    #[test]
    fn a_message_overtakes_no_event() {
        let (inbox, node) = Inbox::new();
        let (sender, mut receiver) = event_queue(OwnMessages::new(NodeId(1), inbox));
        let send_message = || sender.send(CorosyncEvent::Group(GroupEvent::Message(NodeId(2), Vec::new())));
        sender.send(CorosyncEvent::ConfigurationRead);
        assert!(receiver.take(Duration::ZERO).is_ok());
        send_message();
        receiver.finish_taken();
        send_message();
        assert_eq!((node.inputs.len(), std::iter::from_fn(|| receiver.take(Duration::ZERO).ok()).count()), (0, 2));
        receiver.finish_taken();
        send_message();
        assert_eq!(node.inputs.len(), 1);
    }
}
