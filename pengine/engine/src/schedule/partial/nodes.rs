//! The state of the nodes, on which all components depend.

use crate::model::{Cluster, Node};

/// The flags of all nodes, and whether they can be fenced.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct NodeStates {
    flags: Vec<[bool; 8]>,
    pub fencing_device_exists: bool,
}

impl NodeStates {
    /// Returns nothing if a node needs an action, or if its state depends on a resource.
    pub fn of(cluster: &Cluster) -> Option<Self> {
        let flags = cluster.nodes.iter().map(|(_, node)| flags_of(node)).collect::<Option<_>>()?;
        Some(Self { flags, fencing_device_exists: cluster.fencing_device_exists })
    }
}

fn flags_of(node: &Node) -> Option<[bool; 8]> {
    let Node { online, seen, pending, standby, maintenance, shutting_down, expected_up, history_read, .. } = *node;
    let concerns_all = node.is_remote_kind() || node.unclean || node.standby_on_fail || online && shutting_down;
    (!concerns_all).then_some([online, seen, pending, standby, maintenance, shutting_down, expected_up, history_read])
}
