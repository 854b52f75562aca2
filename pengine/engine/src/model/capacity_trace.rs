//! Records how the capacities of nodes take part in the assignment. If the placement strategy counts them, they connect all resources:
//! what one takes, the later ones don't find (PLACE-89).

use crate::cib::{NameValues, Score};
use crate::model::{Cluster, NodeId};

/// What decides when a top-level resource gets its turn: its priority, the score of its current node, the scores of all nodes
/// (PLACE-55).
pub type Precedence = (i32, Score, Vec<Score>);

/// The free capacity of a node. It is compared as text, so no sum can overflow.
#[derive(Debug, Clone)]
pub struct Room(NameValues);

impl PartialEq for Room {
    fn eq(&self, other: &Self) -> bool {
        self.0.iter().eq(&other.0)
    }
}

/// What a run with only some of the resources has to know about the others.
#[derive(Debug, Clone, Default)]
pub struct OtherUsers {
    /// The room on each node before each turn, and after the last one.
    pub rooms: Vec<Vec<Room>>,
    /// The nodes that have an action `load_stopped`, in the order of these actions.
    pub load_nodes: Vec<NodeId>,
}

/// The capacities in the turns of a run.
#[derive(Debug, Default)]
pub struct CapacityTrace {
    /// The nodes whose action `load_stopped` exists even if no resource of the run needs it.
    pub load_nodes: Vec<NodeId>,
    /// The room on each node before anything is assigned.
    pub original: Vec<Room>,
    /// The precedence of each turn.
    pub precedences: Vec<Precedence>,
    /// For each turn that has ended, the nodes whose room it changed, with what it left.
    pub left: Vec<Vec<(NodeId, Room)>>,
    /// What resources that the run doesn't have leave for each turn.
    given: std::vec::IntoIter<Vec<Room>>,
    /// The room on each node when the last turn began; nothing before the first one.
    before: Option<Vec<Room>>,
}

impl CapacityTrace {
    /// Creates a trace for a run that has only some of the resources.
    #[must_use]
    pub fn beside(others: OtherUsers) -> Self {
        Self { load_nodes: others.load_nodes, given: others.rooms.into_iter(), ..Self::default() }
    }

    /// Ends a turn, and begins the next one.
    pub fn begin_turn(&mut self, cluster: &mut Cluster) {
        let mut rooms = match self.before.take() {
            Some(rooms) => self.end_turn(cluster, rooms),
            None => {
                self.original = cluster.nodes.iter().map(|(_, node)| Room(node.utilization.clone())).collect();
                self.original.clone()
            }
        };
        if let Some(given) = self.given.next() {
            cluster.nodes.ids().zip(&given).for_each(|(node, room)| cluster[node].utilization.clone_from(&room.0));
            rooms = given;
        }
        self.before = Some(rooms);
    }

    /// Records which rooms have changed, and returns all as they are now.
    fn end_turn(&mut self, cluster: &Cluster, mut rooms: Vec<Room>) -> Vec<Room> {
        let mut changed = Vec::new();
        for ((id, node), room) in cluster.nodes.iter().zip(&mut rooms) {
            if !node.utilization.iter().eq(&room.0) {
                *room = Room(node.utilization.clone());
                changed.push((id, room.clone()));
            }
        }
        self.left.push(changed);
        rooms
    }
}
