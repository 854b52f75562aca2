//! What the core needs to know at its start.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// Settings of the core.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// This node's name.
    pub node: String,
    /// This node's id.
    pub node_id: String,
    /// How many agents a node may run at once for a transition; 0 is no limit.
    pub node_limit: usize,
    /// A text that identifies this run of this daemon. It marks the results of its transitions.
    pub run_id: String,
    /// There may be other nodes. They get some time to come online before their state counts as unknown.
    pub has_cluster: bool,
}

/// What a new coordinator takes over.
#[derive(Debug, Default)]
pub struct ResumeState {
    /// The number of the new term.
    pub term: u64,
    /// How many transitions this run of the daemon has started.
    pub transitions: u32,
    /// Since when there has been no quorum, in milliseconds, if there has been none since the daemon was started.
    pub without_quorum_since: Option<u64>,
    /// Commands whose results have not arrived.
    pub open_commands: Vec<super::Command>,
    /// After how many milliseconds the watchdogs of online nodes reset them, by node name.
    pub watchdogs: BTreeMap<String, u64>,
}
