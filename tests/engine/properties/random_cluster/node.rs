//! Nodes and their states.

use pengine_testing::unclean::{NODE_IDS, NODE_NAMES};
use pengine_tests::Element;
use proptest::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeState {
    Online,
    Standby,
    Maintenance,
    /// The node has asked to shut down.
    ShuttingDown,
    /// The node is joining the cluster.
    Pending,
    /// The node has shut down normally.
    Offline,
    /// The node is offline, but it has not shut down.
    Lost,
    /// The node is in the membership, but its controller is offline.
    ControllerLost,
}

pub fn node_state() -> impl Strategy<Value = NodeState> {
    prop_oneof![
        12 => Just(NodeState::Online),
        2 => Just(NodeState::Standby),
        1 => Just(NodeState::Maintenance),
        1 => Just(NodeState::ShuttingDown),
        1 => Just(NodeState::Pending),
        1 => Just(NodeState::Offline),
        3 => Just(NodeState::Lost),
        1 => Just(NodeState::ControllerLost),
    ]
}

/// The name of a cluster node by its number, which begins at 0.
pub fn member_name(number: usize) -> String {
    // Ids of elements begin with it, so it needs a letter first.
    format!("Site-{}", NODE_NAMES[number])
}

/// The state of a remote node, guest or bundle node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RemoteState {
    Available,
    Standby,
    Maintenance,
    /// The status section has no entry for the node.
    Unknown,
}

pub fn remote_state() -> impl Strategy<Value = RemoteState> {
    prop_oneof![
        10 => Just(RemoteState::Available),
        1 => Just(RemoteState::Standby),
        1 => Just(RemoteState::Maintenance),
        2 => Just(RemoteState::Unknown),
    ]
}

/// The link to a remote node, guest or bundle node.
#[derive(Debug, Clone)]
pub struct Link {
    /// The number of the resource that the node belongs to.
    pub resource: usize,
    /// The number of the connection among the primitives of the resource. The node has the name of the connection.
    pub connection: usize,
    /// The number of the virtual machine or container that runs the node. Remote nodes have none.
    pub launcher: Option<usize>,
    pub remote_state: RemoteState,
    /// Whether the node is a container of a bundle. Only the primitive of the bundle can run there.
    pub is_bundle_node: bool,
}

impl Link {
    /// The entry in the status section, without transient attributes and histories.
    pub fn state(&self, name: &str) -> Element {
        let state = Element::new("node_state").with("id", name).with("uname", name).with("remote_node", true);
        state.with("in_ccm", true).with("node_in_maintenance", u8::from(self.remote_state == RemoteState::Maintenance))
    }

    /// The entry in the configuration, if the node needs one.
    pub fn node(&self, name: &str) -> Option<Element> {
        let attribute = match self.remote_state {
            RemoteState::Standby => ("standby", "on"),
            RemoteState::Maintenance => ("maintenance", "on"),
            RemoteState::Available | RemoteState::Unknown => return None,
        };
        let attributes = Element::set("instance_attributes", &format!("{name}-attributes"), [attribute]);
        Some(Element::new("node").with("id", name).with("uname", name).with("type", "remote").holding(attributes))
    }
}

impl NodeState {
    /// Whether resources may still be active on the node although its controller doesn't answer.
    pub fn is_lost(self) -> bool {
        matches!(self, NodeState::Lost | NodeState::ControllerLost)
    }

    /// Whether the node can carry out actions.
    pub fn accepts_actions(self) -> bool {
        matches!(self, NodeState::Online | NodeState::Standby | NodeState::Maintenance | NodeState::ShuttingDown)
    }

    /// Whether the node has a history. A node that has shut down normally stopped its resources first. A joining node has not
    /// started any.
    pub fn has_history(self) -> bool {
        !matches!(self, NodeState::Offline | NodeState::Pending)
    }

    /// The entry in the configuration.
    pub fn node(self, number: usize) -> Element {
        let (id, name) = (NODE_IDS[number], member_name(number));
        let attribute = match self {
            NodeState::Standby => Some(("standby", "on")),
            NodeState::Maintenance => Some(("maintenance", "on")),
            _ => None,
        };
        let attributes = Element::set("instance_attributes", &format!("{name}-attributes"), attribute);
        Element::new("node").with("id", id).with("uname", name).holding(attributes)
    }

    /// The entry in the status section, without transient attributes and histories.
    pub fn state(self, number: usize) -> Element {
        let (member, controller, join, expected) = match self {
            NodeState::Online | NodeState::Standby | NodeState::Maintenance | NodeState::ShuttingDown => {
                (true, "online", "member", "member")
            }
            NodeState::Pending => (true, "online", "pending", "member"),
            NodeState::Offline => (false, "offline", "down", "down"),
            NodeState::Lost => (false, "offline", "down", "member"),
            NodeState::ControllerLost => (true, "offline", "member", "member"),
        };
        let state = Element::new("node_state").with("id", NODE_IDS[number]).with("uname", member_name(number));
        state.with("in_ccm", member).with("crmd", controller).with("join", join).with("expected", expected)
    }
}
