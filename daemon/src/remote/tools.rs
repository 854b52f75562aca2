//! The IPC sessions of the tools on a remote node, and its daemon's request to shut down (REMOTE-41, REMOTE-46).

use std::collections::HashMap;
use std::sync::Arc;

use pengine_control::{AgentAnswer, NodeName, Refusal, Reply, Request};
use pengine_controller::compat::{AskLine, RequestDetails};
use pengine_tools::{IpcOrigin, IpcRequest, IpcService};
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::{JoinSet, spawn_blocking};
use tracing::warn;

use super::message::Element;
use super::protocol::{self, OWN_SERVICE, ipc, name, with_payload};
use crate::core::{Ask, Author, Checks, RequestSource};
use crate::inbox::Inbox;
use crate::server::{named_user, request_masked};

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

    /// Makes a request in the name of the remote node. Of the details it may choose only what is asked, and a user whose
    /// access control lists limit it further.
    async fn request(&self, request: Request, given: RequestDetails) -> Reply {
        let limited = match given.for_user {
            Some(user) => match named_user(user).await {
                Ok(requester) => Some(requester),
                Err(refusal) => return Reply::Refused(refusal),
            },
            None => None,
        };
        let details = RequestDetails {
            remote: Some(self.remote.clone()),
            needs_no_quorum: true,
            takes_copy: true,
            checks: Checks::Validity,
            takes_details: given.takes_details,
            extended: given.extended,
            ask: given.ask,
            original: given.original,
            ..RequestDetails::default()
        };
        let source = RequestSource::new(limited, Author::new(&self.remote, "a tool on a remote node")).with_details(details);
        let request = match request {
            Request::Agent(what) => Request::Agent(what.on(&self.remote)),
            request => request,
        };
        match request_masked(&self.inbox, source, request).await {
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
        let reply = match protocol::in_own_payload(request) {
            Ok((what, details)) => self.request(what, details).await,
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
            what.answer(&caller.remote, &|request, details| runtime.block_on(caller.request(request, details)))
        });
        let answer = answer.await.map_err(|error| error.to_string())??;
        answer.failure.iter().for_each(|reason| self.log_failure(reason));
        let event = answer.event.map(|payload| with_payload(ipc("event", request.attr(name::SESSION)), payload));
        Ok(answer.response.map(|payload| response(request, payload)).into_iter().chain(event).collect())
    }

    async fn shut_down(self) -> Answer {
        let (request, details) = AskLine { ask: Ask::RemoteShutdown, dry_run: false }.into_request();
        let answer = match self.request(request, details).await {
            // The daemon exits at once after this answer, and leaves its services running.
            Reply::Refused(Refusal::Invalid { .. }) => "shutdown_nack",
            _ => "shutdown_ack",
        };
        Answer { messages: vec![ipc(answer, None)], permit: None }
    }
}
