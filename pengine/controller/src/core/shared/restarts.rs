//! What the cluster remembers about a node whose daemon has crashed (NODE-50).

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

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
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RestartStage {
    /// The cluster waits for the next daemon.
    Awaited {
        until: Deadline,
        /// The boot of the machine at the crash. It is cleared if `kept` must not be restored, as for a daemon that continues.
        boot: Option<String>,
        /// Empty unless the cluster has older nodes.
        kept: KeptState,
    },
    /// Only with older nodes: the next daemon has joined, and the cluster finds out what runs on its node.
    Probing {
        kept: KeptState,
    },
    Over,
}

/// What a cluster with older nodes knew about the node, and probes can't find out again.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptState {
    /// The transient attributes, until the node has them again.
    pub(crate) attributes: BTreeMap<String, String>,
    /// The names of the private ones among them.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) private: BTreeSet<String>,
    /// The attributes whose changes are delayed.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) delayed: BTreeMap<String, DelayedAttribute>,
    /// The last failures, by the names of their histories.
    pub(crate) failures: BTreeMap<String, KeptFailure>,
    /// The primitives that have to restart there.
    pub(crate) restarts: BTreeSet<String>,
    /// The remote nodes that it was connected to. Only its memo has them, for the case that no other daemon remembers them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) remotes: BTreeMap<String, KeptRemote>,
}

/// The attributes of a remote node. They last as long as its daemon runs (REMOTE-32).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptRemote {
    /// The run of its daemon.
    pub(crate) run: String,
    pub(crate) state: KeptState,
}

/// An attribute whose changes are delayed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DelayedAttribute {
    pub(crate) delay_ms: u64,
    /// The node's newest value, which may still wait. None is a removal.
    pub(crate) newest: Option<String>,
}

/// The last failure of an instance.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptFailure {
    /// The attributes of its entry in the history.
    pub(crate) entry: BTreeMap<String, String>,
    /// No result came after it, so the instance is still failed or blocked.
    pub(crate) is_newest: bool,
}

impl DaemonRestart {
    pub(super) fn deadline_mut(&mut self) -> Option<&mut Deadline> {
        match &mut self.stage {
            RestartStage::Awaited { until, .. } => Some(until),
            RestartStage::Probing { .. } | RestartStage::Over => None,
        }
    }
}
