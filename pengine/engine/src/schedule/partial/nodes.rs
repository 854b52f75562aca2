//! The state of the nodes, on which all components depend.

use crate::model::{Cluster, Node, NodeKind};

/// The flags of all nodes, and whether they can be fenced.
#[derive(Debug, Clone, PartialEq, Eq)]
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
    // This names each field, so that a new one doesn't compile until it has its place here.
    #[rustfmt::skip]
    let Node {
        kind: NodeKind::Member, unclean: false, standby_on_fail: false,
        online, seen, pending, standby, maintenance, shutting_down, expected_up, history_read,
        // These follow from the configuration, the attributes or the resources.
        id: _, name: _, score: _, discovery: _, attributes: _, utilization: _, probes: _, priority: _, running: _, assigned: _,
        // These are for remote nodes.
        connection: _, reset_needed: _, fenced: _, recorded_maintenance: _,
    } = *node else { return None };
    (!(online && shutting_down)).then_some([
        online,
        seen,
        pending,
        standby,
        maintenance,
        shutting_down,
        expected_up,
        history_read,
    ])
}
