//! Settings of a scheduler run.

use crate::base::limits::Limits;

/// What a scheduler run gets besides the CIB.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct Settings {
    /// The effective time in seconds since the epoch. Rules, timeouts and locks depend on it.
    pub now: i64,
    /// The membership of nodes, if it isn't kept in the CIB. It replaces the attributes of their `node_state`.
    pub membership: Vec<NodeMembership>,
    /// The CIB is sanitized: digests without private parameters are compared, too (SIM-13).
    pub sanitized: bool,
    /// Keep scores for the output (`--show-scores`).
    pub keep_scores: bool,
    /// Keep utilization for the output (`--show-utilization`).
    pub keep_utilization: bool,
    /// Keep the contributions that each score consists of, for explanations.
    pub keep_causes: bool,
    /// The number of the transition, starting from 1.
    pub transition_id: u32,
    /// Limits on what the CIB may ask for.
    pub limits: Limits,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            now: 0,
            membership: Vec::new(),
            sanitized: false,
            keep_scores: false,
            keep_utilization: false,
            keep_causes: false,
            transition_id: 1,
            limits: Limits::default(),
        }
    }
}

/// The membership of one node. It replaces the attributes of the node's `node_state` element.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct NodeMembership {
    /// The node's name.
    pub node: String,
    /// `in_ccm`: the node is a member of the communication layer.
    pub member: bool,
    /// `crmd`: the node's controller is running.
    pub controller: bool,
    /// `join`: `member`, `pending`, `down` or `banned`. Any other word gets the node fenced, so prefer [`NodeMembership::new`].
    pub join: String,
    /// `expected`: `member` or `down`.
    pub expected: String,
}

/// What is known about a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum NodeState {
    /// It is a member of the cluster.
    Online,
    /// It went offline unexpectedly, so it may still run its resources.
    Lost,
    /// It has shut down cleanly, or was fenced.
    Off,
}

impl NodeMembership {
    /// The membership of a node in this state.
    #[must_use]
    pub fn new(node: impl Into<String>, state: NodeState) -> Self {
        let word = |is_member: bool| if is_member { "member" } else { "down" }.to_owned();
        let is_online = state == NodeState::Online;
        Self {
            node: node.into(),
            member: is_online,
            controller: is_online,
            join: word(is_online),
            expected: word(state != NodeState::Off),
        }
    }
}
