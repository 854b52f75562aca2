//! What corosync says beside members and quorum, and the time limits that follow from it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::fencing::WatchdogObstacle;
use pengine::votes::Counting;
use serde::{Deserialize, Serialize};

/// How long a daemon sends nothing at most, in milliseconds.
pub const HEARTBEAT_MS: u64 = 10_000;

/// The same with a long token.
const SHORT_HEARTBEAT_MS: u64 = 3_000;

/// What corosync says beside the daemons that are online, and quorum.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorosyncState {
    /// The ids of the nodes that it counts, with or without a daemon.
    pub members: BTreeSet<String>,
    /// The effective `token`, in milliseconds.
    pub token_ms: u64,
    /// The effective `consensus`, in milliseconds.
    pub consensus_ms: u64,
    /// The `sync_timeout` of the quorum device in milliseconds, if there is one.
    pub device_sync_ms: Option<u64>,
    /// No two partitions can have quorum at once.
    pub has_exclusive_quorum: bool,
    pub cluster_name: Option<String>,
    /// How it counts votes on this node.
    #[serde(default)]
    pub counting: Option<Counting>,
    /// The IP addresses of all its links, each with the name of its node.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub addresses: BTreeMap<String, String>,
}

/// Corosync's own defaults, for a node that was told nothing.
impl Default for CorosyncState {
    fn default() -> Self {
        Self {
            members: BTreeSet::new(),
            token_ms: 3_000,
            consensus_ms: 3_600,
            device_sync_ms: None,
            has_exclusive_quorum: false,
            cluster_name: None,
            counting: None,
            addresses: BTreeMap::new(),
        }
    }
}

impl CorosyncState {
    /// Why its way of counting votes makes a watchdog with this timeout useless (STON-12).
    #[must_use]
    pub fn watchdog_obstacle(&self, watchdog_ms: u64) -> Option<WatchdogObstacle> {
        if !self.has_exclusive_quorum {
            return Some(WatchdogObstacle::SharedQuorum);
        }
        WatchdogObstacle::of_quorum_device(watchdog_ms, self.device_sync_ms?)
    }

    /// How long corosync delivers nothing after a node has failed, in milliseconds (NODE-43, NODE-44).
    pub fn pause_ms(&self) -> u64 {
        self.token_ms + self.consensus_ms + self.device_sync_ms.unwrap_or(0)
    }

    /// How long a daemon sends nothing, in milliseconds. An idle ring holds its token for up to a fifth of `token`, and that
    /// time shortens the pause that corosync tolerates. A message ends the hold, so a long token needs more messages.
    pub fn heartbeat_ms(&self) -> u64 {
        if self.token_ms / 5 > SHORT_HEARTBEAT_MS { SHORT_HEARTBEAT_MS } else { HEARTBEAT_MS }
    }

    /// How long a node counts as connected after it sent a message that all have received, in milliseconds. The next message
    /// may meet a pause, and then has to wait for a new term.
    pub fn connected_ms(&self) -> u64 {
        2 * HEARTBEAT_MS + self.pause_ms()
    }

    /// How long the others wait for a node that sends nothing, in milliseconds.
    pub fn response_limit_ms(&self) -> u64 {
        self.connected_ms().max(3 * HEARTBEAT_MS)
    }
}
