//! What nodes tell each other since version 5 of the protocol. It is a further field of a batch, which older nodes ignore.

use std::collections::{BTreeMap, BTreeSet};

use pengine_control::Version;
use pengine_controller::compat::RequestDetails;
use serde::de::Error as _;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::capabilities::Release;
use super::lineage::Claim;
use super::resumption::Inheritance;
use super::{Message, NodeId, Term};
use crate::core::FencedRemote;
use crate::core::{CallId, Extension, NodeDetails, ReportCount, SharedChange, SharedState, StateChange, Tickets, Work};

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
    /// By any node, since version 6: its disk no longer has this configuration, which was given up.
    Withdrawn(Version),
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
    /// The tickets that an earlier run of its daemon knew, while this run knows none.
    pub(super) former_tickets: Option<Tickets>,
    /// Nodes before version 6 of the protocol make none.
    pub(super) claim: Option<Claim>,
    /// A text that changes with each boot of the machine.
    pub(super) boot: Option<String>,
    /// Nodes before version 0.1.2 send none, and ignore those of others.
    pub(super) inheritance: Option<Inheritance>,
    /// Nodes before version 0.1.3 send none.
    pub(super) release: Option<Release>,
    /// The reports that have gone into its own copy of its state. Nodes before version 0.1.3 send none.
    pub(super) reports: ReportCount,
    /// The states of the remote nodes that it is connected to, by name. Nodes before version 0.1.3 send none.
    pub(super) remote_states: BTreeMap<String, String>,
    /// The remote nodes that its partition has fenced, by name. Nodes before version 0.1.3 send none.
    pub(super) fenced_remotes: BTreeMap<String, FencedRemote>,
    /// For how many milliseconds corosync had paused when this view ended the node's term. 0 if it was in no term.
    pub(super) paused_ms: u64,
    /// It was the coordinator of the term that this view has ended, and had no operation under way.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) was_at_rest: bool,
}

impl JoinDetails {
    pub(super) fn release(&self) -> Release {
        self.release.or_else(|| self.inheritance.as_ref().map(|_| Release::V0_1_2)).unwrap_or_default()
    }
}

/// The node that reads a batch.
#[derive(Debug, Clone, Copy)]
pub(super) struct Reader<'n> {
    pub(super) id: NodeId,
    pub(super) node: &'n str,
    pub(super) is_coordinator: bool,
}

impl Reader<'_> {
    /// Whether the beginning of a message shows that it is for another node. If it has another form, it is read.
    fn skips(self, message: &str) -> bool {
        if message.starts_with(r#"{"Found":"#) {
            return !self.is_coordinator;
        }
        if let Some(rest) = message.strip_prefix(r#"{"Reply":{"to":"#) {
            return rest.split(',').next().and_then(|to| to.parse().ok()).is_some_and(|to| NodeId(to) != self.id);
        }
        let after_id =
            message.strip_prefix(r#"{"Order":{"id":"#).map(|rest| rest.trim_start_matches(|digit: char| digit.is_ascii_digit()));
        let node = after_id.and_then(|rest| rest.strip_prefix(r#","node":""#)?.split('"').next());
        node.is_some_and(|node| node != self.node && !node.contains('\\'))
    }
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
    /// The sender's commands that have got more time. Nodes of 0.1.3 ignore an unknown field, but not an unknown supplement.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) extensions: Vec<Extension>,
    /// For how many more milliseconds these nodes may answer health checks with yes.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) leases: BTreeMap<NodeId, u64>,
}

impl Envelope {
    pub(super) fn push(&mut self, message: Message) {
        self.messages.push(message);
    }

    pub(super) fn supplement(&mut self, supplement: Supplement) {
        self.supplements.push((self.messages.len(), supplement));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.messages.is_empty() && self.supplements.is_empty() && self.extensions.is_empty()
    }

    /// Adds the messages of a later batch.
    pub(super) fn append(&mut self, later: Self) {
        self.supplements
            .extend(later.supplements.into_iter().map(|(before, supplement)| (self.messages.len() + before, supplement)));
        self.messages.extend(later.messages);
        self.extensions.extend(later.extensions);
        self.leases.extend(later.leases);
    }

    /// Whether it has only the operations of resources and their results. No client and no fencing waits for these.
    pub(super) fn is_routine(&self) -> bool {
        let is_routine = |message: &Message| match message {
            Message::Command(command) => matches!(command.work, Work::Operation(_)),
            Message::WorkerReport(report) => report.source.operation().is_some(),
            Message::StateChanged(change) => matches!(**change, StateChange::Result(_) | StateChange::RecurringCancelled { .. }),
            Message::ReportHandled { .. } | Message::Publish(_) => true,
            _ => false,
        };
        self.term.is_some() && self.messages.iter().all(is_routine)
    }

    /// Reads a batch, and skips the messages that mean nothing to this node. Most of them are commands and reports.
    pub(super) fn read(bytes: &[u8], reader: Reader<'_>) -> Result<Self, serde_json::Error> {
        #[derive(Deserialize)]
        struct Unread<'b> {
            term: Option<Term>,
            #[serde(borrow)]
            messages: Vec<&'b RawValue>,
            #[serde(default)]
            supplements: Vec<(usize, Supplement)>,
            #[serde(default)]
            extensions: Vec<Extension>,
            #[serde(default)]
            leases: BTreeMap<NodeId, u64>,
        }
        let text = std::str::from_utf8(bytes).map_err(serde_json::Error::custom)?;
        let Unread { term, messages, supplements, extensions, leases } = serde_json::from_str(text)?;
        // A heartbeat has no effect, and keeps the places of the supplements.
        let read = |message: &RawValue| {
            if reader.skips(message.get()) { Ok(Message::Heartbeat) } else { serde_json::from_str(message.get()) }
        };
        Ok(Self { term, messages: messages.into_iter().map(read).collect::<Result<_, _>>()?, supplements, extensions, leases })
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
    use crate::core::{CallEnd, CallResult, Command, Digests, ReportSource, WorkerReport};
    use crate::worker::StartedInstance;

    #[test]
    fn a_node_reads_only_its_own_commands_and_the_coordinator_all_reports() {
        let (resource, class, kind) = ("db".to_owned(), "lsb".to_owned(), "db".to_owned());
        let instance = StartedInstance { resource, class, provider: None, kind, parameters: [].into() };
        let command =
            |node: &str| Command { id: CallId(7), node: node.to_owned(), work: Work::Operation(Box::new(instance.probe(node))) };
        let result = CallResult {
            end: CallEnd::Exited,
            exit_status: 0,
            reason: String::new(),
            output: String::new(),
            exec_ms: 0,
            queue_ms: 0,
        };
        let source = ReportSource::Command(command("a"));
        let report = WorkerReport { node: "a".to_owned(), number: 1, source, result, digests: Digests::default() };
        let mut envelope = Envelope::default();
        ["a", "ab", "a\"b"].into_iter().for_each(|node| envelope.push(Message::Command(Box::new(command(node)))));
        envelope.push(Message::WorkerReport(Box::new(report)));
        let kept = |node, is_coordinator| {
            let read =
                Envelope::read(&serde_json::to_vec(&envelope).unwrap(), Reader { id: NodeId(1), node, is_coordinator }).unwrap();
            read.messages.iter().zip(&envelope.messages).map(|(read, sent)| read == sent).collect::<Vec<_>>()
        };
        assert_eq!((kept("a", false), kept("a\"b", true)), (vec![true, false, true, false], vec![false, false, true, true]));
    }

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
