//! The IPC sessions of the tools on a remote node, and its daemon's request to shut down (REMOTE-41, REMOTE-46).

use std::collections::HashMap;
use std::sync::Arc;

use pengine_control::{AgentAnswer, NodeName, Refusal, Reply, Response};
use pengine_controller::core::{self as core, Ask, Author, Call, Checks, Terms};
use pengine_controller::protocol::RequestLine;
use pengine_node::wire::{PackedCall, pack_response};
use pengine_tools::{IpcOrigin, IpcRequest, IpcService};
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::{JoinSet, spawn_blocking};
use tracing::warn;

use super::message::Element;
use super::protocol::{self, OWN_SERVICE, ipc, name, with_payload};
use crate::inbox::Inbox;
use crate::server::{call_masked, named_user};

/// How many requests of one remote node are answered at once.
const MAX_AT_ONCE: usize = 8;
/// How many may wait for that.
const MAX_WAITING: usize = 256;

/// Whom a session is with.
#[derive(Debug, Clone, Copy)]
enum Service {
    OfPacemaker(IpcService),
    Own,
}

/// The messages that answer a request.
#[derive(Debug)]
pub(super) struct Answer {
    pub(super) messages: Vec<Element>,
    /// The request counts against the limit until its answer is sent.
    pub(super) permit: Option<OwnedSemaphorePermit>,
}

/// The tools of one remote node.
pub(super) struct Tools {
    caller: Caller,
    sessions: HashMap<String, Service>,
    answers: JoinSet<Answer>,
    own_permits: Arc<Semaphore>,
    shared_permits: Arc<Semaphore>,
}

/// A remote node as the sender of requests.
#[derive(Debug, Clone)]
struct Caller {
    remote: String,
    inbox: Inbox,
}

impl Tools {
    /// How many sessions a remote node may have.
    pub(super) const MAX_SESSIONS: usize = 1_024;

    pub(super) fn new(remote: String, inbox: Inbox, shared_permits: Arc<Semaphore>) -> Self {
        let own_permits = Arc::new(Semaphore::new(MAX_AT_ONCE));
        Self { caller: Caller { remote, inbox }, sessions: HashMap::new(), answers: JoinSet::new(), own_permits, shared_permits }
    }

    /// The next answer. None at once if no request is open.
    pub(super) async fn next_answer(&mut self) -> Option<Answer> {
        self.answers.join_next().await?.ok()
    }

    /// Handles a message of a session.
    pub(super) fn receive(&mut self, message: &Element) {
        let session = message.attr(name::SESSION).unwrap_or_default();
        match message.attr(name::IPC_OP) {
            Some("new") => {
                let named = message.attr(name::SERVICE).unwrap_or_default();
                let service =
                    IpcService::for_remotes(named).map(Service::OfPacemaker).or((named == OWN_SERVICE).then_some(Service::Own));
                match service.filter(|_| self.sessions.len() < Self::MAX_SESSIONS) {
                    Some(service) => drop(self.sessions.insert(session.to_owned(), service)),
                    None => self.refuse(session),
                }
            }
            Some("destroy") => drop(self.sessions.remove(session)),
            Some("request") => match self.sessions.get(session).copied().filter(|_| self.answers.len() < MAX_WAITING) {
                Some(service) => self.begin(service, message.clone()),
                None => self.refuse(session),
            },
            Some("shutdown_req") if self.answers.len() < 2 * MAX_WAITING => {
                drop(self.answers.spawn(self.caller.clone().shut_down()))
            }
            _ => {}
        }
    }

    /// Ends a session, so that its tool fails instead of waiting.
    fn refuse(&mut self, session: &str) {
        self.sessions.remove(session);
        let messages = vec![ipc("destroy", Some(session))];
        self.answers.spawn(async { Answer { messages, permit: None } });
    }

    fn begin(&mut self, service: Service, request: Element) {
        let (caller, own, shared) = (self.caller.clone(), Arc::clone(&self.own_permits), Arc::clone(&self.shared_permits));
        self.answers.spawn(async move {
            // Nobody closes the semaphores.
            let (permit, _shared) = (own.acquire_owned().await.ok(), shared.acquire_owned().await.ok());
            let answered = match service {
                Service::Own => caller.answer_ours(&request).await,
                Service::OfPacemaker(service) => caller.answer_pacemakers(service, &request).await,
            };
            let messages = answered.unwrap_or_else(|reason| {
                caller.log_failure(&reason);
                vec![ipc("destroy", request.attr(name::SESSION))]
            });
            Answer { messages, permit }
        });
    }
}

fn response(request: &Element, payload: String) -> Element {
    with_payload(ipc("response", request.attr(name::SESSION)).with_optional(name::IPC_ID, request.attr(name::IPC_ID)), payload)
}

impl Caller {
    fn log_failure(&self, reason: &str) {
        warn!(node = self.remote, "a tool on {} has failed: {}", self.remote, reason.escape_debug());
    }

    /// Makes a call in the name of the remote node. That may choose only what is asked, and a user whose access control lists limit
    /// it further. All else that it claims is dropped.
    async fn call(&self, given: Call, user: Option<String>) -> Response {
        let limited = match user {
            Some(user) => match named_user(user).await {
                Ok(requester) => Some(requester),
                Err(refusal) => return Reply::Refused(refusal).into(),
            },
            None => None,
        };
        let what = match given.what {
            Ask::Agent(what) => Ask::Agent(what.on(&self.remote)),
            what => what,
        };
        let original = given.terms.original;
        let terms = Terms { needs_no_quorum: true, takes_copy: true, checks: Checks::Validity, original, ..Terms::default() };
        let author = Some(Author::new(&self.remote, "a tool on a remote node"));
        let by = core::Caller { limited, author, remote: Some(self.remote.clone()), ..core::Caller::default() };
        let Response { reply, details } = call_masked(&self.inbox, Call { what, mode: given.mode, terms, by }).await;
        Response { reply: self.as_seen_from_there(reply), details }
    }

    fn as_seen_from_there(&self, reply: Reply) -> Reply {
        match reply {
            Reply::Agent(AgentAnswer::Nodes { mut nodes, have_quorum }) => {
                nodes.sort_by(|first, second| first.name.cmp(&second.name));
                // Tools take the first node for their own.
                nodes.insert(0, NodeName { name: self.remote.clone(), id: self.remote.clone(), online: true });
                Reply::Agent(AgentAnswer::Nodes { nodes, have_quorum })
            }
            Reply::Status(mut status) => {
                status.local_node.clone_from(&self.remote);
                Reply::Status(status)
            }
            reply => reply,
        }
    }

    async fn answer_ours(&self, request: &Element) -> Result<Vec<Element>, String> {
        let reply = match protocol::in_own_payload::<PackedCall>(request) {
            Ok(packed) => {
                let (user, wants_details) = (packed.user().map(str::to_owned), packed.wants_details());
                let response = self.call(packed.unpack(), user).await;
                if wants_details { pack_response(response).map_err(|error| error.to_string())? } else { response.reply }
            }
            Err(error) => Reply::Refused(Refusal::Malformed { reason: error.to_string() }),
        };
        Ok(vec![response(request, protocol::own_payload(&reply))])
    }

    async fn answer_pacemakers(&self, service: IpcService, request: &Element) -> Result<Vec<Element>, String> {
        let payload = protocol::payload(request).ok_or("its request is empty")?.to_string();
        let waits = request.number::<u32>(name::IPC_FLAGS).is_some_and(|flags| flags & protocol::WAITS != 0);
        let (caller, runtime) = (self.clone(), Handle::current());
        // Searching a large CIB would hold up the event loop.
        let answer = spawn_blocking(move || {
            let what = IpcRequest::parse(service, &payload, waits, &caller.remote, IpcOrigin::Remote)?;
            what.answer(&caller.remote, &|RequestLine { request, options, for_user }| {
                runtime.block_on(caller.call(Call::of_request(request, options), for_user)).reply
            })
        });
        let answer = answer.await.map_err(|error| error.to_string())??;
        answer.failure.iter().for_each(|reason| self.log_failure(reason));
        let event = answer.event.map(|payload| with_payload(ipc("event", request.attr(name::SESSION)), payload));
        Ok(answer.response.map(|payload| response(request, payload)).into_iter().chain(event).collect())
    }

    async fn shut_down(self) -> Answer {
        let answer = match self.call(Call::of(Ask::RemoteShutdown), None).await.reply {
            // The daemon exits at once after this answer, and leaves its services running.
            Reply::Refused(Refusal::Invalid { .. }) => "shutdown_nack",
            _ => "shutdown_ack",
        };
        Answer { messages: vec![ipc(answer, None)], permit: None }
    }
}
