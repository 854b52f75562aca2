//! Answers Pacemaker's own tools on a remote node, in place of three of its daemons (REMOTE-46 to REMOTE-52).
//!
//! The remote daemon forwards their requests to the host. Each becomes requests of our tools, which the coordinator judges.

mod attributes;
mod cib;
mod controller;

use crate::document::{fragment, top_of};
use crate::session::{Environment, Relay, Session, ToolError};
use crate::xml::element;

/// One of Pacemaker's daemons, as tools know it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IpcService {
    /// The one for transient attributes.
    Attributes,
    /// The controller.
    Controller,
    /// The one for the CIB.
    Cib {
        /// The tool has asked for the right to change it.
        may_change: bool,
    },
}

/// A request of a tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IpcRequest {
    /// Whom the tool asks.
    pub service: IpcService,
    /// The request as XML.
    pub payload: String,
    /// The tool waits for a response. Otherwise it takes the answer as an event.
    pub waits: bool,
    /// The node where the tool runs.
    pub remote: String,
}

/// What a tool gets, as XML.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IpcAnswer {
    /// There is one if the tool waits for it.
    pub response: Option<String>,
    /// What the tool receives asynchronously.
    pub event: Option<String>,
    /// Why the request has failed. The tool learns only a number, so this is for the log.
    pub failure: Option<String>,
}

impl IpcService {
    /// The service with the name that tools connect to.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "attrd" => Some(Self::Attributes),
            "crmd" => Some(Self::Controller),
            "cib_rw" | "cib_shm" => Some(Self::Cib { may_change: true }),
            "cib_ro" => Some(Self::Cib { may_change: false }),
            _ => None,
        }
    }
}

impl IpcRequest {
    /// Carries the request out. This blocks while the relay does.
    ///
    /// # Errors
    ///
    /// There is no answer that the tool would understand, for this reason. Its session has to be closed, or it would hang.
    pub fn answer(&self, relay: Relay<'_>) -> Result<IpcAnswer, String> {
        // As for any agent, nobody checks the change against the agents of this machine.
        let environment = Environment { resource: Some(String::new()), ..Environment::default() };
        let mut session = Session::relayed(&environment, relay);
        let payload = fragment(&self.payload).map_err(|error| error.message)?;
        let payload = top_of(&payload);
        let (answer, failure) = match self.service {
            IpcService::Attributes => attributes::answer(&mut session, payload, &self.remote),
            IpcService::Cib { may_change } => cib::answer(&mut session, payload, may_change),
            IpcService::Controller => {
                let event = controller::answer(&mut session, payload, &self.remote).map_err(|error| error.message)?;
                return Ok(IpcAnswer { response: self.waits.then(|| ack(0)), event, failure: None });
            }
        };
        let (response, event) = if self.waits { (Some(answer), None) } else { (None, Some(answer)) };
        Ok(IpcAnswer { response, event, failure: failure.map(|error| error.message) })
    }
}

/// An answer, and the failure that it tells of.
type Answered = (String, Option<ToolError>);

fn ack(status: u8) -> String {
    element("ack", &[("status", &status.to_string())], "")
}

/// The node that a request names. Without a name it is the remote node itself, and not its host (REMOTE-47).
fn meant_node<'a>(named: Option<&'a str>, remote: &'a str) -> &'a str {
    named.filter(|name| !name.eq_ignore_ascii_case("localhost")).unwrap_or(remote)
}
