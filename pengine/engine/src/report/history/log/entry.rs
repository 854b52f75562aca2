//! One line of the action log.

use crate::analysis::record::{Entry, EntryResult};
use crate::model::PrintedKey;

/// Something that has happened in a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LogEntry {
    /// When it began, in seconds since the epoch.
    pub time: i64,
    /// Where it happened, or to which node.
    pub node: String,
    /// What happened.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub event: LogEvent,
}

/// The kinds of entries.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(tag = "event", rename_all = "snake_case"))]
pub enum LogEvent {
    /// The node has begun a transition as the coordinator.
    Planned {
        /// The id of the transition.
        transition: String,
    },
    /// It begins no more actions of a transition.
    Ended {
        /// The id of the transition.
        transition: String,
    },
    /// An agent was called.
    Operation(LoggedOperation),
    /// The node was to be fenced or unfenced.
    Fencing(LoggedFencing),
    /// The node has come or gone.
    Membership {
        /// Which of these.
        change: Passage,
        /// The coordinator that says so. In a split cluster, each side loses the other.
        coordinator: String,
    },
}

/// How a node has come or gone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum Passage {
    /// Its daemon has joined, or the connection to it was opened.
    Joined,
    /// It has shut down gracefully, or the connection to it was closed.
    Left,
    /// It has gone without a word.
    Lost,
}

/// How an action has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum Ending {
    /// It has not ended yet.
    #[default]
    Running,
    /// The node was lost before it reported a result.
    Unknown,
    /// It has succeeded. A probe does so whatever it finds.
    Done,
    /// It has failed.
    Failed,
    /// It took too long, and was ended.
    TimedOut,
    /// Its result was no longer needed.
    Cancelled,
}

/// A call of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct LoggedOperation {
    /// The primitive, as the history in the CIB names it.
    pub resource: String,
    /// The operation, such as `start`.
    pub operation: String,
    /// The interval of a recurring monitor. Only those of its results are logged that differ from the one before.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub interval_ms: Option<u32>,
    /// What a notification tells of, such as `pre-start`.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub notification: Option<String>,
    /// The id of the transition that has asked for it.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub transition: Option<String>,
    /// How it has ended.
    pub result: Ending,
    /// The exit status of the agent.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub exit_status: Option<i64>,
    /// Why it has failed.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub reason: Option<String>,
    /// How long the agent ran.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub took_ms: Option<u64>,
    /// The node that has called the agent has logged this. The coordinator may have given up waiting for it.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "std::ops::Not::not"))]
    pub first_hand: bool,
}

/// An attempt to fence or unfence a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct LoggedFencing {
    /// Tells it from other attempts.
    pub id: String,
    /// `reboot`, `off` or `on`.
    pub action: String,
    /// The node that has used the device.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub caller: Option<String>,
    /// How it has ended.
    pub result: Ending,
    /// Why it has failed.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub reason: Option<String>,
    /// How long it took, with its delays.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub took_ms: Option<u64>,
    /// No device has done it: a person has confirmed that the node is off.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "std::ops::Not::not"))]
    pub confirmed: bool,
    /// The program that has asked for it and its node, unless that was the scheduler.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub requester: Option<(String, String)>,
}

/// The execution status of an operation that has timed out (HIST-6).
const TIMED_OUT: i64 = 2;

impl LogEntry {
    /// The id of a transition. `run` identifies the coordinator's process.
    #[must_use]
    pub fn transition_id(run: &str, number: u32) -> String {
        format!("{number}:{run}")
    }

    /// The operation, if it is about one.
    #[must_use]
    pub fn operation(&self) -> Option<&LoggedOperation> {
        if let LogEvent::Operation(operation) = &self.event { Some(operation) } else { None }
    }

    /// When it ended, as far as that is known.
    #[must_use]
    pub fn end(&self) -> i64 {
        let took_ms = match &self.event {
            LogEvent::Operation(LoggedOperation { took_ms, .. }) | LogEvent::Fencing(LoggedFencing { took_ms, .. }) => *took_ms,
            _ => None,
        };
        self.time.saturating_add_unsigned(took_ms.unwrap_or(0) / 1000)
    }

    /// The resource, the node, the operation and the time, if it is a failed operation.
    #[must_use]
    pub fn failure(&self) -> Option<(&str, &str, &str, i64)> {
        let failed = self.operation().filter(|call| matches!(call.result, Ending::Failed | Ending::TimedOut))?;
        Some((&failed.resource, &self.node, &failed.operation, self.end()))
    }

    /// Replaces each text that an agent has written.
    pub fn map_reason(&mut self, change: impl FnOnce(&str) -> String) {
        if let LogEvent::Operation(LoggedOperation { reason, .. }) | LogEvent::Fencing(LoggedFencing { reason, .. }) =
            &mut self.event
        {
            *reason = reason.as_deref().map(change);
        }
    }
}

impl LoggedOperation {
    /// The beginning of the operation with this key. `None` for monitors that recur and for notifications, whose keys don't tell them
    /// apart.
    #[must_use]
    pub fn beginning(key: &str, transition: String) -> Option<Self> {
        let key = PrintedKey::parse(key).filter(|key| key.interval == 0 && key.task != "notify")?;
        Some(Self {
            resource: key.resource.to_owned(),
            operation: key.task.to_owned(),
            transition: Some(transition),
            ..Self::default()
        })
    }

    /// What an entry in a CIB says.
    pub(in crate::report::history) fn of_record(entry: Entry<'_>) -> Self {
        let result = match entry.result() {
            Some(EntryResult::AsExpected | EntryResult::Found) => Ending::Done,
            Some(EntryResult::Failed) if entry.execution() == TIMED_OUT => Ending::TimedOut,
            Some(EntryResult::Failed) => Ending::Failed,
            Some(EntryResult::Pending) | None => Ending::Running,
        };
        Self {
            operation: entry.operation().to_owned(),
            result,
            exit_status: entry.has_exit_status().then(|| entry.exit_status()),
            reason: entry.reason().map(str::to_owned),
            took_ms: entry.took_ms().filter(|_| result != Ending::Running),
            ..Self::default()
        }
    }
}
