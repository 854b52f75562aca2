//! Node attributes as a resource sees them (COLO-46).

use crate::model::{NodeId, ResourceId, SchedulerState};

/// The value that a colocation compares: the node itself, or one of its attributes.
#[derive(Debug, Clone, Copy)]
pub enum Value<'r> {
    /// The node.
    Node(Option<NodeId>),
    /// The attribute's text.
    Text(Option<&'r str>),
}

/// Upper and lower case don't matter, and two missing values are equal (COLO-47).
impl PartialEq for Value<'_> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Value::Node(a), Value::Node(b)) => a == b,
            (Value::Text(Some(a)), Value::Text(Some(b))) => a.eq_ignore_ascii_case(b),
            (Value::Text(None), Value::Text(None)) => true,
            _ => false,
        }
    }
}

impl Value<'_> {
    /// Returns whether there is no value.
    pub fn is_absent(self) -> bool {
        matches!(self, Value::Node(None) | Value::Text(None))
    }
}

/// How a resource sees an attribute of nodes.
#[derive(Debug, Clone, Copy)]
pub struct AttributeView<'r> {
    run: &'r SchedulerState<'r>,
    attribute: &'r str,
    /// The resource runs inside a bundle. For it, a bundle node has the attributes of its host.
    is_bundled: bool,
    /// For this resource, a guest node has the attributes of its host.
    by_host: bool,
    /// The value of each node is the node itself. That is the usual case.
    is_node: bool,
}

impl<'r> AttributeView<'r> {
    /// Returns the view of a resource.
    pub fn new(run: &'r SchedulerState<'_>, attribute: &'r str, resource: ResourceId) -> Self {
        let top = run.cluster.top_of(resource);
        let inner = run[top].parent.and_then(|parent| run[parent].bundle()).and_then(|bundle| bundle.inner);
        let by_host = run[resource].meta("container-attribute-target") == Some("host");
        let is_node = attribute == "#uname" && !run.cluster.has_remote_nodes;
        Self { run, attribute, is_bundled: inner == Some(top), by_host, is_node }
    }

    /// Returns whether each node has its own attributes, so that no assignment changes the view.
    pub fn is_plain(&self) -> bool {
        !self.is_bundled && !self.by_host
    }

    /// Returns the attribute's value on a node.
    pub fn value(&self, node: NodeId) -> Value<'r> {
        if self.is_node {
            return Value::Node(Some(node));
        }
        let node = self.node_behind(node);
        if self.attribute == "#uname" {
            return Value::Node(node.filter(|&node| self.has_name_attribute(node)));
        }
        Value::Text(node.and_then(|node| self.run[node].attribute(self.attribute)))
    }

    /// Returns whether `#uname` is set. Remote nodes and guests may lack it until they are online (STATE-28).
    fn has_name_attribute(&self, node: NodeId) -> bool {
        let node = &self.run[node];
        !node.is_remote_kind() || node.attribute("#uname").is_some()
    }

    /// Returns whether two nodes have the same value.
    pub fn is_same(&self, a: NodeId, b: NodeId) -> bool {
        self.value(a) == self.value(b)
    }

    /// Returns the node whose attributes count: the node itself, or the host that its container or guest is assigned to.
    fn node_behind(&self, node: NodeId) -> Option<NodeId> {
        let cluster = &self.run.cluster;
        let by_host = (self.is_bundled && cluster.is_bundle_node(node)) || (self.by_host && cluster.is_guest(node));
        if by_host { cluster.launcher_of(node).and_then(|launcher| cluster[launcher].assigned) } else { Some(node) }
    }
}
