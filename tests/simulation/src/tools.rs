//! Requests of people and tools.

use pengine_control::{
    AgentAnswer, AgentRequest, Change, CibChange, ClusterStatus, Dampening, Health, Lifetime, NodeChange, Refusal, Reply,
    ReplyDetails, Request, ResourceChange, Response, TicketChange,
};
use pengine_controller::completion::Observation;
use pengine_controller::core::{Author, Call, RequestId, Terms};
use pengine_controller::verdict::reply::from_reply;
use pengine_node::Input;

use super::site::{name, xml_of};
use super::world::World;

/// How long a tool waits for its answer, in milliseconds.
const PATIENCE_MS: u64 = 300_000;

/// What `attrd_updater` and `crm_attribute` ask to set or delete an attribute of their own node.
pub fn attribute_update(
    name: &str,
    value: Option<&str>,
    lifetime: Lifetime,
    private: bool,
    dampening: Option<Dampening>,
) -> AgentRequest {
    AgentRequest::SetAttribute {
        name: name.to_owned(),
        value: value.map(str::to_owned),
        node: None,
        lifetime,
        private,
        dampening,
    }
}

/// What `attrd_updater --query` asks about one node, or about all.
pub fn attribute_query(name: &str, node: Option<&str>) -> AgentRequest {
    AgentRequest::GetAttribute { name: name.to_owned(), node: node.map(str::to_owned), lifetime: Some(Lifetime::Reboot) }
}

pub fn node_change(node: u32, change: NodeChange) -> Change {
    Change::Node { node: name(node), change }
}

pub fn resource_change(resource: &str, change: ResourceChange) -> Change {
    Change::Resource { resource: resource.to_owned(), change }
}

/// Grants or revokes a ticket.
pub fn ticket_change(ticket: &str, is_granted: bool) -> Change {
    Change::Ticket { ticket: ticket.to_owned(), change: TicketChange::set("granted", is_granted) }
}

/// Replaces the configuration by one in the crm language, or in XML.
pub fn replacement(configuration: &str) -> Change {
    Change::Cib(CibChange::Replace { xml: xml_of(configuration), base: None })
}

/// Whether a reply promises that a change never takes effect (NODE-20).
pub fn is_certain_refusal(reply: &Reply) -> bool {
    match reply {
        Reply::Refused(Refusal::NotSaved { may_return, .. }) => !may_return,
        reply => *reply == Reply::Refused(Refusal::NoQuorum),
    }
}

/// A request of a person.
pub fn call_of_ann(id: RequestId, request: Request, terms: Terms) -> Input {
    let mut call = Call { terms, ..request.into() };
    call.by.author = Some(Author::new("ann", "console"));
    Input::Call(id, Box::new(call))
}

impl World {
    pub fn request_with(&mut self, node: u32, request: Request, terms: Terms) -> RequestId {
        self.last_number += 1;
        let id = RequestId(self.last_number);
        if let Some(judge) = &mut self.judge {
            judge.observe_request(node, &request);
        }
        self.post(node, call_of_ann(id, request, terms));
        id
    }

    /// Sends a request to a node's daemon, and doesn't wait.
    pub fn request(&mut self, node: u32, request: Request) -> RequestId {
        self.request_with(node, request, Terms::default())
    }

    /// Sends a change, and doesn't wait. A forced one needs no quorum.
    pub fn request_change(&mut self, node: u32, change: Change, is_forced: bool) -> RequestId {
        self.request_with(
            node,
            Request::Change { change, dry_run: false },
            Terms { needs_no_quorum: is_forced, ..Terms::default() },
        )
    }

    /// The reply to a request, if it has come.
    pub fn reply(&self, node: u32, request: RequestId) -> Option<&Reply> {
        self.daemon(node)?.replies.get(&request).map(|response| &response.reply)
    }

    /// Lets time pass until a request has its reply.
    #[track_caller]
    pub fn wait_for_reply(&mut self, node: u32, request: RequestId) -> Reply {
        self.wait_for_response(node, request).reply
    }

    #[track_caller]
    fn wait_for_response(&mut self, node: u32, request: RequestId) -> Response {
        self.run_while(PATIENCE_MS, |world| world.daemon(node).is_some() && world.reply(node, request).is_none());
        let Some(reply) = self.daemon_mut(node).and_then(|daemon| daemon.replies.remove(&request)) else {
            panic!("n{node} never answers");
        };
        reply
    }

    /// Sends a request, and waits for the reply.
    #[track_caller]
    pub fn ask(&mut self, node: u32, request: Request) -> Reply {
        let request = self.request(node, request);
        self.wait_for_reply(node, request)
    }

    /// Sends a change, and waits for the reply.
    #[track_caller]
    pub fn try_change(&mut self, node: u32, change: Change) -> Reply {
        self.ask(node, Request::Change { change, dry_run: false })
    }

    /// Makes a change, which the cluster must accept.
    #[track_caller]
    pub fn change(&mut self, node: u32, change: Change) {
        let reply = self.try_change(node, change);
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    }

    /// Calls a tool as an agent does. The cluster must not refuse it.
    #[track_caller]
    pub fn tool(&mut self, node: u32, request: AgentRequest) -> AgentAnswer {
        match self.ask(node, Request::Agent(request)) {
            Reply::Agent(answer) => answer,
            other => panic!("{other:?}"),
        }
    }

    /// The newest value of a transient attribute of the node `about`, as a tool on `node` gets it.
    #[track_caller]
    pub fn query(&mut self, node: u32, about: u32, attribute: &str) -> Option<String> {
        match self.tool(node, attribute_query(attribute, Some(&name(about)))) {
            AgentAnswer::Values { values } => values.into_iter().next().map(|found| found.value),
            other => panic!("{other:?}"),
        }
    }

    /// The value of a transient attribute of the node `about` that is visible in the document of `node`.
    pub fn visible_attribute(&self, node: u32, about: u32, attribute: &str) -> Option<&str> {
        self.value_below(node, "status", about, attribute)
    }

    /// The value of a node's permanent attribute in its own document.
    pub fn permanent_attribute(&self, node: u32, attribute: &str) -> Option<&str> {
        self.value_below(node, "nodes", node, attribute)
    }

    fn value_below(&self, node: u32, section: &str, about: u32, attribute: &str) -> Option<&str> {
        let about = name(about);
        let entry = self.document(node).section(section)?.children().find(|entry| entry.attr("uname") == Some(&about))?;
        entry.descendants().find(|pair| pair.attr("name") == Some(attribute))?.attr("value")
    }

    /// The state, as a node tells it.
    #[track_caller]
    pub fn status(&mut self, node: u32) -> ClusterStatus {
        match self.ask(node, Request::Status) {
            Reply::Status(status) => *status,
            other => panic!("{other:?}"),
        }
    }

    /// The problems, as a node tells them.
    #[track_caller]
    pub fn health(&mut self, node: u32) -> Health {
        match self.ask(node, Request::Health) {
            Reply::Health(health) => *health,
            other => panic!("{other:?}"),
        }
    }

    pub fn details(&mut self, node: u32, request: Request) -> Option<ReplyDetails> {
        let request = self.request(node, request);
        let details = self.wait_for_response(node, request).details;
        (details != ReplyDetails::default()).then_some(details)
    }

    pub fn observe(&mut self, node: u32) -> Observation {
        let verdict = from_reply(&Health::default(), &self.details(node, Request::Health).unwrap());
        Observation { status: self.status(node), verdict }
    }
}
