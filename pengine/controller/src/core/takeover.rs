//! What a new coordinator learns from the nodes, beyond a [`ResumeState`](super::ResumeState).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{CorosyncState, SbdTimes, SharedState};

/// What a new coordinator takes over.
#[derive(Debug, Default)]
pub struct Takeover {
    pub shared: SharedState,
    /// What the online nodes have said about themselves, by name.
    pub nodes: BTreeMap<String, NodeDetails>,
    /// None if there is no corosync.
    pub corosync: Option<CorosyncState>,
    /// Some nodes were built without remote nodes.
    pub lacks_remotes: bool,
    /// Since when none of the nodes has been in contact with any other node, in milliseconds. None if that is unknown.
    pub last_contact_ms: Option<u64>,
    pub continuity: Continuity,
}

/// What a coordinator knows about the time before the present membership.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Continuity {
    /// It has given all commands itself.
    #[default]
    Unbroken,
    /// More than half of all nodes come straight from this term, so no other term has had a majority since.
    /// `was_at_rest` if its coordinator is among them, and had no operation under way.
    After { term: u64, was_at_rest: bool },
    /// Another partition may have had a majority meanwhile.
    Broken,
}

/// What a node says about itself when a term begins.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeDetails {
    /// How many actions it can run at once; 0 is no limit.
    pub action_limit: usize,
    /// The state in which it wants to join, until the configuration has that.
    pub start_state: Option<StartState>,
    /// Why it could not save the last configuration.
    pub disk_error: Option<String>,
    /// The timeouts of its sbd, if that has disks and they could be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sbd_times: Option<SbdTimes>,
    /// Its daemon has looked for an sbd with disks, and found none.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub lacks_sbd: bool,
    /// Its daemon knows the settings for replicas, cordons, preemption and admission.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_placer: bool,
}

/// The state in which a node joins (NODE-38).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum StartState {
    Standby,
    Online,
}
