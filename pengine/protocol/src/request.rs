//! Requests and replies.

use serde::{Deserialize, Serialize};

use crate::{Change, ClusterStatus, Health, Lifetime, Version};

/// A request of a client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "request", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Request {
    /// The state of the cluster: [`Reply::Status`].
    Status,
    /// What needs attention: [`Reply::Health`].
    Health,
    /// The CIB: [`Reply::Cib`].
    Cib {
        /// Only this section, for example `configuration`, `status`, `nodes` or `resources`.
        section: Option<String>,
    },
    /// Makes a change: [`Reply::Changed`], or [`Reply::Plan`] for a dry run.
    Change {
        /// The change.
        change: Change,
        /// Whether the daemon only shows what the change would do.
        dry_run: bool,
    },
    /// The configuration after a change, which is not made: [`Reply::Cib`].
    Preview {
        /// The change.
        change: Change,
    },
    /// The whole CIB, with its state, as it would be right after these changes: [`Reply::Cib`]. Nothing is changed.
    ///
    /// A resource that runs without failures keeps its history after a cleanup, because the cluster finds it again where it is.
    Outcome {
        /// Changes of the configuration and of the state, in their order, at most [`Request::MAX_OUTCOME`].
        /// [`Change::Several`] counts as one.
        changes: Vec<Change>,
    },
    /// A request that the client makes for another user, for example for somebody who has logged in to a web page. The answer is
    /// that to `request`. A request on behalf of somebody can't contain another one.
    ///
    /// Only a peer that access control lists don't limit can name another user: root, `hacluster` and the daemon's own user. Then
    /// the lists hold for the name in `user`, and for the groups that this user has on the node that receives the request. A user whom the
    /// system doesn't know has no groups. For any other peer, the lists hold for the peer's own user, whatever `user` says. So no
    /// peer gets more rights than it has.
    ///
    /// The lists never limit `root` and `hacluster`, and that holds here, too. So name them only for somebody who has proved to
    /// be that user. The daemon's own user has no such right here if it has another name.
    OnBehalf {
        /// The name of the user.
        user: String,
        /// The name of the program that asks, for the record of the last change in the configuration.
        client: String,
        /// Whether the user may change something. Otherwise requests that need it are refused ([`Request::needs_write`]). `true`
        /// gives no right that the peer doesn't have.
        may_change: bool,
        /// The request. In JSON it is called `what`.
        #[serde(rename = "what")]
        request: Box<Request>,
    },
    /// All later events, one line each: [`Reply::Following`], and then the events.
    Follow,
    /// A request of an agent's tool: [`Reply::Agent`].
    Agent(AgentRequest),
    /// Counters and gauges in Prometheus' text form: [`Reply::Metrics`].
    Metrics,
    /// Drops the failures and the history of a resource, so that the cluster probes it again:
    /// [`Reply::Changed`].
    Refresh {
        /// The id of the resource.
        resource: String,
        /// The node, which may be down. Without a node, all that are online.
        node: Option<String>,
    },
    /// Changes nothing, and says what the cluster would do after [`Self::Refresh`]: [`Reply::Plan`].
    TryRefresh {
        /// The id of the resource.
        resource: String,
        /// The node, which may be down. Without a node, all that are online.
        node: Option<String>,
    },
    /// Restarts the instances of a resource on one node: [`Reply::Changed`], or
    /// [`Reply::Plan`] for a dry run.
    RestartOn {
        /// The id of the resource.
        resource: String,
        /// The node.
        node: String,
        /// Whether the daemon only shows what the restart would do.
        dry_run: bool,
    },
    /// The configurations that the node has saved, in the [details](crate::ReplyDetails) of a [`Reply::Cib`]
    /// with the present one.
    Configurations,
    /// The inputs that the other online nodes have saved, in the [details](crate::ReplyDetails) of a
    /// [`Reply::Cib`]. A few from before and after the span of time come with them.
    InputsOfOthers {
        /// The start of the span, in seconds since the epoch.
        since: Option<i64>,
        /// Its end.
        until: Option<i64>,
    },
    /// What the nodes have found out about the latest failures, in the [details](crate::ReplyDetails) of a
    /// [`Reply::Cib`].
    Evidence,
    /// The record of incidents and of people's changes, in the [details](crate::ReplyDetails) of a [`Reply::Cib`].
    Record,
    /// Records a failure of a resource, so that the cluster recovers it: [`Reply::Changed`].
    FailResource {
        /// The id of a primitive.
        resource: String,
        /// The node where it has failed. Without a node, the one that receives the request.
        node: Option<String>,
    },
    /// Sets or removes all existing attributes of a node whose names match: [`AgentAnswer::Done`].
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
    /// Makes all values of attributes visible that wait for their delay: [`AgentAnswer::Done`].
    ReleaseAttributes,
    /// Waits until all nodes have the updates of attributes that this node has accepted:
    /// [`AgentAnswer::Nodes`].
    AwaitCluster,
    /// Fences or unfences a node at once, and waits for the result: [`Reply::Changed`].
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
    /// Drops the fencing that has ended from the history: [`Reply::Changed`].
    ClearFencingHistory {
        /// The target. Without one, all nodes.
        node: Option<String>,
    },
    /// Where the node has its agents and its saved inputs, in the [details](crate::ReplyDetails) of an
    /// [`AgentAnswer::Done`].
    Directories,
    /// Lets the node that receives the request call each configured alert agent with a test message, and waits for them. The results
    /// are in the [details](crate::ReplyDetails) of an [`AgentAnswer::Done`]. Only users whom access control lists don't limit may ask.
    TestAlert {
        /// Whether the daemon only checks that the agents are installed.
        dry_run: bool,
    },
    /// Anything that the cluster's core can be asked. Only our own programs send it, and its form may change with any version.
    Ask {
        /// What is asked.
        ask: serde_json::Value,
        /// Whether the daemon only shows what it would do.
        dry_run: bool,
    },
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

impl Request {
    /// How many changes [`Request::Outcome`] may have.
    pub const MAX_OUTCOME: usize = 100;

    /// Whether the request changes something. Then not every user may send it.
    #[must_use]
    pub fn needs_write(&self) -> bool {
        match self {
            Self::Status
            | Self::Health
            | Self::Cib { .. }
            | Self::Preview { .. }
            | Self::Outcome { .. }
            | Self::Follow
            | Self::Metrics
            | Self::TryRefresh { .. }
            | Self::Configurations
            | Self::InputsOfOthers { .. }
            | Self::Evidence
            | Self::Record
            | Self::AwaitCluster
            | Self::Directories => false,
            Self::Refresh { .. }
            | Self::FailResource { .. }
            | Self::SetMatchingAttributes { .. }
            | Self::ReleaseAttributes
            | Self::Fence { .. }
            | Self::ClearFencingHistory { .. } => true,
            Self::Change { dry_run, .. }
            | Self::RestartOn { dry_run, .. }
            | Self::Ask { dry_run, .. }
            | Self::TestAlert { dry_run } => !dry_run,
            Self::Agent(request) => request.needs_write(),
            Self::OnBehalf { request, .. } => request.needs_write(),
        }
    }
}

/// A request that a resource agent sends with `crm_attribute`, `crm_master`, `attrd_updater`, `crm_node`, `crm_resource` or
/// `crm_failcount`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "agent", rename_all = "kebab-case")]
pub enum AgentRequest {
    /// The values of a node attribute, on one node or on all that have it: [`AgentAnswer::Values`].
    GetAttribute {
        /// The name of the attribute.
        name: String,
        /// The node. Without a node, all nodes.
        node: Option<String>,
        /// The lifetime of the attribute. Without one, a permanent attribute comes before a temporary one.
        lifetime: Option<Lifetime>,
    },
    /// Sets a node attribute or removes it: [`AgentAnswer::Done`].
    SetAttribute {
        /// The name of the attribute.
        name: String,
        /// The new value. Without a value, the attribute is removed. `++`, `+=N`, `value++` and `value+=N` add to the present number.
        value: Option<String>,
        /// The node. Without a node, the one where the agent runs.
        node: Option<String>,
        /// How long the attribute lasts.
        lifetime: Lifetime,
        /// Whether a new attribute is only for agents: it is not in the CIB, and rules and the scheduler don't see it. An existing
        /// attribute doesn't become private or public.
        #[serde(default)]
        private: bool,
        /// A new delay for changes of this attribute. Without one, the delay stays.
        #[serde(default)]
        dampening: Option<Dampening>,
    },
    /// The value of a cluster option: [`AgentAnswer::Values`].
    GetOption {
        /// The name of the option.
        name: String,
        /// The id of the set that has the option. Without an id, all sets.
        #[serde(default)]
        set: Option<String>,
    },
    /// Sets a cluster option or removes it: [`AgentAnswer::Done`].
    SetOption {
        /// The name of the option.
        name: String,
        /// The new value. Without a value, the option is removed.
        value: Option<String>,
        /// The id of the set for the option. Without an id, the set that has the option, or else the first one.
        #[serde(default)]
        set: Option<String>,
    },
    /// A utilization attribute: the capacity of a node, or the need of a resource: [`AgentAnswer::Values`].
    GetUtilization {
        /// The node or resource.
        of: UtilizationOwner,
        /// The name of the attribute, for example `memory`.
        name: String,
    },
    /// Sets or removes a utilization attribute: [`AgentAnswer::Done`].
    SetUtilization {
        /// The node or resource.
        of: UtilizationOwner,
        /// The name of the attribute.
        name: String,
        /// The new value. Without a value, the attribute is removed.
        value: Option<String>,
    },
    /// All nodes, the one of the agent first: [`AgentAnswer::Nodes`].
    Nodes,
    /// The nodes where a resource is active: [`AgentAnswer::Active`].
    Locate {
        /// The id of the resource.
        resource: String,
    },
    /// A resource's meta-attribute or parameter: [`AgentAnswer::Values`].
    GetParameter {
        /// The id of the resource.
        resource: String,
        /// The name of the meta-attribute or parameter.
        name: String,
        /// Whether it is a meta-attribute.
        meta: bool,
    },
    /// A resource's fail count on a node: [`AgentAnswer::Values`].
    GetFailCount {
        /// The id of the resource.
        resource: String,
        /// The node. Without a node, the one where the agent runs.
        node: Option<String>,
    },
    /// Deletes a resource's failures on a node: [`AgentAnswer::Done`].
    ClearFailCount {
        /// The id of the resource.
        resource: String,
        /// The node. Without a node, the one where the agent runs.
        node: Option<String>,
    },
}

impl AgentRequest {
    /// Fills in the agent's own node if the request needs a node and has none.
    #[must_use]
    pub fn on(mut self, here: &str) -> Self {
        if let Self::SetAttribute { node, .. } | Self::GetFailCount { node, .. } | Self::ClearFailCount { node, .. } = &mut self {
            node.get_or_insert_with(|| here.to_owned());
        }
        self
    }

    /// Whether the request changes something.
    #[must_use]
    pub fn needs_write(&self) -> bool {
        matches!(
            self,
            Self::SetAttribute { .. } | Self::SetOption { .. } | Self::SetUtilization { .. } | Self::ClearFailCount { .. }
        )
    }
}

/// The delay before a change of an attribute takes effect, so that several changes count as one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dampening {
    /// The delay in milliseconds.
    pub delay_ms: u64,
    /// Whether an attribute with another delay gets this one, and its value takes effect at once. Otherwise it keeps its delay.
    pub anew: bool,
}

/// The owner of a utilization attribute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UtilizationOwner {
    /// The node with this name.
    Node(String),
    /// The resource with this id.
    Resource(String),
}

/// The answer to an agent's tool.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "answer", rename_all = "kebab-case")]
pub enum AgentAnswer {
    /// The change is made.
    Done,
    /// Values with their nodes.
    Values {
        /// The values in the order of the nodes. The list is empty if there is no value.
        values: Vec<NodeValue>,
    },
    /// Nodes.
    Nodes {
        /// The node of the agent, and then the others by name.
        nodes: Vec<NodeName>,
        /// Whether this partition has quorum.
        have_quorum: bool,
    },
    /// The nodes where a resource is active.
    Active {
        /// The name of each node, and whether the resource is promoted there.
        nodes: Vec<(String, bool)>,
    },
}

/// A value of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeValue {
    /// The name of the node. It is empty for the value of an option or resource.
    pub node: String,
    /// The value.
    pub value: String,
}

/// A node in an answer to an agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeName {
    /// The name of the node.
    pub name: String,
    /// The id of the node.
    pub id: String,
    /// Whether the node is online.
    pub online: bool,
}

/// A reply of the daemon.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "reply", rename_all = "kebab-case")]
pub enum Reply {
    /// The state of the cluster.
    Status(Box<ClusterStatus>),
    /// What needs attention.
    Health(Box<Health>),
    /// The CIB, or the requested section.
    Cib {
        /// The XML text.
        xml: String,
        /// The version of the CIB.
        version: Version,
    },
    /// The change is made and saved, so that it survives a crash.
    Changed {
        /// The version after the change.
        version: Version,
    },
    /// The effect of a change that is not made.
    Plan {
        /// The effect as text, in the form of `pengine simulate`.
        text: String,
    },
    /// The following lines are events.
    Following,
    /// The answer to an agent's request.
    Agent(AgentAnswer),
    /// Counters and gauges.
    Metrics {
        /// The text, in the form that Prometheus reads.
        text: String,
    },
    /// The daemon refuses the request.
    Refused(Refusal),
}

/// The reason why the daemon refuses a request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(tag = "refusal", rename_all = "kebab-case")]
pub enum Refusal {
    /// The user may not do this.
    #[error(
        "you are not allowed to do that. Changes need root or membership in the daemon's group (set with 'pengined --group'). Read access is granted with 'pengined --read-group'"
    )]
    NotAllowed,
    /// The line is not a request.
    #[error("the request is not valid: {reason}")]
    Malformed {
        /// What is wrong with it.
        reason: String,
    },
    /// The node, resource or section doesn't exist.
    #[error("there is no {what} '{id}'; known: {known}")]
    Unknown {
        /// The kind: `node`, `resource` or `section`.
        what: String,
        /// The id in the request.
        id: String,
        /// A short list of what exists.
        known: String,
    },
    /// The change was made from an old version.
    #[error(
        "the change is based on CIB version {base}, but the configuration has since changed to version {present}; \
         query the CIB again and repeat the change"
    )]
    Stale {
        /// The version that the change was made from.
        base: Version,
        /// The present version.
        present: Version,
    },
    /// The change is invalid.
    #[error("{reason}")]
    Invalid {
        /// The reason, and what to do.
        reason: String,
    },
    /// The change can't be written to the disk, so it is not made.
    #[error("{}: {reason}", if *may_return { "the outcome is unknown, because saving the change has neither ended nor failed" } else { "the change is not made, because it could not be saved" })]
    NotSaved {
        /// The error of the operating system.
        reason: String,
        /// A disk that hangs may have it nevertheless. It then takes effect if that node crashes.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        may_return: bool,
    },
    /// There is no quorum.
    #[error(
        "without quorum the configuration can't be changed, because the other nodes may be changing it, too. If they are down, lower the expected votes (corosync-quorumtool -e VOTES). With --force, 'pengine' changes the configuration anyway, and that change can be lost when the other nodes return"
    )]
    NoQuorum,
    /// The coordinator was lost, or its term ended, before it confirmed the change.
    #[error(
        "the outcome is unknown, because a node joined or left before the cluster confirmed the change; check whether it was made, and repeat it if not"
    )]
    CoordinatorLost,
    /// The daemon is about to end.
    #[error("the daemon is shutting down")]
    ShuttingDown,
}

impl Refusal {
    /// Whether the change may take effect nevertheless.
    #[must_use]
    pub fn is_uncertain(&self) -> bool {
        matches!(self, Self::NotSaved { may_return: true, .. } | Self::CoordinatorLost)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::{CibChange, NodeChange};

    #[test]
    fn requests_are_written_and_read_as_json() {
        let standby = Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } };
        let patch = CibChange::Patch { xml: "<modify/>".to_owned(), base: "0.1.2".parse().ok() };
        let capacity = AgentRequest::GetUtilization { of: UtilizationOwner::Node("alice".to_owned()), name: "cpu".to_owned() };
        let requests = [
            (Request::Status, r#"{"request":"status"}"#),
            (
                Request::Change { change: standby.clone(), dry_run: true },
                r#"{"request":"change","change":{"what":"node","node":"alice","change":{"change":"standby","on":true}},"dry_run":true}"#,
            ),
            (
                Request::Change { change: Change::Cib(patch), dry_run: false },
                concat!(
                    r#"{"request":"change","change":{"what":"cib","change":"patch","xml":"<modify/>","#,
                    r#""base":{"admin_epoch":0,"epoch":1,"num_updates":2}},"dry_run":false}"#
                ),
            ),
            (
                Request::Change { change: Change::Several { changes: vec![standby.clone()], base: None }, dry_run: false },
                concat!(
                    r#"{"request":"change","change":{"what":"several","changes":[{"what":"node","node":"alice","#,
                    r#""change":{"change":"standby","on":true}}],"base":null},"dry_run":false}"#
                ),
            ),
            (Request::Outcome { changes: Vec::new() }, r#"{"request":"outcome","changes":[]}"#),
            (
                Request::OnBehalf {
                    user: "ann".to_owned(),
                    client: "console".to_owned(),
                    may_change: false,
                    request: Box::new(Request::Status),
                },
                r#"{"request":"on-behalf","user":"ann","client":"console","may_change":false,"what":{"request":"status"}}"#,
            ),
            (Request::Agent(capacity), r#"{"request":"agent","agent":"get-utilization","of":{"node":"alice"},"name":"cpu"}"#),
        ];
        for (request, line) in requests {
            assert_eq!(serde_json::to_string(&request).unwrap(), line);
            assert_eq!(serde_json::from_str::<Request>(line).unwrap(), request);
        }
    }

    #[test]
    fn a_dry_run_needs_no_write_permission() {
        let change = Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } };
        assert!(!Request::Change { change: change.clone(), dry_run: true }.needs_write());
        assert!(Request::Change { change, dry_run: false }.needs_write());
        let clear = AgentRequest::ClearFailCount { resource: "web".to_owned(), node: None };
        assert!(Request::Agent(clear).needs_write() && !Request::Agent(AgentRequest::Nodes).needs_write());
    }
}
