//! What a host learns from the channel to a remote daemon.
//!
//! A [`CallResult`] is a released type without room for more, so these values travel to the coordinator in its output.

use serde::{Deserialize, Serialize};

use crate::core::{CallEnd, CallResult, ProcessExit, StartState};

/// The output of a connection's monitor that has failed because of [`ChannelEnd::Superseded`].
const SUPERSEDED: &str = "superseded";

/// What a remote daemon has said about itself when it was connected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Greeting {
    /// A text that changes with each start of the daemon (REMOTE-32).
    pub run: String,
    /// The state in which its node wants to join (REMOTE-44).
    pub start_state: Option<StartState>,
    /// It is `pengine-remoted`.
    pub is_ours: bool,
    /// Whether it has found an sbd with disks on its machine (STON-52). None if it doesn't tell, as `pacemaker-remoted`.
    pub runs_sbd: Option<bool>,
}

/// Something that happens on a channel without a call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChannelEvent {
    /// The channel is closed, although no stop has asked for that.
    Ended(ChannelEnd),
    /// A process of a resource has exited on the remote node (EXEC-32).
    ProcessExited(ProcessExit),
}

/// Why a channel is closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChannelEnd {
    /// It broke, for this reason.
    Broken(String),
    /// Another host has connected to the remote daemon (REMOTE-29).
    Superseded,
}

impl Greeting {
    /// The result of the operation that has opened the channel.
    #[must_use]
    pub fn result(&self) -> CallResult {
        // Texts can always be written as JSON.
        let output = serde_json::to_string(self).unwrap_or_default();
        CallResult { end: CallEnd::Exited, exit_status: 0, reason: String::new(), output, exec_ms: 0, queue_ms: 0 }
    }

    /// None if the result comes from an embedder or a rehearsal, which have no channel.
    pub(super) fn in_result(result: &CallResult) -> Option<Self> {
        serde_json::from_str(&result.output).ok()
    }
}

impl ChannelEnd {
    /// The result of the connection's monitor (REMOTE-26).
    #[must_use]
    pub fn result(&self) -> CallResult {
        let (reason, output) = match self {
            Self::Broken(reason) => (reason.as_str(), ""),
            Self::Superseded => ("another machine has connected to the remote daemon", SUPERSEDED),
        };
        let (reason, output) = (reason.to_owned(), output.to_owned());
        CallResult { end: CallEnd::Error, exit_status: 1, reason, output, exec_ms: 0, queue_ms: 0 }
    }

    pub(super) fn is_superseded(result: &CallResult) -> bool {
        result.output == SUPERSEDED
    }
}
