//! Events that the daemon reports while they happen.

use serde::{Deserialize, Serialize};

use crate::Version;

/// An event with its time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The time in seconds since the epoch.
    pub at: i64,
    /// The event itself.
    #[serde(flatten)]
    pub what: Happening,
}

/// The kinds of events.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "kebab-case")]
pub enum Happening {
    /// The coordinator has planned a transition.
    Planned {
        /// The number of the transition.
        number: u32,
        /// The number of its actions.
        actions: usize,
        /// The reason for a new plan.
        cause: String,
    },
    /// A transition ended.
    Ended {
        /// The number of the transition.
        number: u32,
        /// Whether all of its actions were done.
        complete: bool,
    },
    /// An action began.
    Began {
        /// The key of the action, for example `web_start_0`.
        key: String,
        /// The node of the action.
        node: String,
    },
    /// An action ended as expected.
    Succeeded {
        /// The key of the action, for example `web_start_0`.
        key: String,
        /// The node of the action.
        node: String,
        /// The duration in milliseconds.
        took_ms: u64,
    },
    /// An action ended with an unexpected result.
    Failed {
        /// The key of the action, for example `web_start_0`.
        key: String,
        /// The node of the action.
        node: String,
        /// The agent's exit status.
        exit_status: i32,
        /// The agent's message.
        reason: String,
    },
    /// The configuration changed.
    Configured {
        /// The version after the change.
        version: Version,
        /// A description of the change.
        what: String,
    },
    /// Something that an administrator should know.
    Warning {
        /// The warning.
        text: String,
    },
    /// A new term began with this coordinator.
    Elected {
        /// The name of the coordinator.
        node: String,
    },
    /// The daemon began to stop.
    Stopping {
        /// Whether resources keep running without the daemon.
        leave_running: bool,
    },
}
