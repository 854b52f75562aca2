//! The inputs and outputs of the core.

use pengine_control::{Event as ClusterEvent, Version};
use serde::{Deserialize, Serialize};

use super::{Address, Answer, Call, Command, NodeList, SharedChange, StateChange, WorkerReport};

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

/// An input for the core.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CoreInput {
    /// The membership has changed.
    MembershipChanged(Membership),
    /// The list of possible nodes has changed.
    NodeListChanged(NodeList),
    /// A worker reports the result of an agent call.
    WorkerReported(Box<WorkerReport>),
    /// Somebody asks something. The server has checked that they may.
    Call(Address, Box<Call>),
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// Time has passed, and timers may be due.
    Tick,
    /// A node wants to leave.
    ShutdownRequested(String),
    /// The daemon ends and leaves its services running. Nothing new may start.
    LeaveServices,
}

/// What the core wants done, or has to tell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CoreOutput {
    /// Send a command to a node. [`CoreInput::WorkerReported`] brings its result.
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
    /// The other nodes must make this change, too.
    Share(SharedChange),
    /// Answer a call.
    Answer(Address, Box<Answer>),
    /// Save a configuration. [`CoreInput::Saved`] brings the result.
    Save {
        /// Its version.
        version: Version,
        /// The document without its status section.
        xml: String,
    },
    /// The same for a caller that stores no configurations, so that no text is written.
    Drafted(Version),
    /// The configuration with this version was saved, and takes effect.
    Adopted(Version),
    /// The configuration with this version could not be saved, and is given up.
    Abandoned(Version),
    /// Publish an event to followers.
    Publish(ClusterEvent),
    /// A node that wants to leave may do so.
    ShutdownAllowed(String),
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
        // An embedded controller has them sorted, and may have hundreds.
        self.members.binary_search_by(|member| member.name.as_str().cmp(node)).is_ok()
            || self.members.iter().any(|member| member.name == node)
    }
}
