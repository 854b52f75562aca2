//! What people, agents and programs ask of the core, and what it answers.

use pengine_control::{
    AgentAnswer, AgentRequest, Aim, Change, ClusterStatus, FenceAction, Forecast, Lifetime, NodeChange, Original, ResourceChange,
    Version,
};
use serde::{Deserialize, Serialize};

use super::change::Move;
use super::{Checks, RequestId, Requester};
use crate::rejection::{Rejection, StuckRemoval};
use crate::verdict::Verdict;

/// A request with all that belongs to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    pub what: Ask,
    pub mode: Mode,
    pub terms: Terms,
    pub by: Caller,
}

/// What somebody wants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ask {
    Status,
    /// What needs attention.
    Verdict,
    Metrics,
    /// Whether the caller may follow the events.
    Follow,
    /// The CIB, or a section of it.
    Cib {
        section: Option<String>,
    },
    FencingHistory,
    /// The present configuration, for a caller who may see the earlier ones, too. The server adds those.
    Configurations,
    /// The configuration after a change, which is not made.
    Preview(Change),
    /// The whole CIB right after some changes, which are not made.
    Outcome {
        changes: Vec<Change>,
        with_forecast: bool,
    },
    Change(Change),
    /// Apply a patch that has passed the checks of the configuration. Only an embedded controller asks for this, and no socket can.
    #[serde(skip)]
    Patch(pengine::cib::Patch),
    /// A move or a ban with a role or a lifetime.
    Move(Move),
    /// Drops the history of a resource, on one node or on all that are online.
    Refresh {
        resource: String,
        node: Option<String>,
    },
    RestartOn {
        resource: String,
        node: String,
    },
    /// Records a failure that no monitor has found. Without a node, on that of the caller.
    FailResource {
        resource: String,
        node: Option<String>,
    },
    Agent(AgentRequest),
    /// Sets or removes the attributes of a node whose names match a regular expression.
    SetMatchingAttributes {
        pattern: String,
        value: Option<String>,
        node: Option<String>,
        lifetime: Lifetime,
    },
    /// Makes the values of attributes visible that wait for their delay.
    ReleaseAttributes,
    /// Waits until all nodes have what the caller's node has sent.
    AwaitCluster,
    /// Fences a node at once, and waits for the result.
    Fence(FenceRequest),
    ClearFencingHistory {
        node: Option<String>,
    },
    /// The daemon of the calling remote node wants to shut down.
    RemoteShutdown,
    /// Something that this version can only refuse.
    Unsupported {
        reason: String,
    },
}

/// A request to fence a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FenceRequest {
    pub node: String,
    pub action: FenceAction,
    /// An equal success at or after this time is enough, in seconds since the epoch.
    pub enough_since: Option<i64>,
    /// The timeout of each device that has none of its own.
    pub timeout_s: Option<u32>,
    /// How long to wait first. A negative value also leaves out the delays of the devices.
    pub delay_s: i32,
    /// The program that asks.
    pub client: String,
}

/// Whether a call takes effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Mode {
    Do,
    /// It is only rehearsed, and judged by this aim.
    Try(Aim),
}

/// The conditions under which a change is made.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Terms {
    /// The errors that keep it from being made.
    pub checks: Checks,
    pub needs_no_quorum: bool,
    /// That holds only for a change that can't wait (NODE-20).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub only_urgent: bool,
    pub on_stuck_removal: OnStuckRemoval,
    /// Identifies a call that must take effect only once, although its node sends it again in each term.
    pub key: Option<String>,
    /// What a new configuration was made from. With it, the change may be applied to a later version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original: Option<Box<Original>>,
    /// The node that receives a query for the whole CIB may answer it from its own copy.
    #[serde(skip)]
    pub takes_copy: bool,
}

impl Terms {
    /// Whether one of Pacemaker's tools is not known to work for an agent, so that a person or a script may have called it.
    pub(super) fn is_outside_agent(&self) -> bool {
        self.only_urgent
    }
}

/// What follows if a change removes resources that don't stop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum OnStuckRemoval {
    /// The change is refused, and they remain told to stop. If that is known beforehand, they are removed while they run.
    #[default]
    InsistIfKnown,
    /// The change is refused, and they remain told to stop.
    Refuse,
    /// The change is refused, and their stops are taken back. That also happens when the time is up.
    Restore { timeout_ms: Option<u64> },
}

/// Who calls, and where. By default it is the daemon itself.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Caller {
    /// The user, if access control lists may limit them.
    pub limited: Option<Requester>,
    /// The user and the program. None for the daemon itself.
    pub author: Option<Author>,
    /// The node that received the request. None if it is the one that decides.
    pub node: Option<String>,
    /// The remote node that has sent it there. Such callers may do only what agents need.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remote: Option<String>,
    /// The caller may only try changes, and gets no secrets. The list has the parameters that agents mark as private.
    #[serde(skip)]
    pub masked: Option<Vec<String>>,
    /// The caller may only read, so the node that has received the request masks the secrets in the answer.
    #[serde(skip)]
    pub is_reader: bool,
}

/// The user and the program that request something, for the record of the last change in the configuration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Author {
    /// The name of the user.
    pub user: String,
    /// The name of the program.
    pub client: String,
}

/// Where an answer goes. The core only hands it back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Address {
    pub request: RequestId,
}

/// The answer to a [`Call`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    Status(Box<ClusterStatus>),
    Verdict {
        verdict: Verdict,
        /// Why it comes from a node's own copy of the document, if it does.
        local_copy: Option<String>,
    },
    Metrics(String),
    Following,
    /// A document or a part of it, and what the cluster would do from there, if the caller wants to know.
    Document {
        xml: String,
        version: Version,
        forecast: Option<Box<Forecast>>,
    },
    /// The answer to [`Mode::Try`], with the present status as text.
    Forecast {
        status: String,
        forecast: Box<Forecast>,
    },
    Changed(Version),
    Agent(AgentAnswer),
    /// The change is refused, because what it removes did not stop.
    Stuck(StuckRemoval),
    Refused(Rejection),
}

impl Call {
    /// A call of the daemon itself.
    #[must_use]
    pub fn of(what: Ask) -> Self {
        Self { what, mode: Mode::Do, terms: Terms::default(), by: Caller::default() }
    }

    /// Whether it changes something. Then not every user may make it.
    #[must_use]
    pub fn needs_write(&self) -> bool {
        self.mode == Mode::Do && self.what.is_change()
    }
}

impl Ask {
    /// Whether it changes something unless it is only tried.
    #[must_use]
    pub fn is_change(&self) -> bool {
        match self {
            Self::Status
            | Self::Verdict
            | Self::Metrics
            | Self::Follow
            | Self::Cib { .. }
            | Self::FencingHistory
            | Self::Configurations
            | Self::Preview(_)
            | Self::Outcome { .. }
            | Self::AwaitCluster
            | Self::Unsupported { .. } => false,
            Self::Agent(request) => request.needs_write(),
            Self::Change(_)
            | Self::Patch(_)
            | Self::Move(_)
            | Self::Refresh { .. }
            | Self::RestartOn { .. }
            | Self::FailResource { .. }
            | Self::SetMatchingAttributes { .. }
            | Self::ReleaseAttributes
            | Self::Fence(_)
            | Self::RemoteShutdown
            | Self::ClearFencingHistory { .. } => true,
        }
    }

    /// The administrator's command that it is a form of. Its outcome is judged by that.
    #[must_use]
    pub fn command(&self) -> Option<Change> {
        let of_resource = |resource: &String, change| Change::Resource { resource: resource.clone(), change };
        match self {
            Self::Change(change) => Some(change.clone()),
            Self::Move(wish) => Some(wish.command()),
            Self::Refresh { resource, node } => Some(of_resource(resource, ResourceChange::Cleanup { node: node.clone() })),
            Self::RestartOn { resource, .. } => Some(of_resource(resource, ResourceChange::Restart)),
            Self::Fence(request) => Some(Change::Node { node: request.node.clone(), change: NodeChange::Fence }),
            _ => None,
        }
    }
}

impl Author {
    /// The user and the program with these names.
    #[must_use]
    pub fn new(user: &str, client: &str) -> Self {
        Self { user: user.to_owned(), client: client.to_owned() }
    }
}

impl Address {
    #[must_use]
    pub fn of(request: RequestId) -> Self {
        Self { request }
    }
}

impl Answer {
    /// Why the call was refused, if it was.
    #[must_use]
    pub fn refusal(&self) -> Option<Rejection> {
        match self {
            Self::Refused(rejection) => Some(rejection.clone()),
            Self::Stuck(stuck) => Some(Rejection::Stuck(stuck.clone())),
            _ => None,
        }
    }
}
