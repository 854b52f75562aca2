//! Answers Pacemaker's own programs in place of its daemons: on this machine (chapter 20), and on remote nodes (REMOTE-46 to REMOTE-52).
//!
//! Each of their requests becomes requests of our tools, which the coordinator judges.

mod attributes;
mod cib;
mod cib_view;
mod controller;
mod fencer;
mod for_sbd;

pub use cib_view::CibWatch;
pub use for_sbd::{Fitness, answer_for_sbd, launcher_answer, reminder_for_sbd};
use pengine::cib::ElementRef;

use crate::document::{fragment, top_of};
use crate::session::{Environment, Relay, SavedConfigurations, Session, ToolError};
use crate::xml::element;

/// The status of an acknowledgement after which a tool waits for an event (IPC-17).
const EVENT_FOLLOWS: u8 = 112;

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
    /// The one for fencing.
    Fencer,
    /// The one that starts the others.
    Launcher,
}

/// Where a tool runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IpcOrigin {
    /// On a remote node.
    Remote,
    /// On the daemon's machine.
    Local {
        /// Its user may do everything.
        is_privileged: bool,
    },
}

/// A request of a tool.
#[derive(Debug, Clone)]
pub struct IpcRequest {
    service: IpcService,
    document: pengine::Cib,
    /// The tool waits for a response. Otherwise it takes the answer as an event.
    waits: bool,
    /// The node where the tool runs.
    node: String,
    origin: IpcOrigin,
}

/// What a request means for its connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IpcPurpose {
    /// The tool says its name.
    Introduction(String),
    /// The tool wants an event for each change of the CIB, or no longer.
    Subscription(bool),
    /// It reads the CIB.
    Query,
    /// It has no such meaning.
    Other,
}

/// What a tool gets, as XML.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IpcAnswer {
    /// There is one if the tool waits for it.
    pub response: Option<String>,
    /// What the tool receives asynchronously.
    pub event: Option<String>,
    /// Why the request has failed. The tool often learns only a number, so this is for the log.
    pub failure: Option<String>,
}

impl IpcService {
    /// The services, by the names that tools connect to.
    pub const ALL: [(&str, Self); 7] = [
        ("attrd", Self::Attributes),
        ("crmd", Self::Controller),
        ("cib_rw", Self::Cib { may_change: true }),
        ("cib_shm", Self::Cib { may_change: true }),
        ("cib_ro", Self::Cib { may_change: false }),
        ("stonith-ng", Self::Fencer),
        ("pacemakerd", Self::Launcher),
    ];

    /// The service with this name, if remote nodes may use it.
    #[must_use]
    pub fn for_remotes(name: &str) -> Option<Self> {
        let (_, service) = Self::ALL.into_iter().find(|(known, _)| *known == name)?;
        matches!(service, Self::Attributes | Self::Controller | Self::Cib { .. }).then_some(service)
    }
}

impl IpcRequest {
    /// Reads the request of a tool on this node.
    ///
    /// # Errors
    ///
    /// It is no XML.
    pub fn parse(service: IpcService, payload: &str, waits: bool, node: &str, origin: IpcOrigin) -> Result<Self, String> {
        let document = fragment(payload).map_err(|error| error.message)?;
        Ok(Self { service, document, waits, node: node.to_owned(), origin })
    }

    fn payload(&self) -> ElementRef<'_> {
        top_of(&self.document)
    }

    /// What it means for its connection.
    #[must_use]
    pub fn purpose(&self) -> IpcPurpose {
        let attr = |name| self.payload().attr(name);
        // The controller and the launcher get a name with each request, after the number of the process.
        let sender = || attr("crm_sys_from").map(|name| name.trim_start_matches(|letter: char| letter.is_ascii_digit()));
        let name = attr("cib_clientname").or_else(|| attr("st_clientname")).or_else(|| sender()?.strip_prefix('_'));
        let name = name.or_else(|| attr("src").filter(|_| self.service == IpcService::Attributes));
        match (attr("cib_op"), name) {
            (Some("cib_notify"), _) if attr("cib_notify_type") == Some(cib_view::CHANGES) => {
                IpcPurpose::Subscription(attr("cib_notify_activate") == Some("1"))
            }
            (Some("cib_query"), _) => IpcPurpose::Query,
            (_, Some(name)) => IpcPurpose::Introduction(name.to_owned()),
            _ => IpcPurpose::Other,
        }
    }

    /// The user for whom the tool asks, if it names one (IPC-6).
    #[must_use]
    pub fn user(&self) -> Option<&str> {
        ["cib_user", "attr_user", "crm_user", "acl_target"].into_iter().find_map(|name| self.payload().attr(name))
    }

    /// What the tool needs before the answer, if that may take long.
    pub fn advance_notice(&mut self) -> IpcAnswer {
        match self.service {
            IpcService::Fencer if !self.waits => {
                IpcAnswer { event: fencer::advance_notice(self.payload()), ..IpcAnswer::default() }
            }
            // The tool is far more patient with the event than with the acknowledgement.
            IpcService::Controller if self.waits && self.payload().attr("crm_task") == Some("ping") => {
                self.waits = false;
                IpcAnswer { response: Some(ack(EVENT_FOLLOWS)), ..IpcAnswer::default() }
            }
            _ => IpcAnswer::default(),
        }
    }

    /// The event that ends the tool's wait if the daemon crashes. Only a tool that is told to wait beyond its own timeout needs one.
    #[must_use]
    pub fn event_after_crash(&self) -> Option<String> {
        let waits_long = self.service == IpcService::Fencer && !self.waits && fencer::advance_notice(self.payload()).is_some();
        waits_long.then(|| fencer::answer_after_crash(self.payload()))
    }

    /// The answer in place of one that can't be sent, if the tool understands one.
    #[must_use]
    pub fn failure(&self) -> Option<IpcAnswer> {
        matches!(self.service, IpcService::Cib { .. })
            .then(|| self.delivery(cib::reply(self.payload(), Err(&ToolError::failed("")))))
    }

    /// Carries the request out. This blocks while the relay does.
    ///
    /// # Errors
    ///
    /// There is no answer that the tool would understand, for this reason. Its session has to be closed, or it would hang.
    pub fn answer(&self, program: &str, relay: Relay<'_>) -> Result<IpcAnswer, String> {
        self.answer_with(program, relay, None)
    }

    /// The same with the saved configurations, if `program` is a `pcs` that pipes its XML to the tool (NODE-65).
    ///
    /// # Errors
    ///
    /// As for [`Self::answer`].
    pub fn answer_with(
        &self,
        program: &str,
        relay: Relay<'_>,
        saved_for_pcs: Option<SavedConfigurations<'_>>,
    ) -> Result<IpcAnswer, String> {
        let environment = relayed_environment();
        let session = &mut Session::relayed(&environment, relay);
        session.relayed_pcs = saved_for_pcs.map(|saved| (program, saved));
        session.act_for(self.user());
        let (answer, failure) = match self.service {
            IpcService::Attributes => match attributes::answer(session, self) {
                // The tools take any acknowledgement for a success (IPC-16).
                (_, Some(error)) if self.origin != IpcOrigin::Remote => return Err(error.message),
                answered => answered,
            },
            IpcService::Cib { may_change } => cib::answer(session, self, may_change),
            IpcService::Fencer => fencer::answer(session, self.payload(), program),
            IpcService::Controller => {
                return controller::answer(session, self).map(|event| self.after_ack(event)).map_err(|error| error.message);
            }
            IpcService::Launcher => return launcher_answer(self, false),
        };
        Ok(IpcAnswer { failure: failure.map(|error| error.message), ..self.delivery(answer) })
    }

    fn delivery(&self, answer: String) -> IpcAnswer {
        let (response, event) = if self.waits { (Some(answer), None) } else { (None, Some(answer)) };
        IpcAnswer { response, event, failure: None }
    }

    /// The answer of a service that always answers by an event.
    fn after_ack(&self, event: Option<String>) -> IpcAnswer {
        let status = if event.is_some() { EVENT_FOLLOWS } else { 0 };
        IpcAnswer { response: self.waits.then(|| ack(status)), event, failure: None }
    }

    /// The node that a request names. Without a name it is the tool's own, and not the host of a remote node (REMOTE-47).
    fn meant_node<'a>(&'a self, named: Option<&'a str>) -> &'a str {
        named.filter(|name| !name.eq_ignore_ascii_case("localhost")).unwrap_or(&self.node)
    }
}

/// As for any agent, nobody checks a change against the agents of this machine.
fn relayed_environment() -> Environment {
    Environment { resource: Some(String::new()), ..Environment::default() }
}

/// An answer, and the failure that it tells of.
type Answered = (String, Option<ToolError>);

fn ack(status: u8) -> String {
    element("ack", &[("status", &status.to_string())], "")
}

/// Whether a sum of flags has this one.
fn has_flag(flags: Option<&str>, flag: u64) -> bool {
    flags.and_then(|flags| flags.parse::<u64>().ok()).is_some_and(|flags| flags & flag != 0)
}
