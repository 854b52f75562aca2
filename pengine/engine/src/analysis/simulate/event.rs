//! The events of a simulation. The module `report` turns them into text.

use std::fmt;

use smol_str::SmolStr;

use crate::analysis::record::StateError;

/// One step of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// A requested change was made to the input.
    Modified(Modification),
    /// A transient attribute was set.
    Attribute {
        /// Its name.
        name: String,
        /// Its new value.
        value: String,
        /// The id of the node.
        node: String,
    },
    /// A pseudo-action was carried out.
    Pseudo {
        /// Its key.
        key: SmolStr,
        /// Its node.
        node: Option<SmolStr>,
    },
    /// An agent was called.
    Resource {
        /// The shown name of the resource.
        name: SmolStr,
        /// The operation.
        operation: SmolStr,
        /// Its interval in milliseconds.
        interval: u32,
        /// The node.
        node: SmolStr,
    },
    /// An action failed because the user asked for it.
    Pretended {
        /// The action's number.
        action: u32,
        /// The exit status that it failed with.
        status: i32,
    },
    /// A node was fenced.
    Fenced {
        /// The node.
        node: SmolStr,
        /// The fence action: `off`, `reboot` or `on`.
        action: SmolStr,
    },
    /// The cluster itself carried out an action.
    Cluster {
        /// The operation.
        operation: SmolStr,
        /// The resource, if it is about one.
        resource: Option<SmolStr>,
        /// The node.
        node: SmolStr,
    },
    /// A request could not be carried out.
    Complaint(Complaint),
}

/// A requested change to the input.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Modification {
    Quorum(String),
    Watchdog(String),
    NodeUp(String),
    NodeDown(String),
    NodeFail(String),
    Ticket(TicketChange, String),
    Operation(String),
}

/// A change of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum TicketChange {
    Grant,
    Revoke,
    Standby,
    Activate,
}

/// A request that could not be carried out. The simulation continues without it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Complaint {
    /// The specification of an operation to inject is malformed.
    Specification {
        /// The specification.
        text: String,
        /// How many of its three fields were found; -1 if it is empty.
        fields: i32,
    },
    /// There is no resource with that name; `None` if the specification has no name.
    UnknownResource(Option<String>),
    /// The specification of a failure has no exit status.
    FailSpecification(String),
    /// No history could be added for a resource.
    Refused(Refusal),
}

/// Why no history can be added for a resource (SIM-83).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Refusal {
    /// It has no agent.
    NoAgent {
        /// The resource.
        resource: String,
        /// The id of the node.
        node: String,
    },
    /// The class of its agent doesn't exist.
    InvalidClass {
        /// The resource.
        resource: String,
        /// The class.
        class: String,
    },
    /// Its agent needs a provider.
    NoProvider {
        /// The resource.
        resource: String,
    },
}

/// Why a simulation ended early.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SimulateError {
    /// The node doesn't exist. Only `--node-up` adds unknown nodes (SIM-68).
    #[error("node '{0}' is unknown: only --node-up can add a node")]
    UnknownNode(String),
    /// A node has several states, or one without id (SIM-67.4).
    #[error(transparent)]
    AmbiguousNodeState(StateError),
    /// The configuration sets the option in several places (SIM-62).
    #[error("the configuration sets 'have-watchdog' more than once: leave only one of them")]
    AmbiguousWatchdog,
    /// An operation can't be injected for this resource (SIM-77).
    #[error("{0}")]
    Refused(Refusal),
    /// A resource that should fail doesn't run.
    #[error("'{resource}' doesn't run{}, so it can't fail", .node.as_ref().map(|node| format!(" on {node}")).unwrap_or_default())]
    NotRunning {
        /// The resource.
        resource: String,
        /// The node that was named.
        node: Option<String>,
    },
    /// A group that should fail has several members.
    #[error("'{resource}' has several resources; choose the one that fails: {}", .members.join(", "))]
    SeveralPrimitives {
        /// The group, or the clone around it.
        resource: String,
        /// Its primitives.
        members: Vec<String>,
    },
    /// The configuration is past a limit.
    #[error(transparent)]
    PastLimit(#[from] crate::base::limits::Excess),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NoAgent { resource, node } => {
                let advice = "supply class and type to continue";
                write!(f, "Resource {resource} not found in the status section of {node} ({advice})")
            }
            Refusal::InvalidClass { resource, class } => write!(f, "Invalid class for {resource}: {class}"),
            Refusal::NoProvider { resource } => write!(f, "Please specify the provider for resource {resource}"),
        }
    }
}

impl From<StateError> for SimulateError {
    fn from(error: StateError) -> Self {
        match error {
            StateError::UnknownNode(node) => Self::UnknownNode(node),
            StateError::Ambiguous(_) => Self::AmbiguousNodeState(error),
        }
    }
}
