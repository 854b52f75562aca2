//! What nodes tell each other since version 5 of the protocol. It is a further field of a batch, which older nodes ignore.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Message, NodeId, Term};
use crate::core::{CallId, NodeDetails, RequestDetails, SharedChange, SharedState};

/// A message that older nodes don't know.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Supplement {
    /// By any node, before its join.
    Join(Box<JoinDetails>),
    /// By any node: these nodes owe the start of the term with this origin, and have not sent it for too long.
    NoTermStart { silent: BTreeSet<NodeId>, origin: u64 },
    /// By the coordinator: the state that all nodes have changes.
    Shared(SharedChange),
    /// By any node, before a request.
    Request(RequestDetails),
    /// By any node: why it can't save configurations, or that it can again.
    Disk(Option<String>),
}

/// What a node tells before a new term, beside its [`Join`](super::Join).
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct JoinDetails {
    pub(super) node: NodeDetails,
    pub(super) shared: SharedState,
    /// No service runs on the node.
    pub(super) runs_nothing: bool,
    /// The commands of fencing whose results it has yet to tell.
    pub(super) ended_fencing: BTreeSet<CallId>,
}

/// A message or a supplement.
#[derive(Debug)]
pub(super) enum Item {
    Message(Message),
    Supplement(Supplement),
}

/// A [`Batch`](super::Batch) with supplements.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(super) struct Envelope {
    pub(super) term: Option<Term>,
    messages: Vec<Message>,
    /// Each with the number of the messages that come before it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    supplements: Vec<(usize, Supplement)>,
}

impl Envelope {
    pub(super) fn push(&mut self, message: Message) {
        self.messages.push(message);
    }

    pub(super) fn supplement(&mut self, supplement: Supplement) {
        self.supplements.push((self.messages.len(), supplement));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.messages.is_empty() && self.supplements.is_empty()
    }

    /// Everything in the order in which it was added.
    pub(super) fn into_items(self) -> impl Iterator<Item = Item> {
        let mut supplements = self.supplements.into_iter().peekable();
        let mut messages = self.messages.into_iter().enumerate().peekable();
        std::iter::from_fn(move || {
            let next_message = messages.peek().map_or(usize::MAX, |&(index, _)| index);
            match supplements.next_if(|&(before, _)| before <= next_message) {
                Some((_, supplement)) => Some(Item::Supplement(supplement)),
                None => messages.next().map(|(_, message)| Item::Message(message)),
            }
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::Batch;
    use super::*;

    #[test]
    fn older_nodes_read_the_messages_and_newer_ones_everything_in_order() {
        let mut envelope = Envelope::default();
        envelope.supplement(Supplement::Disk(None));
        envelope.push(Message::Heartbeat);
        envelope.supplement(Supplement::Disk(None));
        envelope.push(Message::ShutdownRequested);
        envelope.supplement(Supplement::Disk(None));
        let batch: Batch = serde_json::from_str(&serde_json::to_string(&envelope).unwrap()).unwrap();
        assert_eq!(batch.messages, [Message::Heartbeat, Message::ShutdownRequested]);
        let kinds = |envelope: Envelope| envelope.into_items().map(|item| matches!(item, Item::Message(_))).collect::<Vec<_>>();
        assert_eq!(kinds(envelope), [false, true, false, true, false]);
        assert_eq!(kinds(serde_json::from_str(&serde_json::to_string(&batch).unwrap()).unwrap()), [true, true]);
    }
}
