//! Events that the core handles, and effects that it returns.

use pengine_control::{Event as ClusterEvent, Reply, Request, Version};

use serde::{Deserialize, Serialize};

use super::{Command, NodeList, RequestSource, SharedChange, StateChange, WorkerReport};

/// The present time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Now {
    /// Milliseconds of a clock that never goes back. Timers use it.
    pub monotonic_ms: u64,
    /// Seconds since the epoch. Records and rules use it.
    pub epoch_s: i64,
}

/// The number of a request. One process never gives it twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(pub u64);

/// An event for the core.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CoreEvent {
    /// The membership has changed.
    MembershipChanged(Membership),
    /// The list of possible nodes has changed.
    NodeListChanged(NodeList),
    /// A worker reports the result of an agent call.
    WorkerReported(Box<WorkerReport>),
    /// The daemon itself requests something.
    Request(RequestId, Request),
    /// Somebody requests something. The server has checked that they may.
    UserRequest(RequestSource, RequestId, Request),
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// Time has passed, and timers may be due.
    Tick,
    /// A node wants to leave.
    ShutdownRequested(String),
    /// The daemon ends and leaves its services running. Nothing new may start.
    LeaveServices,
}

/// An effect that the core wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CoreEffect {
    /// Send a command to a node. [`CoreEvent::WorkerReported`] brings its result.
    Command(Box<Command>),
    /// A report was handled, and its worker may forget it.
    ReportHandled {
        /// The node's name.
        node: String,
        /// The report's number.
        number: u64,
    },
    /// The state has changed.
    StateChanged(Box<StateChange>),
    /// Answer a request.
    Reply(RequestId, Reply),
    /// Save a configuration. [`CoreEvent::Saved`] brings the result.
    Save {
        /// Its version.
        version: Version,
        /// The document without its status section.
        xml: String,
    },
    /// The configuration with this version was saved, and takes effect.
    Adopted(Version),
    /// The configuration with this version could not be saved, and is given up.
    Abandoned(Version),
    /// Keep the input of a transition, so that the decision can be simulated later.
    Archive {
        /// The transition's number.
        transition: u32,
        /// The document with its status section.
        xml: String,
    },
    /// Publish an event to followers.
    Publish(ClusterEvent),
    /// A node that wants to leave may do so.
    ShutdownAllowed(String),
}

/// Any effect of the core.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnyEffect {
    /// One that programs know.
    Released(CoreEffect),
    /// The other nodes must make a change, too.
    Share(SharedChange),
}

impl AnyEffect {
    /// The effect for a caller without other nodes.
    pub fn released(self) -> Option<CoreEffect> {
        match self {
            Self::Released(effect) => Some(effect),
            Self::Share(_) => None,
        }
    }
}

/// The nodes that are online, as far as this node can see.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Membership {
    /// Their names and ids, this node's among them.
    pub members: Vec<Member>,
    /// Whether this partition has quorum.
    pub quorum: bool,
}

/// A node that is online.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// Its name.
    pub name: String,
    /// Its id.
    pub id: String,
}

impl Membership {
    /// Whether a node with this name is online.
    #[must_use]
    pub fn has(&self, node: &str) -> bool {
        self.members.iter().any(|member| member.name == node)
    }
}
