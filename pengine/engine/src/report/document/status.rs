//! The state of a cluster as data (SIM section 6, RSC section 16).

use crate::cib::{ElementRef, Score, parse_integer};
use crate::model::{Cluster, Kind, NodeId, PrintedKey, Replica, Resource, ResourceId, Role, SchedulerState};
use crate::report::attributes::shown_attributes;
use crate::report::exit_text;
use crate::report::exit_text::execution_text;
use crate::report::failures::{node_failures, shown_failures};
use crate::report::nodes::{Health, shown_health};
use crate::report::resources::{
    InstanceCounts, PendingState, ResourceList, agent_text, count_instances, is_disabled, is_hidden, listed,
};
use crate::report::status::StatusOptions;

/// The state of a cluster.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ClusterStatus {
    /// Whether the whole cluster is in maintenance mode: it starts, stops and recovers nothing.
    pub maintenance_mode: bool,
    /// How many resource instances there are, and how many of them are disabled or blocked.
    pub instances: InstanceCounts,
    /// All nodes, by name.
    pub nodes: Vec<NodeStatus>,
    /// Top-level resources in the order of the configuration.
    pub resources: Vec<ResourceStatus>,
    /// The connections that the cluster creates for guests, each with the number of resources before it. Only XML shows them.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) connections: Vec<(usize, ResourceStatus)>,
    /// Attributes of the online nodes that have any, if requested.
    pub node_attributes: Option<Vec<NodeAttributes>>,
    /// Fail counts of the online nodes, if requested.
    pub fail_counts: Option<Vec<NodeFailCounts>>,
    /// Failed actions in the order of the history, if requested.
    pub failed_actions: Option<Vec<FailedAction>>,
}

/// A node and its state.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeStatus {
    /// Its name.
    pub name: String,
    /// Its id.
    pub id: String,
    /// Member, remote or guest.
    pub kind: NodeType,
    /// Member of the cluster, or connected.
    pub online: bool,
    /// In standby: it runs no resources.
    pub standby: bool,
    /// In standby because an operation failed there.
    pub standby_on_fail: bool,
    /// In maintenance: the cluster doesn't manage its resources.
    pub maintenance: bool,
    /// Joining, not yet a full member.
    pub pending: bool,
    /// Has to be fenced before anything that ran there runs elsewhere.
    pub unclean: bool,
    /// Its health.
    pub health: Health,
    /// The feature set of its cluster software, if known.
    pub feature_set: Option<String>,
    /// Shutting down.
    pub shutting_down: bool,
    /// Should be a member.
    pub expected_up: bool,
    /// The designated controller.
    pub is_dc: bool,
    /// How many primitives are active there.
    pub resources_running: usize,
    /// The resource that launches a guest.
    pub launcher: Option<String>,
}

/// The kind of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum NodeType {
    /// A full member of the cluster.
    Member,
    /// Connected by a resource.
    Remote,
    /// Connected by a resource, and launched by another one.
    Guest,
}

/// A resource and its state.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum ResourceStatus {
    /// One service.
    Primitive(PrimitiveStatus),
    /// Primitives that belong together.
    Group(CollectiveStatus),
    /// Several instances of a primitive or group.
    Clone(CollectiveStatus),
    /// Containers with a service inside.
    Bundle(BundleStatus),
}

/// A primitive and its state.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PrimitiveStatus {
    /// Its id; that of an instance has the instance's number.
    pub id: String,
    /// The name that the status shows: without number for an instance of an anonymous clone.
    pub name: String,
    /// `CLASS:PROVIDER:TYPE` of its agent.
    pub agent: String,
    /// Its role.
    pub role: Role,
    /// The configured target role.
    pub target_role: Option<String>,
    /// Active on a node that is up.
    pub active: bool,
    /// It is no longer configured, or an instance above the maximum.
    pub orphaned: bool,
    /// The cluster does nothing about it until an administrator cleans up its failure.
    pub blocked: bool,
    /// In maintenance.
    pub maintenance: bool,
    /// The cluster may act on it.
    pub managed: bool,
    /// Its target role keeps it from doing all that it could.
    pub disabled: bool,
    /// Failed.
    pub failed: bool,
    /// A failure was ignored, as configured.
    pub failure_ignored: bool,
    /// An unfinished action.
    pub pending: Option<PendingState>,
    /// The node that it is locked to while that node is down.
    pub locked_to: Option<String>,
    /// Why it can't run on the probed node.
    pub failed_probe: Option<String>,
    /// The nodes that it is active on.
    pub nodes: Vec<ActiveNode>,
}

/// A node that a resource is active on.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActiveNode {
    /// Its name.
    pub name: String,
    /// Its id.
    pub id: String,
    /// It is online.
    pub online: bool,
}

/// A group or a clone and its state.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct CollectiveStatus {
    /// Its id; that of an instance has the instance's number.
    pub id: String,
    /// The configured target role.
    pub target_role: Option<String>,
    /// Its instances can be promoted.
    pub promotable: bool,
    /// Each of its instances has an identity of its own.
    pub unique: bool,
    /// In maintenance.
    pub maintenance: bool,
    /// The cluster may act on it.
    pub managed: bool,
    /// Its target role keeps it from doing all that it could.
    pub disabled: bool,
    /// Failed.
    pub failed: bool,
    /// A failure was ignored, as configured.
    pub failure_ignored: bool,
    /// Members of the group, or all instances of the clone.
    pub members: Vec<ResourceStatus>,
}

/// A bundle and its state.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct BundleStatus {
    /// Its id.
    pub id: String,
    /// `docker` or `podman`.
    pub technology: String,
    /// The container image.
    pub image: String,
    /// Each replica has an identity of its own.
    pub unique: bool,
    /// In maintenance.
    pub maintenance: bool,
    /// The cluster may act on it.
    pub managed: bool,
    /// Failed.
    pub failed: bool,
    /// The replicas in order.
    pub replicas: Vec<ReplicaStatus>,
}

/// A replica of a bundle.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ReplicaStatus {
    /// Its number.
    pub number: u32,
    /// Its address, if addresses are handed out.
    pub address: Option<String>,
    /// Its resources, as far as it has them: address, resource inside, container, and connection to the node inside.
    pub resources: Vec<ResourceStatus>,
}

/// The attributes of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeAttributes {
    /// The node's name.
    pub node: String,
    /// Its attributes by name.
    pub attributes: Vec<AttributeEntry>,
}

/// A node attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AttributeEntry {
    /// Its name.
    pub name: String,
    /// Its value.
    pub value: String,
    /// The value if all hosts answer, for an attribute that a ping resource maintains.
    pub expected: Option<i64>,
}

/// The fail counts of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeFailCounts {
    /// The node's name.
    pub node: String,
    /// The resources that failed there.
    pub failures: Vec<FailCountEntry>,
}

/// How often a resource failed on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FailCountEntry {
    /// The resource, by the name that its history has.
    pub resource: String,
    /// It is no longer configured.
    pub orphaned: bool,
    /// The number of failures after which the resource leaves the node.
    pub migration_threshold: Score,
    /// The number of failures.
    pub fail_count: Score,
    /// The time of the last failure, in seconds since the epoch.
    pub last_failure: Option<i64>,
}

/// An action that failed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FailedAction {
    /// The operation's key, or the id of its history entry.
    pub key: String,
    /// Whether the history has the key. Pacemaker 1.1.6 and before wrote none.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) has_key: bool,
    /// The operation.
    pub operation: String,
    /// Its interval in milliseconds; 0 if it doesn't recur.
    pub interval_ms: u32,
    /// The node.
    pub node: String,
    /// The exit status.
    pub exit_status: i64,
    /// What that exit status means.
    pub exit_text: String,
    /// The reason that the agent gave, which may be empty; `None` if the history has none.
    pub exit_reason: Option<String>,
    /// The number of the call on that node.
    pub call: Option<i64>,
    /// The execution status.
    pub execution_status: String,
    /// When its result was first seen, in seconds since the epoch.
    pub last_change: Option<i64>,
    /// How long it waited, in milliseconds.
    pub queue_time_ms: Option<i64>,
    /// How long it ran, in milliseconds.
    pub execution_time_ms: Option<i64>,
}

impl ClusterStatus {
    /// Collects the state from a run.
    #[must_use]
    pub(crate) fn of(run: &mut SchedulerState<'_>, options: StatusOptions) -> Self {
        let node_attributes = options.attributes.then(|| node_attributes(run));
        let fail_counts = options.failures.then(|| fail_counts(run));
        let run = &*run;
        let cluster = &run.cluster;
        let list = ResourceList::new(run, options.pending);
        let (mut resources, mut connections) = (Vec::new(), Vec::new());
        for top in listed(cluster) {
            match is_hidden(cluster, top) {
                true => connections.push((resources.len(), list.status(top))),
                false => resources.push(list.status(top)),
            }
        }
        Self {
            maintenance_mode: cluster.options.maintenance_mode,
            instances: count_instances(cluster),
            nodes: cluster.node_order.iter().map(|&node| node_status(cluster, node)).collect(),
            resources,
            connections,
            node_attributes,
            fail_counts,
            failed_actions: options.failures.then(|| failed_actions(run)),
        }
    }
}

impl ClusterStatus {
    /// The top-level resources with the connections of guests in their places.
    pub(crate) fn with_connections(&self) -> impl Iterator<Item = &ResourceStatus> {
        let mut connections = self.connections.iter().peekable();
        let mut resources = self.resources.iter().enumerate().peekable();
        std::iter::from_fn(move || {
            let next = resources.peek().map_or(usize::MAX, |(at, _)| *at);
            match connections.next_if(|(before, _)| *before <= next) {
                Some((_, connection)) => Some(connection),
                None => resources.next().map(|(_, resource)| resource),
            }
        })
    }

    /// All primitives, those in groups, clones and bundles among them, in the order of the configuration.
    #[must_use]
    pub fn primitives(&self) -> Vec<&PrimitiveStatus> {
        let mut found = Vec::new();
        self.resources.iter().for_each(|resource| resource.collect_primitives(&mut found));
        found
    }

    /// The same with the connections of guests, which lists of resources leave out.
    #[must_use]
    pub fn primitives_with_connections(&self) -> Vec<&PrimitiveStatus> {
        let mut found = Vec::new();
        self.with_connections().for_each(|resource| resource.collect_primitives(&mut found));
        found
    }
}

impl ResourceStatus {
    fn collect_primitives<'s>(&'s self, found: &mut Vec<&'s PrimitiveStatus>) {
        match self {
            Self::Primitive(primitive) => found.push(primitive),
            Self::Group(collective) | Self::Clone(collective) => {
                collective.members.iter().for_each(|member| member.collect_primitives(found));
            }
            Self::Bundle(bundle) => {
                let parts = bundle.replicas.iter().flat_map(|replica| &replica.resources);
                parts.for_each(|part| part.collect_primitives(found));
            }
        }
    }
}

fn node_status(cluster: &Cluster, id: NodeId) -> NodeStatus {
    let node = &cluster[id];
    NodeStatus {
        name: node.name.clone(),
        id: node.id.clone(),
        kind: match () {
            () if cluster.is_guest(id) => NodeType::Guest,
            () if node.is_remote_kind() => NodeType::Remote,
            () => NodeType::Member,
        },
        online: node.online,
        standby: node.standby,
        standby_on_fail: node.standby_on_fail,
        maintenance: node.maintenance,
        pending: node.pending,
        unclean: node.unclean,
        health: shown_health(cluster, node),
        feature_set: node.attribute("#feature-set").map(str::to_owned),
        shutting_down: node.shutting_down,
        expected_up: node.expected_up,
        is_dc: cluster.dc == Some(id),
        resources_running: node.running.len(),
        launcher: cluster.launcher_of(id).map(|launcher| cluster[launcher].id.clone()),
    }
}

fn target_role(resource: &Resource) -> Option<String> {
    resource.meta("target-role").map(str::to_owned)
}

impl ResourceList<'_> {
    /// A resource with all that belongs to it.
    fn status(&self, id: ResourceId) -> ResourceStatus {
        match &self.cluster[id].kind {
            Kind::Primitive => ResourceStatus::Primitive(self.primitive_status(id)),
            Kind::Group(_) => ResourceStatus::Group(self.collective_status(id)),
            Kind::Clone(_) => ResourceStatus::Clone(self.collective_status(id)),
            Kind::Bundle(bundle) => {
                let resource = &self.cluster[id];
                ResourceStatus::Bundle(BundleStatus {
                    id: resource.id.clone(),
                    technology: bundle.technology.to_owned(),
                    image: bundle.image.clone(),
                    unique: resource.unique,
                    maintenance: resource.maintenance,
                    managed: resource.managed,
                    failed: resource.failed,
                    replicas: bundle.replicas.iter().map(|replica| self.replica_status(replica)).collect(),
                })
            }
        }
    }

    fn primitive_status(&self, id: ResourceId) -> PrimitiveStatus {
        let (cluster, resource) = (self.cluster, &self.cluster[id]);
        let active_node = |&node: &NodeId| {
            let node = &cluster[node];
            ActiveNode { name: node.name.clone(), id: node.id.clone(), online: node.online }
        };
        PrimitiveStatus {
            id: resource.id.clone(),
            name: resource.printed_name().to_owned(),
            agent: agent_text(resource),
            role: self.shown_role(id),
            target_role: target_role(resource),
            active: cluster.is_active(id),
            orphaned: resource.removed,
            blocked: resource.blocked,
            maintenance: resource.maintenance,
            managed: resource.managed,
            disabled: is_disabled(cluster, id),
            failed: resource.failed,
            failure_ignored: resource.failure_ignored,
            pending: self.pending_state(id),
            locked_to: resource.lock.map(|lock| cluster[lock.node].name.clone()),
            failed_probe: self.failed_probe(id, self.shown_node(id)).map(str::to_owned),
            nodes: resource.active_on.iter().map(active_node).collect(),
        }
    }

    fn collective_status(&self, id: ResourceId) -> CollectiveStatus {
        let resource = &self.cluster[id];
        CollectiveStatus {
            id: resource.id.clone(),
            target_role: target_role(resource),
            promotable: self.cluster.is_promotable(id),
            unique: resource.unique,
            maintenance: resource.maintenance,
            managed: resource.managed,
            disabled: is_disabled(self.cluster, id),
            failed: resource.failed,
            failure_ignored: resource.failure_ignored,
            members: resource.children.iter().map(|&child| self.status(child)).collect(),
        }
    }

    fn replica_status(&self, replica: &Replica) -> ReplicaStatus {
        // Connections are hidden elsewhere; here they belong to the picture.
        let parts = [replica.ip, replica.child, replica.container, replica.connection];
        ReplicaStatus {
            number: replica.offset,
            address: replica.address.clone(),
            resources: parts.into_iter().flatten().map(|part| self.status(part)).collect(),
        }
    }
}

fn node_attributes(run: &mut SchedulerState<'_>) -> Vec<NodeAttributes> {
    let of_nodes = shown_attributes(run).into_iter().map(|(node, attributes)| {
        let attributes = attributes.into_iter();
        let attributes = attributes.map(|at| AttributeEntry { name: at.name, value: at.value, expected: at.expected });
        NodeAttributes { node: run[node].name.clone(), attributes: attributes.collect() }
    });
    of_nodes.collect()
}

fn fail_counts(run: &mut SchedulerState<'_>) -> Vec<NodeFailCounts> {
    let nodes = node_failures(run).into_iter().filter(|node| !node.failures.is_empty());
    let nodes = nodes.map(|node| {
        let failures = node.failures.into_iter().map(|(name, resource, failures)| FailCountEntry {
            resource: name,
            orphaned: run[resource].removed,
            migration_threshold: run[resource].migration_threshold,
            fail_count: Score::new(failures.count.into()),
            last_failure: (failures.last > 0).then_some(failures.last),
        });
        NodeFailCounts { node: run[node.node].name.clone(), failures: failures.collect() }
    });
    nodes.collect()
}

fn failed_actions(run: &SchedulerState<'_>) -> Vec<FailedAction> {
    shown_failures(run).map(|(entry, key, node)| failed_action(entry, key, &run[node].name)).collect()
}

fn failed_action(entry: ElementRef<'_>, key: &str, node: &str) -> FailedAction {
    let number = |name| entry.attr(name).and_then(parse_integer);
    let exit_status = number("rc-code").unwrap_or(0);
    let (operation, interval_ms) = PrintedKey::parse(key).map_or(("", 0), |key| (key.task, key.interval));
    FailedAction {
        key: key.to_owned(),
        has_key: entry.attr("operation_key").is_some(),
        operation: operation.to_owned(),
        interval_ms,
        node: node.to_owned(),
        exit_status,
        exit_text: exit_text(exit_status).to_owned(),
        exit_reason: entry.attr("exit-reason").map(str::to_owned),
        call: number("call-id"),
        execution_status: execution_text(number("op-status").unwrap_or(0).max(0)).to_owned(),
        last_change: number("last-rc-change"),
        queue_time_ms: number("queue-time"),
        execution_time_ms: number("exec-time"),
    }
}
