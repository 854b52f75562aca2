//! The state of a cluster, as `pengine status` shows it.

use serde::{Deserialize, Serialize};

use crate::Version;

/// The state of a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ClusterStatus {
    /// The node of the daemon that answered.
    pub local_node: String,
    /// All nodes, by name.
    pub nodes: Vec<NodeStatus>,
    /// All primitives that the user may see, in the order of the configuration. Each has an entry for each node where it is active.
    pub resources: Vec<ResourceStatus>,
    /// Failed operations, oldest first.
    pub failures: Vec<Failure>,
    /// Whether this partition has quorum.
    pub have_quorum: bool,
    /// The newest transition.
    pub transition: TransitionStatus,
    /// The version of the CIB.
    pub version: Version,
    /// The state as text, in the form of `pengine simulate`.
    pub text: String,
}

impl ClusterStatus {
    /// Whether a primitive is on a node that is lost and not fenced yet. Its role is then only the last one that was known.
    #[must_use]
    pub fn is_unknown(&self, resource: &ResourceStatus) -> bool {
        // A guest is never unclean. When its host is lost, the scheduler takes what runs in it for failed.
        let is_in_lost_guest = resource.failed && resource.managed;
        self.nodes
            .iter()
            .any(|node| !node.online && (node.unclean || is_in_lost_guest) && resource.node.as_ref() == Some(&node.name))
    }
}

/// The problems of a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Health {
    /// The problems, most urgent first.
    pub problems: Vec<Problem>,
    /// Nodes that could not be fenced.
    pub failed_fencing: Vec<FailedFencing>,
    /// The reason why the answer comes from the node's own copy of the state, which may be old. There is none if the coordinator answers.
    #[serde(default)]
    pub local_copy: Option<String>,
}

/// A problem that a person should look at.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    /// The kind of the problem.
    pub kind: ProblemKind,
    /// The resource or node with the problem. It is empty for a problem of the whole cluster.
    pub subject: String,
    /// The problem in one sentence.
    pub text: String,
    /// The cause, if it is known. This can be a message of the agent.
    pub cause: String,
    /// The command that helps, or what to do, if that is known.
    pub remedy: String,
}

/// A kind of problem.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProblemKind {
    /// This partition has no quorum.
    NoQuorum,
    /// The state of a node is unknown, so the node must be fenced.
    UncleanNode,
    /// A node could not be fenced.
    FailedFencing,
    /// Fencing is switched on, but there is no fence device.
    NoFenceDevice,
    /// The cluster can't recover a resource. A person must do it.
    BlockedResource,
    /// A resource failed.
    FailedResource,
    /// A resource's agent, or what it needs, is not installed.
    NotInstalled,
    /// A resource should run and doesn't, although nothing has failed.
    StoppedResource,
    /// The cluster repeats the same actions without effect.
    RepeatedActions,
    /// The daemon doesn't support this kind of resource.
    Unsupported,
    /// The configuration has a node that can't be part of this cluster.
    UnknownNode,
    /// The configuration has an option that the daemon ignores. This may do no harm.
    UnheededOption,
    /// A kind from a newer version.
    #[serde(other)]
    Other,
}

/// A node that could not be fenced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailedFencing {
    /// The name of the node.
    pub node: String,
    /// The number of failed attempts in a row.
    pub attempts: u32,
    /// The time of the last attempt, in seconds since the epoch.
    pub at: i64,
    /// The time of the next attempt, in seconds since the epoch. There is none if a person must act first.
    pub next_attempt: Option<i64>,
    /// The failure of each device, in the order of the attempts.
    pub devices: Vec<DeviceFailure>,
}

/// The reason why a fence device failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeviceFailure {
    /// The id of the device. It is empty if there is no device for the node.
    pub device: String,
    /// The node that used the device.
    pub by: String,
    /// The reason.
    pub reason: String,
}

impl std::fmt::Display for DeviceFailure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match (self.device.as_str(), self.by.as_str()) {
            ("", _) => f.write_str(&self.reason),
            (device, "") => write!(f, "{device}: {}", self.reason),
            (device, by) => write!(f, "{device}, called from {by}: {}", self.reason),
        }
    }
}

/// The state of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeStatus {
    /// The name of the node.
    pub name: String,
    /// Whether the node is a member of the cluster.
    pub online: bool,
    /// Whether the node is in standby, so that it runs no resources.
    pub standby: bool,
    /// Whether the node is in maintenance, so that the cluster doesn't start or stop its resources.
    pub maintenance: bool,
    /// Whether the node is the coordinator.
    pub dc: bool,
    /// Whether the node must be fenced.
    pub unclean: bool,
}

/// The state of a primitive on a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResourceStatus {
    /// The id of the primitive.
    pub id: String,
    /// The agent, as `CLASS:PROVIDER:TYPE`.
    pub agent: String,
    /// `Stopped`, `Started`, `Unpromoted` or `Promoted`.
    pub role: String,
    /// The node where the primitive is active, if any.
    pub node: Option<String>,
    /// Whether the cluster may start and stop the primitive.
    pub managed: bool,
    /// Whether the primitive, its node or the cluster is in maintenance. It is then neither managed nor monitored.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub maintenance: bool,
    /// Whether the primitive failed.
    pub failed: bool,
    /// Whether the cluster can't recover the primitive, so that a person must do it.
    pub blocked: bool,
    /// The operation that is running, for example `starting`.
    pub pending: Option<String>,
}

impl ResourceStatus {
    /// The value of [`pending`](Self::pending) while the cluster is finding out whether the primitive runs.
    pub const PROBING: &str = "probing";

    /// Whether it is monitored, but a setting keeps the cluster from starting and stopping it.
    #[must_use]
    pub fn is_unmanaged(&self) -> bool {
        !self.managed && !self.blocked && !self.maintenance
    }
}

/// An operation that failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The resource.
    pub resource: String,
    /// The operation.
    pub operation: String,
    /// The interval in milliseconds. It is 0 for an operation that doesn't repeat.
    pub interval_ms: u64,
    /// The node.
    pub node: String,
    /// The agent's exit status.
    pub exit_status: i32,
    /// The meaning of the exit status.
    pub exit_text: String,
    /// The agent's message.
    pub reason: String,
    /// The time in seconds since the epoch.
    pub at: i64,
    /// The number of failures on this node since the last cleanup. There is none if the count is infinite.
    pub count: Option<u64>,
}

/// The progress of the newest transition.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TransitionStatus {
    /// The state of the transition.
    pub state: TransitionState,
    /// The number of the transition. It is 0 before the first one.
    pub number: u32,
    /// The number of finished actions.
    pub done: usize,
    /// The number of all actions.
    pub total: usize,
    /// The running actions, for example `web_start_0 on alice`.
    pub running: Vec<String>,
    /// The time when the coordinator plans again even if nothing happens, in seconds since the epoch.
    pub next_check: Option<i64>,
}

/// The state of a transition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TransitionState {
    /// There is no transition yet.
    #[default]
    Starting,
    /// There is nothing to do.
    Idle,
    /// Actions are running.
    Running,
    /// Something unexpected happened. The coordinator waits for the running actions and then plans again.
    Aborting,
    /// The daemon is stopping its resources.
    Stopping,
}

impl TransitionState {
    /// The state as a word.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Starting => "starting",
            Self::Idle => "idle",
            Self::Running => "running",
            Self::Aborting => "aborting",
            Self::Stopping => "stopping",
        }
    }
}
