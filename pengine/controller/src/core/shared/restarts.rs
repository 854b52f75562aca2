//! What the cluster remembers about a node whose daemon has crashed (NODE-50).

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Deadline;
use crate::core::StateChange;

/// How many of a node's reports have gone into its state.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportCount {
    /// Daemons that hand a memo on number their reports in one series. This is the run of the first one.
    pub series: String,
    /// The number of the last report.
    pub handled: u64,
}

/// The crashes of one node's daemon.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaemonRestart {
    /// When the recent ones were, in seconds since the epoch.
    pub(crate) crashes: Vec<i64>,
    pub(crate) stage: RestartStage,
    /// The changes that wait for the node's return.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) postponed: Vec<StateChange>,
}

/// How far the recovery from the last crash has come.
///
/// Nodes of 0.1.3 can't read a stage without `kept`, and their memos and saved controllers have it. We only carry it along.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RestartStage {
    /// The cluster waits for the next daemon.
    Awaited {
        until: Deadline,
        /// A coordinator of 0.1.3 probes the node if its daemon returns in this boot. So it is cleared for a daemon that continues.
        boot: Option<String>,
        kept: Value,
    },
    /// Only a coordinator of 0.1.3 gets here. For us it is the same as `Over`.
    Probing {
        kept: Value,
    },
    Over,
}

impl RestartStage {
    pub(crate) fn awaited(until: Deadline) -> Self {
        Self::Awaited { until, boot: None, kept: json!({ "attributes": {}, "failures": {}, "restarts": [] }) }
    }
}

impl DaemonRestart {
    pub(super) fn deadline_mut(&mut self) -> Option<&mut Deadline> {
        match &mut self.stage {
            RestartStage::Awaited { until, .. } => Some(until),
            RestartStage::Probing { .. } | RestartStage::Over => None,
        }
    }
}
