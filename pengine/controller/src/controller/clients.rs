//! Calls the core: for the controller itself, and for a program that offers the daemon's socket.

use std::collections::{BTreeMap, VecDeque};

use pengine::history::LogEntry;
use pengine::{Cib, CibError};
use pengine_control::Event as ClusterEvent;
use serde::{Deserialize, Serialize};

use super::{Clock, Controller, Error, Input, Notice, State, Time};
use crate::core::{
    ActionLogger, Address, Answer, Ask, Call, Checks, Core, CoreInput, CorosyncState, Document, RequestId, ResumeState, Settings,
    Terms,
};
use crate::rejection::Rejection;

/// Something for the clients of a socket.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[doc(hidden)]
pub enum Message {
    Answer(Address, Box<Answer>),
    Event(ClusterEvent),
}

/// The requests that the core has not answered.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Clients {
    last: u64,
    /// The addresses that the socket has given to its calls.
    of_socket: BTreeMap<RequestId, Address>,
    /// None without a socket.
    messages: Option<VecDeque<Message>>,
    /// The controller's own request that is being made, and its refusal.
    own: Option<(RequestId, Option<Rejection>)>,
    /// The action log, which only a program with a socket keeps.
    #[serde(skip)]
    pub(super) logger: Option<ActionLogger>,
}

impl Clients {
    /// Keeps messages until they are polled.
    pub(super) fn keep_messages(&mut self) {
        self.messages = Some(VecDeque::new());
    }

    fn next_id(&mut self) -> RequestId {
        self.last += 1;
        RequestId(self.last)
    }

    pub(super) fn publish(&mut self, event: ClusterEvent) {
        if let Some(messages) = &mut self.messages {
            messages.push_back(Message::Event(event));
        }
    }
}

#[doc(hidden)]
impl Controller {
    /// A controller that answers as the daemon of one node. Like the daemon, it accepts any document. The caller must take the
    /// inputs of its transitions from the core, and the entries of its action log.
    pub fn with_socket(settings: Settings, cib: &Cib, nodes: &[&str], now: Time) -> Result<Self, CibError> {
        let logger = ActionLogger::new(settings.node.clone());
        let (document, begin) = (Document::new(cib)?, Clock::starting_at(now).now());
        let watchdogs = super::for_scenarios::simulated_watchdogs(&document, nodes, begin.epoch_s);
        let has_watchdogs = !watchdogs.is_empty();
        let mut core = Core::take_over(
            settings,
            document,
            ResumeState { watchdogs, ..ResumeState::default() },
            crate::core::Takeover::default(),
            begin,
        );
        // As in scenarios, two nodes have corosync's `two_node`, which rules watchdogs out.
        if has_watchdogs {
            core.set_corosync(CorosyncState { has_exclusive_quorum: nodes.len() != 2, ..CorosyncState::default() });
        }
        let mut controller = Self::with_core(core, now);
        controller.state.clients.keep_messages();
        controller.state.clients.logger = Some(logger);
        Ok(controller)
    }

    /// Passes on a call of the socket. The answer is a [`Message`], perhaps later.
    pub fn call(&mut self, now: Time, address: Address, call: Call) {
        self.state.clock.set(now);
        let own = self.state.clients.next_id();
        self.state.clients.of_socket.insert(own, address);
        self.state.run(Input::Core(CoreInput::Call(Address::of(own), Box::new(call))));
    }

    pub fn take_log_entries(&mut self) -> Vec<LogEntry> {
        self.state.clients.logger.as_mut().map(ActionLogger::take).unwrap_or_default()
    }

    pub fn poll_message(&mut self) -> Option<Message> {
        self.state.clients.messages.as_mut()?.pop_front()
    }
}

impl State {
    /// Makes a call. If the answer has to wait, a later refusal is a [`Notice`].
    pub(super) fn ask(&mut self, what: Ask) -> Result<(), Error> {
        let id = self.clients.next_id();
        self.clients.own = Some((id, None));
        self.run(Input::Core(CoreInput::Call(Address::of(id), Box::new(own_call(what)))));
        self.clients.own.take().and_then(|(_, refusal)| refusal).map_or(Ok(()), |refusal| Err(Error::of(refusal)))
    }

    pub(super) fn deliver(&mut self, address: Address, answer: Answer) {
        let Clients { of_socket, messages, own, .. } = &mut self.clients;
        if let Some((address, messages)) = of_socket.remove(&address.request).zip(messages.as_mut()) {
            messages.push_back(Message::Answer(address, Box::new(answer)));
        } else if let Some((_, refusal)) = own.as_mut().filter(|(id, _)| *id == address.request) {
            *refusal = answer.refusal();
        } else if let Some(refusal) = answer.refusal() {
            self.notify(Notice::ChangeRefused { reason: refusal.text_for_programs().unwrap_or_else(|| refusal.to_string()) });
        }
    }
}

/// Only this controller has the configuration, so a change needs no quorum. The builder has checked the constraints.
pub(super) fn own_call(what: Ask) -> Call {
    Call { terms: Terms { needs_no_quorum: true, checks: Checks::Validity, ..Terms::default() }, ..Call::of(what) }
}
