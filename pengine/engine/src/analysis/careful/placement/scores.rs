//! The scores of primitives on all nodes. Most primitives differ only on the nodes where they are active, so they share a row.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::fleet::Fleet;
use crate::cib::Score;
use crate::model::NodeId;

/// A score for each node, by its index. There is none where the primitive can't run.
pub(super) type Row = [Option<Score>];

#[derive(Debug, Clone)]
pub(super) struct Scores {
    others: Others,
    exceptions: Vec<(NodeId, Option<Score>)>,
}

/// The scores on the nodes that are no exceptions.
#[derive(Debug, Clone)]
enum Others {
    Row {
        row: Arc<Row>,
        open_nodes: usize,
    },
    /// The same on all that are available. It stays right when one of them comes or goes.
    Alike(Option<Score>),
}

/// The different rows of a fleet.
#[derive(Debug, Default)]
pub(super) struct Rows(BTreeSet<Arc<Row>>);

impl Rows {
    /// Stores a row. `special` has the nodes where it probably differs from others; that choice affects only how much is shared.
    pub fn share(&mut self, mut row: Vec<Option<Score>>, special: &[NodeId]) -> Scores {
        let open_nodes = row.iter().flatten().count();
        let exceptions = Vec::from_iter(special.iter().map(|&node| (node, row[node.index()])));
        let ordinary = (0..row.len()).find(|&index| special.iter().all(|node| node.index() != index));
        let usual = ordinary.and_then(|index| row[index]);
        for node in special {
            row[node.index()] = usual;
        }
        let row = self.0.get(row.as_slice()).cloned().unwrap_or_else(|| row.into());
        self.0.insert(Arc::clone(&row));
        Scores { others: Others::Row { row, open_nodes }, exceptions }
    }
}

impl Scores {
    /// One score for all available nodes but some. Each of these may be named only once.
    pub fn alike(usual: Option<Score>, mut exceptions: Vec<(NodeId, Option<Score>)>) -> Self {
        exceptions.retain(|&(_, score)| score != usual);
        Self { others: Others::Alike(usual), exceptions }
    }

    pub fn on(&self, node: NodeId) -> Option<Score> {
        match (self.exceptions.iter().find(|&&(special, _)| special == node), &self.others) {
            (Some(&(_, score)), _) | (None, &Others::Alike(score)) => score,
            (None, Others::Row { row, .. }) => row[node.index()],
        }
    }

    /// The score on all other nodes than the [exceptional ones](Self::exceptional_nodes), if that is one.
    pub fn usual(&self) -> Option<Option<Score>> {
        if let Others::Alike(score) = self.others { Some(score) } else { None }
    }

    pub fn exceptional_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.exceptions.iter().map(|&(node, _)| node)
    }

    /// On how many nodes the primitive can run.
    pub fn open_nodes(&self, fleet: &Fleet<'_>) -> usize {
        let available = self.exceptions.iter().filter(|&&(node, _)| fleet.cluster[node].is_available());
        match self.others {
            Others::Row { open_nodes, .. } => open_nodes,
            Others::Alike(Some(_)) => fleet.nodes.len() - available.filter(|(_, score)| score.is_none()).count(),
            Others::Alike(None) => available.count(),
        }
    }
}
