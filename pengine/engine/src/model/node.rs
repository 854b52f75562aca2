//! Nodes: their configuration and their state.

use crate::base::arena::Id;
use crate::cib::{NameValues, Score};
use crate::model::ResourceId;

/// The index of a node.
pub type NodeId = Id<Node>;

/// Whether a node runs the whole cluster software.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeKind {
    /// A cluster node.
    Member,
    /// A remote, guest or bundle node, reached through a connection resource.
    Remote,
}

/// Whether a resource is probed on a node. If several modes apply, the higher one wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Discovery {
    /// The resource is probed wherever it may run.
    #[default]
    Always,
    /// The resource is not probed here.
    Never,
    /// The resource is probed and may run only here and on other nodes with this mode.
    Exclusive,
}

/// A node of the cluster.
#[derive(Debug, Clone)]
pub struct Node {
    /// The node's id in the cluster.
    pub id: String,
    /// Its name.
    pub name: String,
    /// Cluster node or remote node.
    pub kind: NodeKind,
    /// The initial score of the node in a resource's table (PLACE-11).
    pub score: Score,
    /// The initial discovery mode of the node in a resource's table.
    pub discovery: Discovery,
    /// Node attributes: the permanent ones, overridden by the transient ones.
    pub attributes: NameValues,
    /// Free capacity, as text. It shrinks as resources are assigned.
    pub utilization: NameValues,
    /// The connection resource of a remote, guest or bundle node.
    pub connection: Option<ResourceId>,

    /// The node is a member of the cluster, or connected.
    pub online: bool,
    /// The node has to be fenced before its resources may run elsewhere.
    pub unclean: bool,
    /// The node's state was read. Otherwise the node may be unclean only because its state is unknown (STATE-33).
    pub seen: bool,
    /// The node is joining, but not yet a full member.
    pub pending: bool,
    /// The node can't run resources.
    pub standby: bool,
    /// The node is in standby because an operation failed there.
    pub standby_on_fail: bool,
    /// The cluster leaves the node's resources alone.
    pub maintenance: bool,
    /// The node was asked to leave the cluster.
    pub shutting_down: bool,
    /// The node is expected to be a member.
    pub expected_up: bool,
    /// A remote or guest node that must be fenced or restarted before it can be used again.
    pub reset_needed: bool,
    /// A remote node that was fenced after its last connection (`node_fenced`).
    pub fenced: bool,
    /// The maintenance state in the status section of a remote node (`node_in_maintenance`).
    pub recorded_maintenance: bool,
    /// Resources are probed on the node.
    pub probes: bool,
    /// The node's operation history was read.
    pub history_read: bool,
    /// The sum of the priorities of the resources active there (STATE-67).
    pub priority: i32,
    /// Primitives active on the node, in the order they were found.
    pub running: Vec<ResourceId>,
    /// How many primitives were assigned to the node in this run.
    pub assigned: u32,
}

impl Node {
    /// Returns the maintenance state of a remote or guest node, if it differs from the recorded one.
    #[must_use]
    pub fn changed_maintenance(&self) -> Option<bool> {
        (self.is_remote_kind() && self.maintenance != self.recorded_maintenance).then_some(self.maintenance)
    }

    /// Creates a node whose state isn't known yet (STATE-12).
    #[must_use]
    pub fn new(id: &str, name: &str, kind: NodeKind, score: Score) -> Self {
        let mut attributes = NameValues::default();
        let kind_text = if kind == NodeKind::Member { "cluster" } else { "remote" };
        attributes.insert("#kind", kind_text);
        Self {
            id: id.to_owned(),
            name: name.to_owned(),
            kind,
            score,
            discovery: Discovery::Always,
            attributes,
            utilization: NameValues::default(),
            connection: None,
            online: false,
            unclean: false,
            seen: false,
            pending: false,
            standby: false,
            standby_on_fail: false,
            maintenance: false,
            shutting_down: false,
            expected_up: false,
            reset_needed: false,
            fenced: false,
            recorded_maintenance: false,
            probes: true,
            history_read: false,
            priority: 0,
            running: Vec::new(),
            assigned: 0,
        }
    }

    /// Returns the value of a node attribute.
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name)
    }

    /// Whether the node can run resources, apart from scores (PLACE-60).
    #[must_use]
    pub fn is_available(&self) -> bool {
        self.online && !self.shutting_down && !self.unclean && !self.standby && !self.maintenance
    }

    /// Whether the node is online and not unclean.
    #[must_use]
    pub fn is_online_clean(&self) -> bool {
        self.online && !self.unclean
    }

    /// Whether the node is a remote, guest or bundle node.
    #[must_use]
    pub fn is_remote_kind(&self) -> bool {
        self.kind == NodeKind::Remote
    }
}
