//! What the cluster remembers about a node whose daemon has crashed (NODE-50).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Deadline;

/// The crashes of one node's daemon.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaemonRestart {
    /// When the recent ones were, in seconds since the epoch.
    pub(crate) crashes: Vec<i64>,
    pub(crate) stage: RestartStage,
}

/// How far the recovery from the last crash has come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RestartStage {
    /// The cluster waits for the next daemon.
    Awaited {
        until: Deadline,
        /// The boot of the machine that the attributes belong to.
        boot: Option<String>,
        /// The transient attributes that the node had.
        attributes: BTreeMap<String, String>,
    },
    /// The next daemon has joined, and the cluster finds out what runs on its node.
    Probing,
    Over,
}

impl DaemonRestart {
    pub(super) fn deadline_mut(&mut self) -> Option<&mut Deadline> {
        match &mut self.stage {
            RestartStage::Awaited { until, .. } => Some(until),
            RestartStage::Probing | RestartStage::Over => None,
        }
    }
}
