//! Commands for workers, and their reports.

use pengine::record::ParameterDigest;
use serde::{Deserialize, Serialize};

use super::fencing::WATCHDOG_AGENT;
use super::{AgentCall, CallId, CallResult, Operation};

/// A command for a node to call an agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Command {
    /// Its number. A node never gets the same number twice, but partitions may give it to different nodes.
    pub id: CallId,
    /// The name of the node.
    pub node: String,
    /// What to do.
    pub work: Work,
}

/// What to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Run an operation of a resource. The worker repeats a recurring one by itself.
    Operation(Box<Operation>),
    /// Do a step of fencing.
    Fencing {
        /// The call of the device's agent.
        call: Box<AgentCall>,
        /// If the call succeeds, the node is fenced.
        is_enough: bool,
    },
}

/// A node has given a command more time than the coordinator has, because its agent advises that (EXEC-14a).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Extension {
    /// The number of the command.
    pub command: CallId,
    /// How long its agent may take, in milliseconds.
    pub timeout_ms: u32,
}

/// The result of an agent call, as the worker reports it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorkerReport {
    /// The name of the node.
    pub node: String,
    /// The number of the report, counted by the node.
    pub number: u64,
    /// What led to the report.
    pub source: ReportSource,
    /// The result of the call.
    pub result: CallResult,
    /// Digests of the parameters that were used.
    pub digests: Digests,
}

/// Digests of parameters that the agent marks in its meta-data.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Digests {
    /// Of the parameters whose change needs a restart. None if the agent can't reload parameters.
    pub restart: Option<ParameterDigest>,
    /// Of the parameters that aren't secret, with the names of the secret ones. None if there are no secret ones.
    pub secure: Option<ParameterDigest>,
}

/// What led to a report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReportSource {
    /// A command has ended.
    #[serde(rename = "Order")]
    Command(Command),
    /// A recurring operation has another result than before.
    #[serde(rename = "Repetition")]
    Recurring {
        /// The operation.
        operation: Box<Operation>,
        /// This is its first result, after a start delay.
        is_first: bool,
    },
}

impl ReportSource {
    /// The operation, unless it is about fencing.
    #[must_use]
    pub fn operation(&self) -> Option<&Operation> {
        match self {
            Self::Command(Command { work: Work::Operation(operation), .. }) | Self::Recurring { operation, .. } => {
                Some(operation)
            }
            Self::Command(Command { work: Work::Fencing { .. }, .. }) => None,
        }
    }
}

impl Command {
    /// The number and the node, which together identify the command.
    #[must_use]
    pub fn identity(&self) -> (CallId, String) {
        (self.id, self.node.clone())
    }

    /// The operation, unless it is about fencing.
    #[must_use]
    pub fn operation(&self) -> Option<&Operation> {
        match &self.work {
            Work::Operation(operation) => Some(operation),
            Work::Fencing { .. } => None,
        }
    }

    /// The node where the agent runs. For a remote node that is not [`Self::node`], which is its host.
    #[must_use]
    pub fn place(&self) -> &str {
        self.operation().map_or(&self.node, |operation| &operation.node)
    }

    /// The node that it is to fence.
    pub(crate) fn target(&self) -> Option<&str> {
        let Work::Fencing { call, .. } = &self.work else { return None };
        call.parameters.get(AgentCall::TARGET).map(String::as_str)
    }

    /// How long the worker may take, in milliseconds.
    #[must_use]
    pub fn timeout_ms(&self) -> u64 {
        match &self.work {
            Work::Operation(operation) => u64::from(operation.timeout_ms).saturating_add(operation.start_delay_ms()),
            Work::Fencing { call, .. } => u64::from(call.timeout_ms),
        }
    }

    /// Whether it tells a node to let its watchdog reset it.
    #[must_use]
    pub fn requests_reset(&self) -> bool {
        matches!(&self.work, Work::Fencing { call, .. } if call.agent.name == WATCHDOG_AGENT)
    }

    /// Whether it only asks a device whether a node is still unfenced.
    pub(crate) fn is_inquiry(&self) -> bool {
        matches!(&self.work, Work::Fencing { call, .. } if call.parameters.contains_key(AgentCall::INQUIRY))
    }

    /// The name in reports: `web_start_0`, or `off of alice`.
    #[must_use]
    pub fn key(&self) -> String {
        match &self.work {
            Work::Operation(operation) => operation.key(),
            Work::Fencing { call, .. } => format!("{} of {}", call.action, self.target().unwrap_or(&call.resource)),
        }
    }
}
