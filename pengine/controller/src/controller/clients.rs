//! Asks the core in the words of the daemon's socket: for the controller itself, and for a program that offers that socket.

use std::collections::{BTreeMap, VecDeque};

use pengine::{Cib, CibError};
use pengine_control::{Event as ClusterEvent, ExtendedRequest, Reply, Request};
use serde::{Deserialize, Serialize};

use super::{Clock, Controller, Error, Input, Notice, State, Time};
use crate::core::{Checks, Core, CoreEvent, RequestDetails, RequestId, RequestSource, Settings};

/// Something for the clients of a socket.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[doc(hidden)]
pub enum Message {
    Reply(RequestId, Reply),
    Event(ClusterEvent),
}

/// The requests that the core has not answered.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Clients {
    last: u64,
    /// The numbers that the socket has given to its requests.
    of_socket: BTreeMap<RequestId, RequestId>,
    /// None without a socket.
    messages: Option<VecDeque<Message>>,
    /// The controller's own request that is being made, and its answer.
    own: Option<(RequestId, Option<Reply>)>,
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
    /// inputs of its transitions from the core.
    pub fn with_socket(settings: Settings, cib: &Cib, now: Time) -> Result<Self, CibError> {
        let mut controller = Self::with_core(Core::new(settings, cib, Clock::starting_at(now).now())?, now);
        controller.state.clients.keep_messages();
        Ok(controller)
    }

    /// Passes on a request of the socket. The answer is a [`Message`], perhaps later.
    pub fn request(&mut self, now: Time, source: RequestSource, id: RequestId, request: Request) {
        self.state.clock.set(now);
        let own = self.state.clients.next_id();
        self.state.clients.of_socket.insert(own, id);
        self.state.run(Input::Core(CoreEvent::UserRequest(source, own, request)));
    }

    pub fn poll_message(&mut self) -> Option<Message> {
        self.state.clients.messages.as_mut()?.pop_front()
    }
}

impl State {
    /// Makes a request. If the answer has to wait, a later refusal is a [`Notice`].
    pub(super) fn ask(&mut self, request: Request) -> Result<(), Error> {
        self.ask_as(own_source(None), request)
    }

    pub(super) fn ask_extended(&mut self, request: ExtendedRequest) -> Result<(), Error> {
        let (source, request) = own_extended(request);
        self.ask_as(source, request)
    }

    pub(super) fn ask_as(&mut self, source: RequestSource, request: Request) -> Result<(), Error> {
        let id = self.clients.next_id();
        self.clients.own = Some((id, None));
        self.run(Input::Core(CoreEvent::UserRequest(source, id, request)));
        match self.clients.own.take() {
            Some((_, Some(Reply::Refused(refusal)))) => Err(Error::of(refusal)),
            _ => Ok(()),
        }
    }

    pub(super) fn deliver(&mut self, request: RequestId, reply: Reply) {
        let Clients { of_socket, messages, own, .. } = &mut self.clients;
        if let Some((id, messages)) = of_socket.remove(&request).zip(messages.as_mut()) {
            messages.push_back(Message::Reply(id, reply));
        } else if let Some((_, answer)) = own.as_mut().filter(|(id, _)| *id == request) {
            *answer = Some(reply);
        } else if let Reply::Refused(refusal) = reply {
            self.notify(Notice::ChangeRefused { reason: refusal.to_string() });
        }
    }
}

/// Only this controller has the configuration, so a change needs no quorum. The builder has checked the constraints.
pub(super) fn own_source(extended: Option<ExtendedRequest>) -> RequestSource {
    let details = RequestDetails {
        needs_no_quorum: true,
        checks: Checks::Validity,
        extended: extended.map(Box::new),
        ..Default::default()
    };
    RequestSource::default().with_details(details)
}

pub(super) fn own_extended(request: ExtendedRequest) -> (RequestSource, Request) {
    let rights = request.with_same_rights();
    (own_source(Some(request)), rights)
}
