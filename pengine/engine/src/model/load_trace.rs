//! Records how the load of nodes takes part in the assignment. A node's load is the number of primitives that it has so far. It decides
//! between equally good nodes (PLACE-61), so it connects resources that no constraint connects.

use crate::model::{Cluster, NodeId};

/// A number of primitives for each node, by the node's index.
pub type Loads = Vec<i32>;

/// The assignment of one top-level resource, with all that it waits for.
#[derive(Debug, Clone, Default)]
pub struct Turn {
    /// The nodes whose load changed, and by how much.
    pub added: Vec<(NodeId, i32)>,
    /// The choices that the load decided.
    pub ties: Vec<Tie>,
}

/// A choice between equally good nodes.
#[derive(Debug, Clone)]
pub struct Tie {
    /// The nodes, each with the load that the same turn has added before.
    pub nodes: Vec<(NodeId, i32)>,
    /// The node where the primitive is active.
    pub current: Option<NodeId>,
    /// The chosen node.
    pub winner: NodeId,
}

/// The turns of a run.
#[derive(Debug, Default)]
pub struct LoadTrace {
    /// What resources that the run doesn't have add before each turn.
    others: std::vec::IntoIter<Loads>,
    turns: Vec<Turn>,
    /// The load of each node when the last turn began.
    before: Vec<u32>,
}

impl LoadTrace {
    /// Creates a trace for a run that has only some of the resources. `others` is what the rest adds before each turn.
    #[must_use]
    pub fn beside(others: Vec<Loads>) -> Self {
        Self { others: others.into_iter(), ..Self::default() }
    }

    /// Ends a turn, and begins the next one.
    pub fn begin_turn(&mut self, cluster: &mut Cluster) {
        self.end_turn(cluster);
        for (node, more) in cluster.nodes.ids().zip(self.others.next().unwrap_or_default()) {
            cluster[node].assigned = cluster[node].assigned.saturating_add_signed(more);
        }
        self.before.clear();
        self.before.extend(cluster.nodes.iter().map(|(_, node)| node.assigned));
        self.turns.push(Turn::default());
    }

    /// Records a choice between these nodes, if there are several.
    pub fn note_tie(&mut self, cluster: &Cluster, nodes: impl Iterator<Item = NodeId>, current: Option<NodeId>, winner: NodeId) {
        let nodes: Vec<_> = nodes.map(|node| (node, self.added(cluster, node))).collect();
        if let Some(turn) = self.turns.last_mut().filter(|_| nodes.len() > 1) {
            turn.ties.push(Tie { nodes, current, winner });
        }
    }

    /// Returns the first turns. Returns nothing if a load changed after them.
    #[must_use]
    pub fn finish(mut self, cluster: &Cluster, count: usize) -> Option<Vec<Turn>> {
        self.end_turn(cluster);
        let is_final = self.turns.get(count..)?.iter().all(|turn| turn.added.is_empty());
        self.turns.truncate(count);
        is_final.then_some(self.turns)
    }

    fn end_turn(&mut self, cluster: &Cluster) {
        let added = cluster.nodes.ids().map(|node| (node, self.added(cluster, node))).filter(|&(_, added)| added != 0).collect();
        if let Some(turn) = self.turns.last_mut() {
            turn.added = added;
        }
    }

    fn added(&self, cluster: &Cluster, node: NodeId) -> i32 {
        let before = self.before.get(node.index()).copied().unwrap_or_default();
        cluster[node].assigned.wrapping_sub(before).cast_signed()
    }
}
