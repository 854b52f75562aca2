//! What a chain of causes consists of, as values. The module `report` turns them into sentences.

use crate::analysis::reason::ReasonNote;
use crate::cib::Score;
use crate::model::Role;

use super::super::super::ContributionNote;
use super::super::{Bond, Dependency, FailureNote, LocationNote, MainCause, NodeObstacle, SettingNote};

/// The way from a resource or a node to one fact of the input.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Chain {
    /// The fact.
    pub fact: Fact,
    /// The settings that say what follows from the fact.
    pub rules: Vec<Rule>,
    /// The way from the explained resource to the one that the fact is about.
    pub path: Vec<Dependency>,
}

impl Chain {
    /// Whether it only repeats the condition of a node.
    pub(crate) fn is_plain_state(&self) -> bool {
        use NodeEvent::{Joining, Maintenance, Offline, ShuttingDown};
        self.path.is_empty() && matches!(self.fact, Fact::Node { event: Offline | Joining | ShuttingDown | Maintenance, .. })
    }

    /// Whether it may be the reason why something else than the plan doesn't happen.
    #[cfg(feature = "check")]
    pub(crate) fn is_obstacle(&self) -> bool {
        !matches!(self.fact, Fact::Unmonitored { .. } | Fact::NotRunning { .. } | Fact::NoRecord { .. } | Fact::NoPrimary { .. })
    }

    /// The ids of the constraints that its fact names.
    pub(crate) fn constraints(&self) -> Vec<&str> {
        match &self.fact {
            Fact::Location { by, rather, .. } => {
                [by].into_iter().chain(rather.iter().map(|(_, by)| by)).map(|by| by.id.as_str()).collect()
            }
            Fact::Colocation {
                by:
                    Bond::Colocation { id, .. }
                    | Bond::Set { id, .. }
                    | Bond::Preferred { id }
                    | Bond::Apart { id }
                    | Bond::Followed { id },
                ..
            } => vec![id],
            _ => Vec::new(),
        }
    }

    /// Whether it is only good to know, and explains no change and no stopped resource.
    #[must_use]
    pub fn is_remark(&self) -> bool {
        matches!(self.fact, Fact::Failure { is_over: true, .. } | Fact::Unmonitored { .. } | Fact::Stickiness { .. })
    }
}

impl From<Fact> for Chain {
    fn from(fact: Fact) -> Self {
        Self { fact, rules: Vec::new(), path: Vec::new() }
    }
}

/// A setting that turns a fact into an action.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Rule {
    /// The setting, with its value and where that comes from.
    pub setting: SettingNote,
    /// What it makes the cluster do.
    pub effect: Effect,
}

/// What a setting makes the cluster do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Effect {
    /// It does nothing.
    Ignore,
    /// It demotes the resource.
    Demote,
    /// It stops the resource, and starts it where it may run.
    Restart,
    /// It connects the remote node again.
    Reconnect,
    /// It restarts the container of the resource.
    RestartContainer,
    /// It keeps the resource off the node.
    Ban,
    /// It leaves the resource as it is.
    Block,
    /// It stops the resource.
    Stop,
    /// It stops the resource on all nodes but one.
    StopOthers,
    /// It puts the node into standby.
    Standby,
    /// It fences the node.
    Fence,
    /// It can't fence the node.
    NoFencing,
    /// It counts the health of nodes.
    CountHealth,
    /// It remembers the failure until somebody cleans it up.
    Remember,
}

/// Where the exit status of a failure forbids the resource, whatever the settings say.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum Reach {
    /// On the node of the failure.
    Node,
    /// On all nodes.
    Cluster,
}

/// What has happened to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum NodeEvent {
    /// It has left the membership without a shutdown.
    Lost,
    /// It is a member, but its cluster manager is gone.
    ManagerGone,
    /// The cluster has not seen it since it began.
    NeverSeen,
    /// It is offline, and resources are still active there.
    LeftWithResources,
    /// It has not joined in time.
    JoinTimedOut,
    /// The cluster has refused it, or doesn't understand its state.
    Refused,
    /// Somebody has asked for its fencing.
    FencingRequested,
    /// It is offline, and nothing runs there.
    Offline,
    /// It is joining.
    Joining,
    /// It shuts down.
    ShuttingDown,
    /// Somebody has put it into standby.
    Standby,
    /// Somebody has put it into maintenance.
    Maintenance,
}

/// Something in the input that a decision follows from.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Fact {
    /// An operation failed. `is_over` if the cluster has recovered, and only remembers it.
    #[non_exhaustive]
    Failure { resource: String, node: String, failure: FailureNote, count: Score, forbids: Option<Reach>, is_over: bool },
    /// The resource is active on several nodes. `is_assumed` if a failure has left that open on one of them.
    ActiveOnSeveral { resource: String, nodes: Vec<String>, is_assumed: bool },
    /// The history doesn't say which parameters the resource runs with.
    ParametersUnknown { resource: String },
    /// Somebody has asked `pengined` for a restart.
    RestartRequested { resource: String },
    /// The parameters are not those that the resource runs with.
    ParametersChanged { resource: String, is_reloaded: bool },
    /// The agent is not the one that the resource runs with.
    AgentChanged { resource: String },
    /// An operation has begun, and has no result yet.
    Unfinished { resource: String, node: String, operation: String },
    /// The cluster has no record of the resource on these nodes.
    NoRecord { resource: String, nodes: Vec<String> },
    /// The resource should run, and doesn't yet. `node` is that of an instance.
    NotRunning { resource: String, node: Option<String> },
    /// The actions of these resources wait for each other. `resource` is the first of them.
    OrderingLoop { resource: String, members: Vec<String> },
    /// A clone has more instances than `clone-max` allows.
    TooManyInstances { resource: String, most: u32 },
    /// No recurring monitor would notice a failure of the resource. In a promotable clone, that holds for one `role`.
    Unmonitored { resource: String, role: Option<Role> },
    /// The state of a node.
    Node { node: String, event: NodeEvent },
    /// The health attributes of a node, with their values. `watchers` seem to measure health, and are kept off the node, too.
    #[non_exhaustive]
    Health { node: String, attributes: Vec<(String, String)>, watchers: Vec<String> },
    /// A ticket is not granted, or in standby.
    Ticket { ticket: String, standby: bool },
    /// A location constraint counts against a node. `rather` has the node that it prefers, if it doesn't only avoid this one.
    #[non_exhaustive]
    Location { resource: String, node: String, by: LocationNote, for_promotion: bool, rather: Option<(String, LocationNote)> },
    /// No location constraint allows a node in an opt-in cluster.
    NotAllowed { resource: String, node: String },
    /// A colocation counts against a node, and the other resource stays where it is.
    Colocation { resource: String, node: String, with: String, by: Bond },
    /// A resource should keep apart from a clone that has an instance on each node. The instance that is placed last doesn't count.
    NoNodeApart { resource: String, with: String, spared: String, by: Bond },
    /// The promotion score of a node is missing, negative, or lower than that of `rival`.
    PromotionScore { resource: String, node: String, score: Option<Score>, rival: Option<(String, Score)> },
    /// A clone is promoted on more nodes than it may be. `found` are those where a probe has found it so.
    #[non_exhaustive]
    SeveralPrimaries { resource: String, nodes: Vec<String>, found: Vec<String> },
    /// A node has to be unfenced first. `has_changed` if the devices had other parameters at its last unfencing.
    #[non_exhaustive]
    Unfencing { node: String, devices: Vec<String>, has_changed: bool },
    /// No instance is promoted yet.
    NoPrimary { resource: String },
    /// The stickiness of so many primitives outweighs a constraint. It would not if each had less than `limit`.
    #[non_exhaustive]
    Stickiness { resource: String, node: String, members: usize, sum: Score, against: ContributionNote, limit: i64 },
    /// Something else keeps the resource off a node.
    Obstacle { resource: String, at: NodeObstacle },
    /// A setting, quorum or the scores decide.
    Decision { cause: MainCause },
    /// Nothing but the plan's own reason is known.
    Planned { action: String, reason: ReasonNote },
}

impl Fact {
    /// The node that it counts against.
    pub(crate) fn node(&self) -> Option<&str> {
        match self {
            Self::Failure { node, .. }
            | Self::Node { node, .. }
            | Self::Health { node, .. }
            | Self::Location { node, .. }
            | Self::NotAllowed { node, .. }
            | Self::Colocation { node, .. }
            | Self::Obstacle { at: NodeObstacle { node, .. }, .. } => Some(node),
            _ => None,
        }
    }

    /// The resource, node or ticket that it is about. Empty for the whole cluster.
    #[must_use]
    pub fn subject(&self) -> &str {
        match self {
            Self::Failure { resource, .. }
            | Self::ActiveOnSeveral { resource, .. }
            | Self::ParametersChanged { resource, .. }
            | Self::ParametersUnknown { resource }
            | Self::RestartRequested { resource }
            | Self::AgentChanged { resource }
            | Self::Unfinished { resource, .. }
            | Self::NoRecord { resource, .. }
            | Self::NotRunning { resource, .. }
            | Self::OrderingLoop { resource, .. }
            | Self::TooManyInstances { resource, .. }
            | Self::Unmonitored { resource, .. }
            | Self::Location { resource, .. }
            | Self::NotAllowed { resource, .. }
            | Self::Colocation { resource, .. }
            | Self::NoNodeApart { resource, .. }
            | Self::PromotionScore { resource, .. }
            | Self::NoPrimary { resource }
            | Self::SeveralPrimaries { resource, .. }
            | Self::Stickiness { resource, .. }
            | Self::Obstacle { resource, .. }
            | Self::Decision {
                cause:
                    MainCause::TargetRole { resource, .. }
                    | MainCause::NotManaged { resource, .. }
                    | MainCause::Held { resource, .. }
                    | MainCause::Blocked { resource, .. }
                    | MainCause::Removed { resource }
                    | MainCause::NotAllowed { resource },
            } => resource,
            Self::Decision { cause: MainCause::Scores { link } } => &link.resource,
            Self::Node { node, .. } | Self::Health { node, .. } | Self::Unfencing { node, .. } => node,
            Self::Ticket { ticket, .. } => ticket,
            Self::Decision { .. } | Self::Planned { .. } => "",
        }
    }
}
