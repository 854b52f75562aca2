//! A batch as the JSON of 0.1.3. That has two lists of messages, and has each join and each call in two parts.

use std::collections::{BTreeMap, BTreeSet};

use pengine_control::{Event as ClusterEvent, Reply, Request, Version};
use pengine_controller::core::{Author, Command, Extension, RequestId, Requester, SharedChange, StateChange, WorkerReport};
use serde::de::Error as _;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::call::{PackedCall, RequestDetails, pack_response, unpack_response};
use super::join::{self, JoinBasics, JoinDetails};
use crate::message::{Batch, Message, TermStart};
use crate::term::{NodeId, Term};

/// A node of 0.1.3 ignores an unknown field, but drops the whole batch for an unknown variant. So add only fields, with defaults.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Envelope<M = Entry> {
    term: Option<Term>,
    pub(super) messages: Vec<M>,
    /// Each with the number of the messages that come before it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    supplements: Vec<(usize, Supplement)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    extensions: Vec<Extension>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    leases: BTreeMap<NodeId, u64>,
}

/// An entry of the first list. The names of the variants are those in the JSON.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Entry {
    Join(Box<JoinBasics>),
    Without {
        silent: BTreeSet<NodeId>,
        run: (String, u64),
    },
    Base(Box<TermStart>),
    Order(Box<Command>),
    Changed(Box<StateChange>),
    Heard {
        node: String,
        number: u64,
    },
    Save {
        version: Version,
        xml: String,
    },
    Adopted(Version),
    Abandoned(Version),
    Reply {
        to: NodeId,
        request: RequestId,
        reply: Box<Reply>,
    },
    Report(ClusterEvent),
    LetGo(String),
    Found(Box<WorkerReport>),
    Ask {
        request: RequestId,
        what: Box<Request>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        by: Option<Requester>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        author: Option<Author>,
    },
    Saved(Version, Result<(), String>),
    Leave,
    Word,
    Silent(BTreeMap<NodeId, u64>),
}

/// An entry of the second list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
enum Supplement {
    /// The rest of the join that follows.
    Join(Box<JoinDetails>),
    /// The rest of the call that follows.
    Request(Box<RequestDetails>),
    NoTermStart {
        silent: BTreeSet<NodeId>,
        origin: u64,
    },
    Shared(Box<SharedChange>),
    Disk(Option<String>),
    Withdrawn(Version),
}

/// The node that reads a batch.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Reader<'n> {
    pub(crate) id: NodeId,
    pub(crate) node: &'n str,
    pub(crate) is_coordinator: bool,
}

impl Reader<'_> {
    /// Whether the beginning of a message shows that it is for another node. This only saves time: a message in any other form is
    /// read, and the node then ignores it.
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

impl Envelope {
    pub(super) fn of(batch: Batch) -> serde_json::Result<Self> {
        let Batch { term, messages, extensions, leases } = batch;
        let mut envelope = Self { term, messages: Vec::new(), supplements: Vec::new(), extensions, leases };
        for message in messages {
            let (supplement, entry) = split(message)?;
            envelope.supplements.extend(supplement.map(|supplement| (envelope.messages.len(), supplement)));
            envelope.messages.extend(entry);
        }
        Ok(envelope)
    }

    /// Reads a batch, and skips the messages that mean nothing to this node. Most of them are commands and reports.
    pub(super) fn read(bytes: &[u8], reader: Reader<'_>) -> serde_json::Result<Self> {
        let text = std::str::from_utf8(bytes).map_err(serde_json::Error::custom)?;
        let Envelope::<&RawValue> { term, messages: unread, supplements, extensions, leases } = serde_json::from_str(text)?;
        let mut messages = Vec::with_capacity(unread.len());
        for message in unread {
            // A heartbeat has no effect, and keeps the places of the supplements.
            messages.push(if reader.skips(message.get()) { Entry::Word } else { serde_json::from_str(message.get())? });
        }
        Ok(Self { term, messages, supplements, extensions, leases })
    }

    /// The messages of both lists, in the order in which they were added.
    pub(super) fn into_batch(self) -> serde_json::Result<Batch> {
        let mut batch = Batch { term: self.term, messages: Vec::new(), extensions: self.extensions, leases: self.leases };
        let mut supplements = self.supplements.into_iter().peekable();
        for (index, entry) in self.messages.into_iter().enumerate() {
            let mut rest = None;
            while let Some((_, supplement)) = supplements.next_if(|&(before, _)| before <= index) {
                match supplement {
                    Supplement::Join(_) | Supplement::Request(_) => rest = Some(supplement),
                    _ => batch.messages.extend(supplement.into_message()),
                }
            }
            batch.push(entry.into_message(rest)?);
        }
        batch.messages.extend(supplements.filter_map(|(_, supplement)| supplement.into_message()));
        Ok(batch)
    }
}

/// What a message adds to each of the two lists.
fn split(message: Message) -> serde_json::Result<(Option<Supplement>, Option<Entry>)> {
    Ok(match message {
        Message::Join(join) => {
            let (basics, details) = join::split(*join);
            (Some(Supplement::Join(Box::new(details))), Some(Entry::Join(Box::new(basics))))
        }
        Message::Call { request, call, wants_details } => {
            let PackedCall(what, details) = PackedCall::of(&call, wants_details);
            let rest = (details != RequestDetails::default()).then(|| Supplement::Request(Box::new(details)));
            (rest, Some(Entry::Ask { request, what: Box::new(what), by: call.by.limited, author: call.by.author }))
        }
        Message::Answer { to, request, response } => {
            (None, Some(Entry::Reply { to, request, reply: Box::new(pack_response(*response)?) }))
        }
        Message::NoTermStart { silent, origin } => (Some(Supplement::NoTermStart { silent, origin }), None),
        Message::SharedChanged(change) => (Some(Supplement::Shared(change)), None),
        Message::DiskError(error) => (Some(Supplement::Disk(error)), None),
        Message::Withdrawn(version) => (Some(Supplement::Withdrawn(version)), None),
        Message::Exclude { silent, run } => (None, Some(Entry::Without { silent, run })),
        Message::TermStart(start) => (None, Some(Entry::Base(start))),
        Message::Command(command) => (None, Some(Entry::Order(command))),
        Message::StateChanged(change) => (None, Some(Entry::Changed(change))),
        Message::ReportHandled { node, number } => (None, Some(Entry::Heard { node, number })),
        Message::Save { version, xml } => (None, Some(Entry::Save { version, xml })),
        Message::Adopted(version) => (None, Some(Entry::Adopted(version))),
        Message::Abandoned(version) => (None, Some(Entry::Abandoned(version))),
        Message::Publish(event) => (None, Some(Entry::Report(event))),
        Message::ShutdownAllowed(node) => (None, Some(Entry::LetGo(node))),
        Message::WorkerReport(report) => (None, Some(Entry::Found(report))),
        Message::Saved(version, result) => (None, Some(Entry::Saved(version, result))),
        Message::ShutdownRequested => (None, Some(Entry::Leave)),
        Message::Heartbeat => (None, Some(Entry::Word)),
        Message::Unresponsive(nodes) => (None, Some(Entry::Silent(nodes))),
    })
}

impl Entry {
    /// `rest` is the supplement that completes it, if there is one.
    fn into_message(self, rest: Option<Supplement>) -> serde_json::Result<Message> {
        Ok(match self {
            Self::Join(basics) => {
                let details = if let Some(Supplement::Join(details)) = rest { details } else { Box::default() };
                Message::Join(Box::new(join::unite(*basics, *details)))
            }
            Self::Ask { request, what, by, author } => {
                let details = if let Some(Supplement::Request(details)) = rest { details } else { Box::default() };
                let packed = PackedCall(*what, *details);
                let wants_details = packed.wants_details();
                let mut call = packed.unpack();
                (call.by.limited, call.by.author) = (by, author);
                Message::Call { request, call: Box::new(call), wants_details }
            }
            Self::Reply { to, request, reply } => Message::Answer { to, request, response: Box::new(unpack_response(*reply)?) },
            Self::Without { silent, run } => Message::Exclude { silent, run },
            Self::Base(start) => Message::TermStart(start),
            Self::Order(command) => Message::Command(command),
            Self::Changed(change) => Message::StateChanged(change),
            Self::Heard { node, number } => Message::ReportHandled { node, number },
            Self::Save { version, xml } => Message::Save { version, xml },
            Self::Adopted(version) => Message::Adopted(version),
            Self::Abandoned(version) => Message::Abandoned(version),
            Self::Report(event) => Message::Publish(event),
            Self::LetGo(node) => Message::ShutdownAllowed(node),
            Self::Found(report) => Message::WorkerReport(report),
            Self::Saved(version, result) => Message::Saved(version, result),
            Self::Leave => Message::ShutdownRequested,
            Self::Word => Message::Heartbeat,
            Self::Silent(nodes) => Message::Unresponsive(nodes),
        })
    }
}

impl Supplement {
    /// None for one that only completes an entry of the first list.
    fn into_message(self) -> Option<Message> {
        match self {
            Self::NoTermStart { silent, origin } => Some(Message::NoTermStart { silent, origin }),
            Self::Shared(change) => Some(Message::SharedChanged(change)),
            Self::Disk(error) => Some(Message::DiskError(error)),
            Self::Withdrawn(version) => Some(Message::Withdrawn(version)),
            Self::Join(_) | Self::Request(_) => None,
        }
    }
}
