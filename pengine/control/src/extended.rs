//! Requests that [`Request`] can't hold, because programs match all its variants.

use serde::{Deserialize, Serialize};

use crate::{AgentRequest, Change, CibChange, Lifetime, NodeChange, Request, ResourceChange};

/// Why a request is refused that not all nodes understand.
#[doc(hidden)]
pub const TOO_OLD: &str = "a node of the cluster runs an older version of pengined, which doesn't know this request";

/// A further request of a client. It is sent like a [`Request`]. A daemon that doesn't know it answers with
/// [`Refusal::Malformed`](crate::Refusal::Malformed).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "request", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ExtendedRequest {
    /// Drops the failures and the history of a resource, so that the cluster probes it again:
    /// [`Reply::Changed`](crate::Reply::Changed).
    Refresh {
        /// The id of the resource.
        resource: String,
        /// The node, which may be down. Without a node, all that are online.
        node: Option<String>,
    },
    /// Changes nothing, and says what the cluster would do after [`Self::Refresh`]: [`Reply::Plan`](crate::Reply::Plan).
    TryRefresh {
        /// The id of the resource.
        resource: String,
        /// The node, which may be down. Without a node, all that are online.
        node: Option<String>,
    },
    /// Restarts the instances of a resource on one node: [`Reply::Changed`](crate::Reply::Changed), or
    /// [`Reply::Plan`](crate::Reply::Plan) for a dry run.
    RestartOn {
        /// The id of the resource.
        resource: String,
        /// The node.
        node: String,
        /// Whether the daemon only shows what the restart would do.
        dry_run: bool,
    },
    /// The configurations that the node has saved, in the [details](crate::ReplyDetails) of a [`Reply::Cib`](crate::Reply::Cib)
    /// with the present one.
    Configurations,
    /// The inputs that the other online nodes have saved, in the [details](crate::ReplyDetails) of a
    /// [`Reply::Cib`](crate::Reply::Cib). A few from before and after the span of time come with them.
    InputsOfOthers {
        /// The start of the span, in seconds since the epoch.
        since: Option<i64>,
        /// Its end.
        until: Option<i64>,
    },
    /// What the nodes have found out about the latest failures, in the [details](crate::ReplyDetails) of a
    /// [`Reply::Cib`](crate::Reply::Cib).
    Evidence,
    /// Records a failure of a resource, so that the cluster recovers it: [`Reply::Changed`](crate::Reply::Changed).
    FailResource {
        /// The id of a primitive.
        resource: String,
        /// The node where it has failed. Without a node, the one that receives the request.
        node: Option<String>,
    },
    /// Sets or removes all existing attributes of a node whose names match: [`AgentAnswer::Done`](crate::AgentAnswer::Done).
    SetMatchingAttributes {
        /// A regular expression.
        pattern: String,
        /// The new value. Without a value, the attributes are removed.
        value: Option<String>,
        /// The node. Without a node, the one that receives the request.
        node: Option<String>,
        /// The lifetime of the attributes.
        lifetime: Lifetime,
    },
    /// Makes all values of attributes visible that wait for their delay: [`AgentAnswer::Done`](crate::AgentAnswer::Done).
    ReleaseAttributes,
    /// Waits until all nodes have the updates of attributes that this node has accepted:
    /// [`AgentAnswer::Nodes`](crate::AgentAnswer::Nodes).
    AwaitCluster,
    /// Fences or unfences a node at once, and waits for the result: [`Reply::Changed`](crate::Reply::Changed).
    Fence {
        /// The name of the node.
        node: String,
        /// What the devices do.
        action: FenceAction,
        /// An equal success at or after this time is enough, in seconds since the epoch.
        #[serde(default)]
        enough_since: Option<i64>,
        /// The timeout of each device that has none of its own, in seconds. Without one, `fencing-timeout`.
        #[serde(default)]
        timeout_s: Option<u32>,
        /// How long to wait first, in seconds. A negative value also leaves out the delays of the devices.
        #[serde(default)]
        delay_s: i32,
        /// The name of the program that asks, for the history of fencing.
        client: String,
    },
    /// Drops the fencing that has ended from the history: [`Reply::Changed`](crate::Reply::Changed).
    ClearFencingHistory {
        /// The target. Without one, all nodes.
        node: Option<String>,
    },
    /// Where the node has its agents and its saved inputs, in the [details](crate::ReplyDetails) of an
    /// [`AgentAnswer::Done`](crate::AgentAnswer::Done).
    Directories,
}

/// What a fence device does to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FenceAction {
    /// Switches it off, or cuts it off.
    Off,
    /// Switches it off and on again.
    Reboot,
    /// Switches it on, or unfences it.
    On,
}

impl ExtendedRequest {
    /// The request that needs the same rights.
    #[must_use]
    pub fn with_same_rights(&self) -> Request {
        let change = |change| Request::Change { change, dry_run: false };
        match self.clone() {
            Self::Refresh { resource, node } => change(Change::Resource { resource, change: ResourceChange::Cleanup { node } }),
            Self::TryRefresh { resource, node } => {
                Request::Change { change: Change::Resource { resource, change: ResourceChange::Cleanup { node } }, dry_run: true }
            }
            Self::RestartOn { resource, dry_run, .. } => {
                Request::Change { change: Change::Resource { resource, change: ResourceChange::Restart }, dry_run }
            }
            Self::Directories => Request::Status,
            // This needs the right to read everything.
            Self::Configurations | Self::InputsOfOthers { .. } | Self::Evidence => {
                Request::Preview { change: Change::Cib(CibChange::Patch { xml: "<patch/>".to_owned(), base: None }) }
            }
            Self::FailResource { resource, node } => Request::Agent(AgentRequest::ClearFailCount { resource, node }),
            Self::SetMatchingAttributes { pattern, value, node, lifetime } => Request::Agent(AgentRequest::SetAttribute {
                name: pattern,
                value,
                node,
                lifetime,
                private: false,
                dampening: None,
            }),
            Self::Fence { node, .. } => change(Change::Node { node, change: NodeChange::Fence }),
            Self::AwaitCluster => Request::Agent(AgentRequest::Nodes),
            // This needs the right to change everything.
            Self::ReleaseAttributes | Self::ClearFencingHistory { .. } => {
                Request::Agent(AgentRequest::ClearFailCount { resource: String::new(), node: None })
            }
        }
    }
}
